/** The Decisions page: the conflict or one proposal's vote as a picture. Its evidence and the protocol open in its place. */

import { type CSSProperties, type ReactNode, useMemo } from "react";
import { withFullTitle } from "#analysis/narration/variable-wording.ts";
import type { PageProps } from "../../../../page.ts";
import { IncidentLine } from "../../../../parts/incident-line.tsx";
import { Page } from "../../../../parts/page.tsx";
import type { TopicInput, TopicParts } from "../../../../parts/picture/contract.ts";
import { PageTopic } from "../../../../parts/picture/page-topic.tsx";
import { PageIntro } from "../../../../parts/story-cards.tsx";
import { EmptyState } from "../../../../parts/widgets/empty-state.tsx";
import { uiStore } from "../../../../state/hooks.ts";
import { useSession } from "../../../../state/session-context.tsx";
import { setPage, setParams as setPageParams } from "../../../../state/ui-store.ts";
import type { Conflict, CoordinationData } from "../../view/proposals/assigns.ts";
import { ConflictPicture } from "./conflict/conflict-picture.tsx";
import { InterestsCard } from "./conflict/interests-card.tsx";
import { conflictSize } from "./conflict/layout.ts";
import { OtherProtocols } from "./conflict/other-protocols.tsx";
import { RecountRow } from "./conflict/recount.tsx";
import { runExperiment } from "./current-run.ts";
import { type Experiment, primaryExperiment, schedule, suggestionFor } from "./experiments.ts";
import { outcomeOf } from "./outcome.ts";
import { FindingsPicture } from "./pictures/findings-picture.tsx";
import { ReasonsPicture } from "./pictures/reasons-picture.tsx";
import { RecountPicture } from "./pictures/recount-picture.tsx";
import { VotePicture } from "./pictures/vote-picture.tsx";
import { ExplanationCard, ProposalPicker, SequenceCard } from "./proposal-cards.tsx";
import { SearchCard } from "./search-card.tsx";
import { ByzantineForms, ProtocolSettings } from "./settings.tsx";
import "./decisions.css";

const NO_PLATFORM = (
  <EmptyState
    title="This scenario does not run the platform"
    reason="Open the scenario “Multi-agent platform” to use this page."
  />
);

/** `carryOut` is the dashboard's way, which also waits for an open vote and makes the experiment one step of Undo. */
export function topicOf(
  input: TopicInput<"coordination">,
  carryOut?: (experiment: Experiment) => void,
): TopicParts | null {
  const {
    assigns: { data },
    run,
    plan,
    rerun,
    setParams,
  } = input;
  if (data === null) return null;
  const onExperiment = (experiment: Experiment): void => {
    if ("steps" in experiment) setParams({});
    if (carryOut !== undefined) carryOut(experiment);
    else if ("steps" in experiment) plan(schedule(data, experiment.steps, run.nowUs).inputs);
    else rerun(experiment.parameters, { inputs: data.inputs });
  };
  const primary = primaryExperiment(data);
  const { target } = suggestionFor(data, "better");
  // A user's own team may have no variable for which a value can be guessed.
  const canPress = !data.hasOwnTeam || data.variables.some(({ spec }) => spec.name === target);
  return {
    outcome: outcomeOf(data),
    action:
      invitedProposal(input) ??
      (canPress
        ? { label: primary.label, onPress: () => onExperiment(primary), leavesClock: "steps" in primary }
        : { label: "Propose a value", onPress: undefined }),
    picture: pictureOf(input, data, onExperiment),
  };
}

/** The proposal that the scenario suggests as the first. */
function invitedProposal({
  run,
  assigns,
  plan,
}: TopicInput<"coordination">): TopicParts["action"] | undefined {
  const { label = "", action, within } = run.invitation ?? {};
  if (action?.kind !== "propose" || assigns.data?.proposals.length) return undefined;
  const atUs = Math.min(
    Math.max(run.nowUs + 1, within?.fromUs ?? 0),
    within?.untilUs ?? Number.POSITIVE_INFINITY,
  );
  return { label, onPress: () => plan([{ atUs, action }]) };
}

/** The parameter `picture = vote` asks for the ballots, also where nobody contested them. */
function pictureOf(
  input: TopicInput<"coordination">,
  data: CoordinationData,
  onExperiment: (experiment: Experiment) => void,
): ReactNode {
  const { params, playing, drawTimeUs } = input;
  const { shown, findings, conflict, focus } = data;
  if (focus?.kind === "recount")
    return <RecountPicture {...{ data, playing, drawTimeUs }} votes={focus.votes} />;
  if (findings && shown?.search && params["picture"] !== "vote")
    return <FindingsPicture {...{ data, shown, findings }} search={shown.search} />;
  if (conflict) return <ConflictPicture {...input} {...{ data, conflict }} />;
  if (shown?.reasons && !data.activity?.trials.length) return <ReasonsPicture shown={shown} />;
  return <VotePicture {...{ data, playing, drawTimeUs, onExperiment }} />;
}

/** The conflict's picture grows with the number of interests, so it sets the least height of its frame. */
function frameStyle(conflict: Conflict | null): CSSProperties {
  const [wide, narrow] = (["full", "narrow"] as const).map(
    (kind) => `${conflictSize(conflict?.interests.length ?? 0, kind).height}px`,
  );
  return { "--wide": wide, "--narrow": narrow } as CSSProperties;
}

