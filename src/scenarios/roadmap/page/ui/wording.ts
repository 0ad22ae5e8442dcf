/** The page's sentences. Each number and each verdict in them is computed from a story's facts. */

import { lowerFirst } from "#analysis/experiments/sweep-text.ts";
import { counted, secondsText } from "#dashboard/parts/widgets/words.ts";
import {
  type CallsFacts,
  type FailoverFacts,
  type FaultStep,
  formatValue,
  type Metric,
  type MetricId,
  type RegistryFacts,
  type Side,
  type Story,
  type SupervisionFacts,
} from "../../index.ts";
import type { StepId } from "../view/steps.ts";

export interface Verdict {
  readonly isGood: boolean;
  readonly text: string;
  /** What the picture shows besides, for those who cannot see it. */
  readonly detail: string;
}

export const STEP_TITLES: Readonly<Record<StepId, readonly [title: string, phases: string]>> = {
  registry: ["Ignored backend", "Debt 1, phase 1"],
  supervision: ["Unsupervised processes", "Debt 2, phases 1 and 3"],
  calls: ["Blocking calls", "Debt 3, phase 2"],
  failover: ["Failover", "Phase 4"],
  scorecard: ["Scorecard", "All phases"],
};

export const METRIC_TITLES: Readonly<Record<MetricId, readonly [title: string, unit: "%" | "ms" | ""]>> = {
  backend_delegation: ["Registry requests that reach the backend", "%"],
  call_reduction: ["Blocking calls removed", "%"],
  supervision_coverage: ["Processes under supervision", "%"],
  zero_process_leaks: ["Processes that tests leak", ""],
  agents_lost: ["Agents lost when a node with 2 agents crashes", ""],
  supervision_overhead: ["Cost of supervision (modelled)", "ms"],
};

/** The roadmap's five technical metrics, and one for phase 4, which moves none of them. */
export const SCORECARD: readonly MetricId[] = [
  "backend_delegation",
  "call_reduction",
  "supervision_coverage",
  "zero_process_leaks",
  "agents_lost",
  "supervision_overhead",
];

/** It reads as in the table of all criteria and on the command line. */
export function formatMetric(id: MetricId, value: number | null): string {
  return value === null ? "–" : formatValue(value, METRIC_TITLES[id][1]);
}

const COMPARISONS = { "=": "", "<": "under ", "<=": "at most ", ">=": "at least ", ">": "over " } as const;

export function describeTarget(id: MetricId, { target }: Metric): string {
  return COMPARISONS[target.comparison] + formatMetric(id, target.value);
}

export function countMet({ metrics }: Story, stage: number): number {
  return SCORECARD.filter((id) => metrics[id].cells.at(stage)?.met).length;
}

export function describeSide(sides: readonly [Side, Side], index: number): string {
  return `${index === 0 ? "Before" : "After"} phase ${sides[1].stage}`;
}

/** The heading of a step: what is done to both runs, or the scorecard's result. */
export function describeStep(story: Story, step: StepId): string {
  const { supervision, calls, failover } = story.steps;
  switch (step) {
    case "registry":
      return "The ProcessRegistry is told which backend to use.";
    case "supervision": {
      const { killedUs, hangUs } = supervision[0].facts;
      return `The health monitor is killed, and ${secondsText(hangUs - killedUs)} later a server hangs.`;
    }
    case "calls": {
      const { agents, hang } = calls[0].facts;
      return `${counted(agents.length, "agent")} report to one server, which hangs for ${secondsText(hang.toUs - hang.fromUs)}.`;
    }
    case "failover": {
      const { nodes, crashed, agents } = failover[0].facts;
      const lost = agents.filter(({ home }) => home === crashed).length;
      return `One of ${nodes.length} nodes crashes, with ${lost} of the ${agents.length} agents on it.`;
    }
    case "scorecard": {
      const [met, total] = [countMet(story, -1), SCORECARD.length];
      return `After the last phase, ${met === total ? "all" : `${met} of`} ${total} targets are met.`;
    }
  }
}

function judgeRegistry({ namesInBackend, namesInOwnStores, claims }: RegistryFacts): Verdict {
  const owners = claims.filter(Boolean).length;
  const names = namesInOwnStores.reduce((sum, count) => sum + count, namesInBackend);
  return {
    isGood: namesInBackend === names && owners === 1,
    text: `Backend ${namesInBackend === 0 ? "ignored" : "used"}: a name has ${counted(owners, "owner")}`,
    detail: `The backend holds ${namesInBackend} of ${names} names.`,
  };
}

function judgeSupervision({ restartedUs, hangUs, noticedUs }: SupervisionFacts): Verdict {
  return {
    isGood: noticedUs !== null,
    text:
      noticedUs === null
        ? "Nobody notices the hang"
        : `The hang is noticed in ${secondsText(noticedUs - hangUs)}`,
    detail: restartedUs === null ? "The monitor stays dead." : "Its supervisor restarts the monitor.",
  };
}

export function isBlockedByHang({ hang }: CallsFacts, { waits }: CallsFacts["agents"][number]): boolean {
  return waits.some(({ fromUs, toUs }) => fromUs < hang.toUs && toUs > hang.fromUs);
}

function judgeCalls(facts: CallsFacts): Verdict {
  const { agents, hang } = facts;
  const blocked = agents.filter((agent) => isBlockedByHang(facts, agent)).length;
  const tasks = agents.flatMap(({ tasksUs }) => tasksUs.filter((us) => us >= hang.fromUs && us < hang.toUs));
  const who = blocked === agents.length ? "All agents stop" : `${blocked} of ${agents.length} agents stop`;
  return {
    isGood: blocked === 0,
    text: `${blocked === 0 ? "No agent stops" : who}: ${counted(tasks.length, "task")} in ${secondsText(hang.toUs - hang.fromUs)}`,
    detail:
      blocked === 0 ? "No agent waits for the server." : "They call the server and wait for its answer.",
  };
}

function judgeFailover({ agents }: FailoverFacts): Verdict {
  const dead = agents.filter(({ node }) => node === null).length;
  const slowestUs = Math.max(0, ...agents.map(({ restartedAfterUs }) => restartedAfterUs ?? 0));
  return {
    isGood: dead === 0,
    text:
      dead === 0
        ? `All ${agents.length} agents run again in ${secondsText(slowestUs)}`
        : `${dead} of ${agents.length} agents stay dead`,
    detail:
      dead === 0 ? "They are restarted on the nodes that are left." : "Their supervisor died with them.",
  };
}

/** Before and after. */
export function judgeStep({ steps }: Story, step: FaultStep): readonly Verdict[] {
  if (step === "registry") return steps.registry.map(({ facts }) => judgeRegistry(facts));
  if (step === "supervision") return steps.supervision.map(({ facts }) => judgeSupervision(facts));
  if (step === "calls") return steps.calls.map(({ facts }) => judgeCalls(facts));
  return steps.failover.map(({ facts }) => judgeFailover(facts));
}

/** The result of the side that is opened as the live run, and that of the other side. */
export function describeOpenedSide(story: Story, step: FaultStep, index: number): string {
  const verdicts = judgeStep(story, step);
  const other = `${index === 0 ? "After" : "Before"}: ${lowerFirst(verdicts[1 - index]?.text ?? "")}`;
  return `${describeSide(story.steps[step], index)}. ${verdicts[index]?.text}. (${other}.)`;
}
