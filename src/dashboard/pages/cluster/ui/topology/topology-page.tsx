/** The Topology page. It applies to every run, and is the first page of one that has no picture of its own. Its id in links is `stage`. */
import type { ReactNode } from "react";
import { listCures } from "#analysis/faults/fault.ts";
import { listed } from "#beam/base/index.ts";
import type { RunAssigns, StageAssigns, StageNode, StageProcess } from "#worker/assigns/views.ts";
import type { Action } from "#worker/protocol.ts";
import type { PageProps } from "../../../../page.ts";
import { Page } from "../../../../parts/page.tsx";
import type { TopicInput, TopicOutcome, TopicParts } from "../../../../parts/picture/contract.ts";
import { PageTopic } from "../../../../parts/picture/page-topic.tsx";
import { Details } from "../../../../parts/picture/topic.tsx";
import { ReplayButton } from "../../../../parts/replay-button.tsx";
import { formatCount } from "../../../../parts/widgets/format.ts";
import { counted } from "../../../../parts/widgets/words.ts";
import { useRun } from "../../../../state/hooks.ts";
import { TopologyTables } from "./tables.tsx";
import { TopologyPicture } from "./topology-picture.tsx";
import { MAILBOX_LONG, nodesOf, sidesOf } from "./words.ts";

export function topicOf(input: TopicInput<"stage">): TopicParts {
  const { assigns, run, act, select, selection, playing, drawTimeUs } = input;
  const { label, action } = suggestionFor(assigns, run);
  return {
    outcome: outcomeOf(assigns, run),
    action: { label, onPress: action && (() => act(action)) },
    picture: <TopologyPicture {...{ assigns, act, select, selection, playing, drawTimeUs }} />,
  };
}

export function PageComponent(page: PageProps<"stage">): ReactNode {
  const [headline, outcome] = [useRun((run) => run.headline), useRun((run) => run.outcome)];
  const controls = (
    <div className="topology-lead">
      <p>{headline}</p>
      {outcome === null || outcome.pending ? null : <ReplayButton outcome={outcome} />}
    </div>
  );
  return (
    <Page label="Topology">
      <PageTopic of={topicOf} {...{ page, controls }} />
      <Details title="Nodes, links and processes as tables">
        <TopologyTables {...page} />
      </Details>
    </Page>
  );
}

// The sentence and the primary button of a run that has no picture of its own.

/** A violated invariant, else what the last intervention did, else the state of the nodes. */
function outcomeOf(stage: StageAssigns, run: RunAssigns): TopicOutcome {
  const violated = Object.values(run.invariants).find(({ violation }) => violation !== null);
  if (violated?.violation)
    return {
      tone: "bad",
      text: `“${violated.title}” is violated: ${violated.violation.text}`,
      isSteady: true,
    };
  if (run.outcome !== null)
    return { tone: run.outcome.tone, text: run.outcome.text, isSteady: !run.outcome.pending };
  return stateOf(stage);
}

function stateOf(stage: StageAssigns): TopicOutcome {
  const nodes = nodesOf(stage).filter(({ isOutside }) => !isOutside);
  const troubles = troublesOf(stage, nodes);
  const processes = counted(
    nodes.reduce((sum, node) => sum + node.processCount, 0),
    "process",
    "processes",
  );
  const leaders = nodes.filter(({ role, status }) => role === "leader" && status !== "down");
  const leading = leaders.map(({ id, term }) => `${id} leads term ${formatCount(term)}`);
  const [most] = processesOf(nodes).sort((a, b) => b.restarts - a.restarts);
  const sentences = [
    ...(troubles.length > 0
      ? troubles
      : [`${counted(nodes.length, "node runs", "nodes run")} ${processes}.`]),
    ...(stage.hasConsensus ? [leading.length > 0 ? `${listed(leading)}.` : "There is no leader."] : []),
    ...(most?.restarts
      ? [`${most.label} on ${most.node} was restarted ${counted(most.restarts, "time")}.`]
      : []),
  ];
  return { tone: troubles.length > 0 ? "warning" : "neutral", text: sentences.join(" ") };
}

