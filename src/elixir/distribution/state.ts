/** The settings and the state of Erlang's distribution. The state is plain data, which snapshots copy and the hash covers. */

import { type Lanes, mixNumber } from "#beam/base/index.ts";
import { mixSignal, mixTerm, type RemoteSignal } from "#beam/kernel/index.ts";

export const JOIN_MODES = ["connected", "seeded", "manual"] as const;

export interface ClusterOptions {
  readonly join: (typeof JOIN_MODES)[number];
  /** The kernel parameter `prevent_overlapping_partitions`. */
  readonly preventsOverlap: boolean;
  /** How long the peers of a node that has stopped take to notice it. */
  readonly crashNoticeUs: number;
}

export type Pair = readonly [number, number];

/** Why and when a connection ends. */
export type Closing = {
  readonly atUs: number;
  /** `overlap`: `:global` drops it because another connection was lost. */
  readonly cause: "timeout" | "crash" | "disconnect" | "overlap";
  /** The end that hangs up, if one does. */
  readonly by: number | null;
  /** Whether the program brought it about, so that discovery leaves the two nodes apart. */
  readonly isDeliberate: boolean;
  readonly inputSeq: number;
};

export type Connection = {
  readonly id: number;
  readonly ends: Pair;
  /** Of the ends when they connected. */
  readonly incarnations: Pair;
  closing: Closing | null;
  /** What either end has sent into a blocked link, and requests to disconnect, in order. */
  queue: RemoteSignal[];
};

/** An attempt of the first end to connect to the second. */
export type Handshake = {
  readonly ends: Pair;
  readonly readyUs: number;
  readonly inputSeq: number;
  /** Whether `:global` needs it for a full mesh. */
  isForMesh: boolean;
  queue: RemoteSignal[];
};

/** A lost connection that the first end has yet to hear of. */
export type Loss = {
  readonly ends: Pair;
  readonly id: number;
  readonly closing: Closing;
  /** What it has sent in vain. Requests among that are answered after the `nodedown`. */
  queue: RemoteSignal[];
};

export interface ClusterState {
  /** By `pairKey`. */
  readonly connections: Map<number, Connection>;
  /** By `directedKey`, as are the losses. */
  readonly handshakes: Map<number, Handshake>;
  readonly losses: Map<number, Loss>;
  /** The pairs that the program has separated, by `pairKey`. */
  readonly separated: Set<number>;
  /** For each node, its newest incarnation and the time from which discovery finds that. */
  readonly joins: (readonly [incarnation: number, atUs: number])[];
  lastId: number;
  changedUs: number;
  /** The time of the next update that is scheduled. */
  wakeUs: number | null;
}

export const directedKey = ([from, to]: Pair): number => from * 0x1_0000 + to;
export const pairKey = ([a, b]: Pair): number => directedKey(a < b ? [a, b] : [b, a]);
export const bothWays = ([a, b]: Pair): readonly Pair[] => [
  [a, b],
  [b, a],
];

export function emptyState(): ClusterState {
  return {
    connections: new Map(),
    handshakes: new Map(),
    losses: new Map(),
    separated: new Set(),
    joins: [],
    lastId: 0,
    changedUs: 0,
    wakeUs: null,
  };
}

function copyEntries<T extends { queue: RemoteSignal[] }>(entries: Map<number, T>): Map<number, T> {
  return new Map([...entries].map(([key, entry]) => [key, { ...entry, queue: entry.queue.slice() }]));
}

export function copyState(state: ClusterState): ClusterState {
  return {
    ...state,
    connections: copyEntries(state.connections),
    handshakes: copyEntries(state.handshakes),
    losses: copyEntries(state.losses),
    separated: new Set(state.separated),
    joins: state.joins.slice(),
  };
}

export function mixState(lanes: Lanes, state: ClusterState): void {
  for (const entries of [state.connections, state.handshakes, state.losses]) {
    mixNumber(lanes, entries.size);
    for (const { queue, ...fields } of entries.values()) {
      mixTerm(lanes, fields);
      for (const signal of queue) mixSignal(lanes, signal);
    }
  }
  mixTerm(lanes, [[...state.separated], [...state.joins], state.lastId]);
}
