/** The Agents page: one picture of the team, its learning curve, and the last steps of one agent. */

import { type ReactNode, use, useCallback, useState } from "react";
import { percentText, SECOND_US } from "#beam/base/index.ts";
import type { AgentsAdditions } from "#worker/assigns/agents.ts";
import type { PageProps } from "../../../page.ts";
import { IncidentLine, useIncidentLine } from "../../../parts/incident-line.tsx";
import { Card, Page } from "../../../parts/page.tsx";
import { TeamPicture } from "../../../parts/picture/agents/team-picture.tsx";
import { AgentsSlots } from "../../../parts/slots/agents-slots.ts";
import { PageIntro, type StoryCard, StoryCards } from "../../../parts/story-cards.tsx";
import { usePush } from "../../../parts/widgets/use-push.ts";
import { secondsText } from "../../../parts/widgets/words.ts";
import { playIfPaused } from "../../../state/play-if-paused.ts";
import { useSession } from "../../../state/session-context.tsx";
import { FaultButtons } from "../../shared/ui/fault-buttons.tsx";
import { NoPlatform, openPage } from "../../shared/ui/page-elements.tsx";
import { capitalised, METRICS, STATE_WORDS } from "../../shared/view/messages.ts";
import type { AgentsData } from "../view/assigns.ts";
import { AgentCard, type Section } from "./agent-card.tsx";
import { AgentPredictions, AgentVotes } from "./agent-details.tsx";
import { AgentsCurve } from "./agents-curve.tsx";
import "./agents-page.css";

export function PageComponent(props: PageProps<"agents">): ReactNode {
  const { assigns, selection, select } = props;
  const act = useActAndPlay(props.act);
  const { data, served, trainsOn, hasNeverShared } = assigns;
  const { story, side, answers } = use(AgentsSlots);
  const [section, setSection] = useState<Section | null>(null);
  const push = usePush(props);
  const onSelect = useCallback((agent: string) => push({ agent }), [push]);
  const incident = useIncidentLine();
  if (data === null) return <NoPlatform />;
  const { team, curve, metric, detail, offers } = data;
  const trouble = incident && {
    tone: incident.isSevere ? ("problem" as const) : ("warning" as const),
    title: <span className="incident-line">{incident.text}</span>,
  };
  const dataLink = (
    <button type="button" className="link-button" onClick={() => openPage("data")}>
      {team.target === null ? "Use your own data" : "Change the data"}
    </button>
  );
  return (
    <Page label="Agents">
      <div className="agents">
        <div className="agents-top">
          <PageIntro text={story?.question ?? agentsIntroduction(data)}>
            {story ? story.buttons : data.showsModel && team.target === null && <TogetherLink />}
            <FaultButtons {...{ offers, act }} lead={story?.primary} />
          </PageIntro>
          <StoryCards
            label={story ? "What sharing does" : "Who does what"}
            cards={story?.cards ?? agentsCards(data, served, trouble)}
            isCounting
          />
        </div>
        <div className="part-card agents-team">
          {story && <IncidentLine />}
          <TeamPicture {...{ team, served, trainsOn, hasNeverShared, answers, onSelect }} />
          <div className="page-intro-actions">
            <button
              type="button"
              className="link-button"
              onClick={() => act({ kind: "add_agent", target: "network" })}
            >
              Add an agent
            </button>
          </div>
        </div>
        <div className="agents-side">
          {curve && (
            <Card title={capitalised(METRICS[metric].name)} hint="on validation data" action={dataLink}>
              <AgentsCurve {...{ curve, metric }} added={assigns.curve} />
            </Card>
          )}
          {side ??
            (detail && <AgentCard {...{ data, detail, section, act, select }} onSection={setSection} />)}
        </div>
      </div>
      {section !== null && (
        <div key={section} className="part-section" ref={reveal}>
          {section === "Votes" ? (
            <AgentVotes {...{ data, selection, select }} />
          ) : (
            <AgentPredictions data={data} />
          )}
        </div>
      )}
    </Page>
  );
}

/** The picture shows an action only once the agents have responded to it. */
function useActAndPlay(act: PageProps<"agents">["act"]): PageProps<"agents">["act"] {
  const session = useSession();
  return useCallback(
    (action) => {
      act(action);
      playIfPaused(session);
    },
    [act, session],
  );
}