function troublesOf(stage: StageAssigns, nodes: readonly StageNode[]): readonly string[] {
  const stopped = (["down", "paused"] as const).flatMap((wanted) => {
    const names = nodes.filter(({ status }) => status === wanted).map(({ id }) => id);
    if (names.length === 0) return [];
    return `${names.length > 3 ? `${names.length} nodes` : listed(names)} ${names.length === 1 ? "is" : "are"} ${wanted}.`;
  });
  const [sides, cuts] = [sidesOf(stage).length, Object.values(stage.links).filter(({ cut }) => cut).length];
  const network =
    sides > 0 ? `The network is split into ${sides} parts.` : `${counted(cuts, "link is", "links are")} cut.`;
  const [fullest] = processesOf(nodes).sort((a, b) => b.mailbox - a.mailbox);
  const isBacklogged = fullest !== undefined && fullest.mailbox >= MAILBOX_LONG;
  return [
    ...stopped,
    ...(cuts > 0 ? [network] : []),
    ...(isBacklogged
      ? [`${formatCount(fullest.mailbox)} messages wait for ${fullest.label} on ${fullest.node}.`]
      : []),
  ];
}

function processesOf(nodes: readonly StageNode[]): (StageProcess & { readonly node: string })[] {
  return nodes.flatMap(({ id, processes }) => processes.map((process) => ({ ...process, node: id })));
}

interface Suggestion {
  readonly label: string;
  /** Undefined while there is nothing to do it to. */
  readonly action: Action | undefined;
}

/** The scenario's own suggestion, else the repair of what is broken, else a crash. */
function suggestionFor(stage: StageAssigns, run: RunAssigns): Suggestion {
  const nodes = nodesOf(stage).filter(({ isOutside }) => !isOutside);
  const [cure] = listCures(run.faults);
  return (
    run.invitation ??
    repairOf(stage, nodes) ??
    (cure && { label: cure.title, action: cure.action }) ??
    crashOf(stage, nodes)
  );
}

function repairOf(stage: StageAssigns, nodes: readonly StageNode[]): Suggestion | undefined {
  if (Object.values(stage.links).some(({ cut }) => cut))
    return { label: "Heal all links", action: { kind: "heal_all", target: "network" } };
  const { id: target, status } = nodes.find((node) => node.status !== "up") ?? {};
  if (target !== undefined)
    return status === "down"
      ? { label: `Restart ${target}`, action: { kind: "restart_node", target } }
      : { label: `Resume ${target}`, action: { kind: "resume_node", target } };
  const suspended = processesOf(nodes).find((process) => process.status === "suspended");
  return (
    suspended && {
      label: `Resume ${suspended.label}`,
      action: { kind: "resume_process", target: suspended.pid },
    }
  );
}

function crashOf({ hasConsensus }: StageAssigns, nodes: readonly StageNode[]): Suggestion {
  const crash = (node: StageNode | undefined): Action | undefined =>
    node && { kind: "crash_node", target: node.id };
  if (hasConsensus) {
    const [leader] = nodes.filter(({ role }) => role === "leader").sort((a, b) => b.term - a.term);
    return { label: "Crash the leader’s node", action: crash(leader) };
  }
  const worker = processesOf(nodes).find(
    ({ kind, supervisor }) => kind !== "supervisor" && supervisor !== null,
  );
  if (worker === undefined) return { label: `Crash ${nodes[0]?.id ?? "a node"}`, action: crash(nodes[0]) };
  return {
    label: `Crash process ${worker.label}${nodes.length > 1 ? ` on ${worker.node}` : ""}`,
    action: { kind: "kill_process", target: worker.pid, reason: "crash" },
  };
}