/** Another protocol repeats the run from its start, where nothing has been proposed yet. */
function whileReplaying(
  parts: TopicParts | null,
  { assigns, run }: TopicInput<"coordination">,
): TopicParts | null {
  if (parts === null || run.seekPercent === null || assigns.data?.proposals.length) return parts;
  return { ...parts, outcome: { tone: "pending", text: "The run is being replayed from its start…" } };
}

/** The bar also tells an incident, and an earlier vote's success must not colour that green. */
function duringIncident(parts: TopicParts | null, { run }: TopicInput<"coordination">): TopicParts | null {
  const status = run.incident?.status;
  const isOpen = status === "ongoing" || status === "unresolved";
  return isOpen && parts?.outcome.tone === "good"
    ? { ...parts, outcome: { ...parts.outcome, tone: "neutral" } }
    : parts;
}

function openRaftEntry(proposal: string): void {
  setPageParams(uiStore, "decision-log", { proposal });
  setPage(uiStore, "decision-log");
}

/** What the parameter `section` shows in place of the picture. */
const SECTIONS = { evidence: "Evidence", protocol: "Protocol" } as const;

interface IntroProps extends Pick<PageProps<"coordination">, "params" | "setParams"> {
  readonly data: CoordinationData;
  readonly onShow: (proposal: string) => void;
}

function Intro({ data, params, setParams, onShow }: IntroProps): ReactNode {
  const { proposal: chosen, section } = params;
  const { shown, proposals, conflict } = data;
  const isHeld = shown !== null && (chosen === shown.id || (!conflict && shown.id !== proposals[0]?.id));
  return (
    <PageIntro
      text={
        data.hasOwnTeam
          ? "Your agents propose changes, and each votes by its own code."
          : `Agents${data.interests.length > 1 ? " with different interests" : ""} measure each change, and vote on it.`
      }
    >
      <ProposalPicker {...{ data, onShow }} held={isHeld ? shown.id : undefined} />
      {Object.entries(SECTIONS).map(([id, title]) => (
        <button
          key={id}
          type="button"
          className="button page-intro-link"
          aria-pressed={section === id}
          // The evidence stays on the proposal that was in view.
          onClick={() =>
            setParams(
              section === id ? {} : { section: id, ...(id === "evidence" && { proposal: shown?.id }) },
            )
          }
        >
          {title}
        </button>
      ))}
      <button
        type="button"
        className="button page-intro-link"
        disabled={shown === null}
        onClick={() => shown && openRaftEntry(shown.id)}
      >
        Raft entry
      </button>
    </PageIntro>
  );
}

/** The page shows votes on all variables, so it tells their titles apart. Figures keep the short ones, which chapters check. */
function withFullTitles(data: CoordinationData): CoordinationData {
  const { variables, findings } = data;
  return {
    ...data,
    variables: variables.map(withFullTitle),
    findings: findings && {
      ...findings,
      changes: findings.changes.map((change) => ({ ...change, words: withFullTitle(change.words) })),
    },
  };
}

export function PageComponent(page: PageProps<"coordination">): ReactNode {
  const { data } = page.assigns;
  const titled = useMemo(() => data && withFullTitles(data), [data]);
  return <Proposals {...page} assigns={{ ...page.assigns, data: titled }} />;
}

function Proposals(props: PageProps<"coordination">): ReactNode {
  const { assigns, act, params, setParams } = props;
  const session = useSession();
  const { data } = assigns;
  if (data === null) return NO_PLATFORM;
  const { shown, conflict, findings } = data;
  const { section } = params;
  const onShow = (proposal: string): void =>
    setParams({ proposal, ...(section === "evidence" && { section }) });
  const carryOut = (experiment: Experiment): void => void runExperiment(session, data, experiment);
  return (
    <Page label="Proposals">
      <div
        className="decisions-frame"
        data-conflict={conflict !== null && findings === null}
        data-compact={findings !== null || Boolean(shown?.reasons)}
        style={frameStyle(conflict)}
      >
        <Intro {...{ data, params, setParams, onShow }} />
        {section === "evidence" ? (
          <Evidence {...{ data, act }} />
        ) : section === "protocol" ? (
          <>
            {conflict && <OtherProtocols {...{ data, conflict }} />}
            <ProtocolSettings data={data} />
            <InterestsCard interests={data.interests} act={act} />
            <ByzantineForms {...{ data, act }} />
          </>
        ) : (
          <>
            <PageTopic
              of={(input) => whileReplaying(duringIncident(topicOf(input, carryOut), input), input)}
              page={props}
              incident={<IncidentLine omit={["nodes"]} />}
            />
            {conflict && <RecountRow {...{ data, onShow }} />}
          </>
        )}
      </div>
    </Page>
  );
}

/** What the proposal in view rests on: the measurements, the ballots and the messages. */
function Evidence({
  data: { shown, proposals },
  act,
}: Pick<PageProps<"coordination">, "act"> & { readonly data: CoordinationData }): ReactNode {
  if (shown === null)
    return proposals.length === 0 ? (
      <EmptyState title="No proposal yet" reason="Its evidence will appear here." />
    ) : (
      <EmptyState title="No proposal is in view" reason="Choose one above to see its evidence." />
    );
  return (
    <>
      {shown.search && <SearchCard number={shown.number} search={shown.search} />}
      {shown.voters.length > 0 && (
        <>
          <ExplanationCard explanation={shown.explanation} />
          <SequenceCard
            shown={shown}
            onCancel={() => act({ kind: "cancel_decision", target: shown.variable })}
          />
        </>
      )}
    </>
  );
}