/** Here all agents learn every digit, so it leads to the run in which sharing matters. */
function TogetherLink(): ReactNode {
  const session = useSession();
  return (
    <button
      type="button"
      className="button"
      title="Starts another run, in which each agent trains on only three digits"
      onClick={() => void session.openRun({ scenario: "learning-together" })}
    >
      Try Learning together
    </button>
  );
}

function reveal(section: HTMLElement | null): void {
  section?.scrollIntoView({ block: "nearest" });
}

// What the Agents page says above its picture: who learns, who decides, and who answers the clients.

/** An accuracy that is this close to the former one counts as recovered. */
const RECOVERED_WITHIN = 0.02;

function agentsIntroduction({ showsModel, isTuning, team: { rows, target } }: AgentsData): string {
  if (!showsModel)
    return `The agents ${isTuning ? "look for better" : "vote on the"} settings for your service.`;
  const task = target === null ? "read handwritten digits" : `predict ${target}`;
  if (rows.length === 0) return `Agents learn to ${task}.`;
  return rows.length === 1 ? `One agent learns to ${task}.` : `${rows.length} agents learn to ${task}.`;
}

function learningCard({ sharing, team }: AgentsData): StoryCard {
  const title = "Each agent trains its own model.";
  if (sharing === null)
    return {
      tone: "neutral",
      title,
      detail:
        team.rows.length === 1
          ? "This one has no peer to learn from."
          : "They exchange no models at the moment.",
    };
  if (sharing.kind !== "server")
    return {
      tone: "neutral",
      title,
      detail:
        sharing.kind === "averaging"
          ? "It learns from its peers by averaging models."
          : "It sends that model to peers that ask for it.",
    };
  const { server, sent, received } = sharing;
  const detail =
    sent === null
      ? `It gets ${received} from ${server}.`
      : `It sends ${sent} to ${server}${received === null ? "" : `, and gets ${received}`}.`;
  return { tone: "neutral", title: "Each agent trains a model locally.", detail };
}

/** The newest change of the handwriting that the curve still shows, with the mean error around it. */
function changeCard({ curve }: AgentsData): StoryCard | undefined {
  const changeS = curve?.changesS.at(-1);
  if (curve === null || changeS === undefined) return undefined;
  const title = `The handwriting changed at ${secondsText(changeS * SECOND_US)}.`;
  const before = curve.points.findLast(([atS]) => atS <= changeS)?.[1];
  const since = curve.points.flatMap(([atS, mean]) => (atS > changeS ? mean : []));
  const now = since.at(-1);
  if (before === undefined || now === undefined)
    return { tone: "problem", title, detail: "The agents have not been validated on it yet." };
  const [was, worst, is] = [before, Math.min(...since), now].map((score) => percentText(1 - score, 1));
  return {
    tone: now < before - RECOVERED_WITHIN ? "problem" : "neutral",
    title,
    detail: `Errors: ${was} before, ${worst === is ? "" : `${worst} at worst, `}${is} now.`,
  };
}

function decisionCard({ proposal, isTuning }: AgentsData): StoryCard {
  const title = isTuning
    ? "Agents propose settings, and all vote."
    : "Tuning is off, so no agent proposes settings.";
  if (proposal === null) return { tone: "neutral", title, detail: "Nothing has been put to the vote yet." };
  const { by, change, state } = proposal;
  const outcome = state === "open" ? "The vote is open" : STATE_WORDS[state];
  return {
    tone: "neutral",
    title,
    detail: `${by === "user" ? "Proposed:" : `${by} proposed`} ${change}. ${outcome}.`,
  };
}

function clientsCard({ showsModel, team }: AgentsData, served: AgentsAdditions["served"]): StoryCard | [] {
  if (!showsModel)
    return {
      tone: "neutral",
      title: "Your service answers the clients.",
      detail: "It runs with the settings that the agents accept.",
    };
  if (served === undefined) return [];
  const { source } = served;
  const isAgent = team.rows.some(({ agent }) => agent === source);
  const model = isAgent ? `a snapshot of ${source}'s model` : `the model from ${source}`;
  return {
    tone: "neutral",
    title: "Model servers answer the clients.",
    detail: source === null ? "No model has been released to them yet." : `They use ${model}.`,
  };
}

/** `trouble` is what is wrong with the run now. It takes the place of the card about the clients. */
function agentsCards(
  data: AgentsData,
  served: AgentsAdditions["served"],
  trouble: StoryCard | null = null,
): readonly StoryCard[] {
  return [
    data.showsModel ? (changeCard(data) ?? learningCard(data)) : [],
    decisionCard(data),
    trouble ?? clientsCard(data, served),
  ].flat();
}
