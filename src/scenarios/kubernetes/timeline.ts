/** What each voter's pod went through during a rollout or a drain, so that the page can still show it afterwards. */

import type { Node } from "#beam/kernel/index.ts";
import { isAvailable, podOf } from "./model/cluster.ts";
import { isMemberRunning, readCluster } from "./readings.ts";

/** An operation that never ends stops being recorded. */
const STEPS_MAX = 200;

/** `falsely_ready`: Kubernetes counts the pod as Ready although its Raft member does not run. */
export type VoterState = "voting" | "falsely_ready" | "away";

export interface Step {
  readonly atUs: number;
  /** By ordinal. */
  readonly voters: readonly VoterState[];
  readonly hasQuorum: boolean;
}

export interface Timeline {
  /** That of its operation. */
  readonly startedUs: number;
  /** Null while it is being recorded. */
  readonly endedUs: number | null;
  /** One for each change. */
  readonly steps: readonly Step[];
}

function isSame(a: Step | undefined, b: Step): boolean {
  return a?.hasQuorum === b.hasQuorum && a.voters.every((state, ordinal) => state === b.voters[ordinal]);
}

/** One timeline for each operation that the control plane keeps. */
export function extendTimelines(
  before: readonly Timeline[],
  nodes: readonly Node[],
  { atUs, hasQuorum }: Omit<Step, "voters">,
): readonly Timeline[] {
  const cluster = readCluster(nodes);
  if (cluster === undefined || cluster.operations.length === 0) return before;
  const voters = nodes.slice(0, cluster.settings.voters).map((node): VoterState => {
    if (isMemberRunning(node)) return "voting";
    const pod = podOf(cluster, node.index);
    return pod !== undefined && isAvailable(pod) ? "falsely_ready" : "away";
  });
  const step = { atUs, voters, hasQuorum };
  return cluster.operations.map(({ startedUs, isOver }) => {
    const timeline = before.find((one) => one.startedUs === startedUs) ?? {
      startedUs,
      endedUs: null,
      steps: [],
    };
    const { endedUs, steps } = timeline;
    if (endedUs !== null) return timeline;
    if (isOver || steps.length === STEPS_MAX) return { ...timeline, endedUs: atUs };
    return isSame(steps.at(-1), step) ? timeline : { ...timeline, steps: [...steps, step] };
  });
}
