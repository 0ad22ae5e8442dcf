/**
 * Measures how long Raft has been without a quorum, on its members and the links between them. The control plane cannot:
 * it knows only the kubelets' reports, and may be cut off or down while Raft commits.
 */

import type { World } from "#beam/world/world.ts";
import { type QuorumStatus, readQuorumStatus } from "#foundation/consensus/index.ts";
import { featureMeasure, OUTSIDE_CLIENTS } from "#mabeam/platform/index.ts";
import { KUBERNETES } from "./model/names.ts";
import { isMemberRunning, type QuorumReading, readCluster } from "./readings.ts";
import { extendTimelines, type Timeline } from "./timeline.ts";

const RESOLUTION_US = 10_000;

/** The feature's measurement. `applied` counts inputs, after each of which it is taken again. */
type Measured = QuorumReading & {
  readonly atUs: number;
  readonly applied: number;
  readonly failed: number;
  readonly timelines: readonly Timeline[];
};

const AT_START: Measured = {
  state: "unknown",
  lostUs: 0,
  operations: [],
  atUs: 0,
  applied: 0,
  failed: 0,
  timelines: [],
};

/** A pod whose Raft member has not started does not count, although its node is up. */
export function readVoters({ nodes, network }: World): QuorumStatus | undefined {
  const isRunning = nodes.map(isMemberRunning);
  const isBlocked = (a: number, b: number): boolean =>
    !isRunning[a] || !isRunning[b] || network.isBlocked(a, b);
  return readQuorumStatus({ nodes, network: { isBlocked } });
}

/** Undefined if the run has no outside clients. */
function failedRequestsOf(nodes: World["nodes"]): number | undefined {
  const clients = nodes[0] ? OUTSIDE_CLIENTS.valuesIn(nodes[0]) : [];
  return clients.length === 0
    ? undefined
    : clients.reduce((sum, { readFailed }) => sum + readFailed(nodes), 0);
}

/** A loss of the quorum or of a request counts against all operations that overlap it. */
function extended(before: Measured, elapsedUs: number, nodes: World["nodes"]): QuorumReading {
  const addedUs = before.state === "lost" ? elapsedUs : 0;
  const failed = failedRequestsOf(nodes);
  const newlyFailed = Math.max(0, (failed ?? 0) - before.failed);
  const operations = (readCluster(nodes)?.operations ?? []).map((operation) => {
    const earlier = before.operations.find(({ startedUs }) => startedUs === operation.startedUs);
    const total = (sum: number | undefined, added: number): number =>
      (sum ?? 0) + (operation.isOver ? 0 : added);
    return {
      ...operation,
      quorumLostUs: total(earlier?.quorumLostUs, addedUs),
      ...(failed !== undefined && { failedRequests: total(earlier?.failedRequests, newlyFailed) }),
    };
  });
  return { state: before.state, lostUs: before.lostUs + addedUs, operations };
}

function roundedDown(us: number): number {
  return us - (us % RESOLUTION_US);
}

export function measureQuorum(world: World, previous: unknown): Measured {
  const before = (previous as Measured | undefined) ?? AT_START;
  const { nowUs, applied, nodes } = world;
  if (nowUs < before.atUs + RESOLUTION_US && applied === before.applied) return before;
  const hasQuorum = (readVoters(world)?.state ?? "lost") !== "lost";
  const state = hasQuorum ? "held" : before.state === "unknown" ? "unknown" : "lost";
  return {
    ...readQuorumTime(nodes, { measured: before, nowUs }),
    state,
    atUs: roundedDown(nowUs),
    applied,
    failed: failedRequestsOf(nodes) ?? 0,
    timelines: extendTimelines(before.timelines, nodes, {
      atUs: roundedDown(nowUs),
      hasQuorum: state !== "lost",
    }),
  };
}

/** Up to the present, also when no event has happened for a while. `measured` is this feature's own. */
export function readQuorumTime(
  nodes: World["nodes"],
  { measured, nowUs = 0 }: Partial<Pick<World, "measured" | "nowUs">>,
): QuorumReading {
  const last = (measured as Measured | undefined) ?? AT_START;
  return extended(last, roundedDown(nowUs) - last.atUs, nodes);
}

export function quorumTimeIn({
  nodes,
  measured,
  nowUs,
}: Pick<World, "nodes" | "measured" | "nowUs">): QuorumReading {
  return readQuorumTime(nodes, { measured: featureMeasure(measured, KUBERNETES), nowUs });
}

export function timelinesIn({ measured }: Pick<World, "measured">): readonly Timeline[] {
  return featureMeasure<Measured>(measured, KUBERNETES)?.timelines ?? [];
}
