/** Supervisors: one node's live tree with the story of the last crash, or that crash step by step. */
import { type ReactNode, use, useState } from "react";
import { findNewestUs, type Incident } from "#analysis/incident/incident.ts";
import { listedUpTo } from "#beam/base/index.ts";
import type { CrashStory } from "#worker/assigns/supervision.ts";
import { loadCode } from "#worker/load-code.ts";
import type { PageProps } from "../../../page.ts";
import { Choice } from "../../../parts/choice.tsx";
import { IncidentCards } from "../../../parts/incident-cards.tsx";
import { ShowsOpenRun } from "../../../parts/incident-line.tsx";
import type { TopicOf } from "../../../parts/picture/contract.ts";
import { ProcessTree } from "../../../parts/picture/supervision/process-tree.tsx";
import { KillButton, NodeChoice, treeKeys } from "../../../parts/picture/supervision/subject-controls.tsx";
import { isDistributedSupervisor } from "../../../parts/picture/supervision/tree-entries.ts";
import { useSubject } from "../../../parts/picture/supervision/use-subject.ts";
import { PageIntro, type StoryCard, StoryCards } from "../../../parts/story-cards.tsx";
import { uiStore, useRun } from "../../../state/hooks.ts";
import { setPage } from "../../../state/ui-store.ts";
import { RevealedDetails } from "../../shared/ui/revealed-details.tsx";
import { LastRestart } from "./last-restart.tsx";
import { ProcessDetails } from "./process-details.tsx";
import { SubjectCards } from "./subject-cards.tsx";
import "./supervision-page.css";

const VIEWS = [
  ["tree", "Live tree"],
  ["restart", "Last restart"],
] as const;

const INTROS = {
  node: "A supervisor restarts the processes below it when they crash.",
  cluster: "A node’s supervisors restart its services. The distributed supervisor restarts the agents.",
} as const;

export const loadTopicOf = async (): Promise<TopicOf<"supervision">> =>
  (await loadCode(() => import("./application-topic.tsx"))).topicOf;

export function PageComponent(props: PageProps<"supervision">): ReactNode {
  return <Supervisors key={useRun((run) => run.scenario)} {...props} />;
}

function Supervisors(props: PageProps<"supervision">): ReactNode {
  const { assigns, select } = props;
  const [view, setView] = useState<string>("tree");
  // The exit reason to forecast. It is null while the details are closed.
  const [reason, setReason] = useState<string | null>(null);
  const subject = useSubject(props, reason ?? undefined);
  const { node, id, isSelected, choose } = subject;
  const onKey = treeKeys({ ...props, subject });
  const rows = Object.values(assigns.rows);
  const hasFailover = useRun(({ cluster }) => cluster?.lacksFailover !== true);
  const placesAgents = hasFailover && rows.some(isDistributedSupervisor) && subject.row?.kind === "agent";
  return (
    <div className="part-page supervisors">
      <PageIntro text={INTROS[placesAgents ? "cluster" : "node"]}>
        <Choice label="View" isLabelHidden value={view} options={VIEWS} onChange={setView} />
        <NodeChoice assigns={assigns} subject={subject} />
        <KillButton {...props} subject={subject} />
      </PageIntro>

      <CrashCards
        assigns={assigns}
        isExplained={view === "restart"}
        onExplain={(isOn) => setView(isOn ? "restart" : "tree")}
      />
      {view === "restart" && <LastRestart {...props} subject={subject} />}
      {view === "tree" && (
        <div className="supervisors-live">
          <ProcessTree
            key={node}
            {...{ assigns, node, isSelected, onKey }}
            subject={id}
            onSelect={choose}
            onUnlisted={() => setPage(uiStore, "processes")}
          />
          <SubjectCards
            {...{ assigns, select, subject }}
            hasDetails={reason !== null}
            onDetails={() => setReason(reason === null ? "" : null)}
          />
        </div>
      )}
      {view === "tree" && reason !== null && (
        <RevealedDetails label="Details">
          <ProcessDetails {...props} {...{ reason, setReason }} row={subject.row} />
        </RevealedDetails>
      )}
    </div>
  );
}

// The three cards of the Supervisors page: the latest crash, or the run's incident where that is about an agent or a node.

interface CrashCardsProps extends Pick<PageProps<"supervision">, "assigns"> {
  /** Whether the full account is open. */
  readonly isExplained: boolean;
  readonly onExplain: (isOn: boolean) => void;
}

function isIncidentTold(incident: Incident | null | undefined, crash: CrashStory | undefined): boolean {
  if (incident?.cause.kind !== "action") return false;
  if (!crash?.isByUser) return true;
  const atUs = findNewestUs(incident);
  if (atUs !== crash.atUs) return atUs > crash.atUs;
  return incident.responses.some(
    (one) => one.kind === "restart" && one.isAgent && (one.atUs ?? atUs) >= atUs,
  );
}

function CrashCards({ assigns: { crash, order, rows }, isExplained, onExplain }: CrashCardsProps): ReactNode {
  const isIncident = useRun(({ incident, cluster }) => Boolean(cluster) && isIncidentTold(incident, crash));
  if (use(ShowsOpenRun) && isIncident) return <IncidentCards />;
  if (crash === undefined)
    return <StoryCards cards={[quietCard(order.filter((id) => rows[id]?.state === "down"))]} />;
  const actions = (
    <button type="button" onClick={() => onExplain(!isExplained)}>
      {isExplained ? "Live tree" : "Why?"}
    </button>
  );
  return (
    <StoryCards
      cards={crash.cards.map((card) => (card === crash.cards.at(-1) ? { ...card, actions } : card))}
    />
  );
}

function quietCard(down: readonly string[]): StoryCard {
  if (down.length === 0)
    return {
      tone: "prompt",
      title: "Select a process and kill it.",
      detail: "Square boxes are supervisors.",
    };
  const title = `${listedUpTo(3, down)} ${down.length === 1 ? "is" : "are"} down.`;
  return { tone: "problem", title, detail: "A node’s supervisors stop with it." };
}
