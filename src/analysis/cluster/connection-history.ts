/**
 * The history of a cluster's nodes and connections. It is kept in `world.measured`, so it rewinds with the run and is no part
 * of its hash.
 */

import type { Node } from "#beam/kernel/index.ts";
import type { World } from "#beam/world/world.ts";

export interface NodeState {
  /** A node of a test is `absent` until it has been started and has a name. */
  readonly status: "up" | "paused" | "down" | "absent";
  readonly peers: readonly number[];
}

export interface ClusterState {
  readonly fromUs: number;
  readonly nodes: readonly NodeState[];
}

/** The history has the last state of each interval of this length. */
const INTERVAL_US = 20_000;
const STATES_MAX = 500;

const intervalStartUs = (us: number): number => INTERVAL_US * Math.floor(us / INTERVAL_US);

function statusOf(node: Node): NodeState["status"] {
  if (node.incarnation === 0 || node.clusterNames?.[node.index] === "nonode@nohost") return "absent";
  return node.up ? (node.paused ? "paused" : "up") : "down";
}

/** What has not changed keeps its identity. */
function stateOf(node: Node, before: NodeState | undefined): NodeState {
  const status = statusOf(node);
  const peers = node.up ? [...node.connected] : [];
  return before?.status === status && areSame(peers, before.peers) ? before : { status, peers };
}

const areSame = <T>(a: readonly T[], b: readonly T[]): boolean =>
  a.length === b.length && a.every((item, index) => item === b[index]);

/** Oldest first. The last state is the present one, in a run of any scenario. */
export function clusterHistoryOf(world: World): readonly ClusterState[] {
  const isRecorded = world.scenario.measure === recordCluster;
  const history = ((isRecorded && world.measured) || []) as readonly ClusterState[];
  const last = history.at(-1);
  const nodes = world.nodes.map((node) => stateOf(node, last?.nodes[node.index]));
  if (last !== undefined && areSame(nodes, last.nodes)) return history;
  const fromUs = intervalStartUs(world.nowUs);
  // A live input may follow what seemed to be the interval's last event.
  return [...history.slice(1 - STATES_MAX, last?.fromUs === fromUs ? -1 : undefined), { fromUs, nodes }];
}

/** For `Scenario.measure`. */
export function recordCluster(world: World): unknown {
  const endsInterval = world.nextTimeUs() >= intervalStartUs(world.nowUs) + INTERVAL_US;
  return endsInterval ? clusterHistoryOf(world) : world.measured;
}
