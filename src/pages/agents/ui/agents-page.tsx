/** The Agents page: one picture of the team, its learning curve, and the last steps of one agent. */

import { type ReactNode, use, useCallback, useState } from "react";
import type { PageProps } from "../../../web/page.ts";
import { Card, Page } from "../../../web/parts/page.tsx";
import { PageIntro, StoryCards } from "../../../web/parts/story-cards.tsx";
import { TeamPicture } from "../../../web/picture/agents/team-picture.tsx";
import { IncidentLine, useIncidentLine } from "../../../web/shell/incident-line.tsx";
import { useSession } from "../../../web/shell/session-context.tsx";
import { AgentsSlots } from "../../../web/slots/agents-slots.ts";
import { playIfPaused } from "../../../web/state/play-if-paused.ts";
import { usePush } from "../../../web/widgets/use-push.ts";
import { FaultButtons } from "../../shared/ui/fault-buttons.tsx";
import { NoPlatform, openPage } from "../../shared/ui/page-elements.tsx";
import { capitalised, METRICS } from "../../shared/view/messages.ts";
import { AgentCard, type Section } from "./agent-card.tsx";
import { AgentPredictions, AgentVotes } from "./agent-details.tsx";
import { AgentsCurve } from "./agents-curve.tsx";
import { agentsCards, agentsIntroduction } from "./agents-words.ts";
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
