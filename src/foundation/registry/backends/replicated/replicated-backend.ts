/**
 * An eventually consistent registry backend: every node holds all names and writes without coordination.
 *
 * Changes are broadcast at once. Heartbeats carry the replica's version, and a peer that is behind requests all of it. A peer
 * silent for `AWAY_US` counts as away, and its names become free. When it returns, each side gives up its losing claims.
 *
 * A restarted server recovers its entries from its peers; without peers they are lost.
 */

import type { Context, Module, Term } from "#beam/kernel/index.ts";
import { cast } from "#beam/otp/index.ts";
import {
  backendModule,
  hasMetadata,
  type LostName,
  PROCESS_REGISTRY,
  type RegistryBackend,
  type RegistryEntry,
  type Replication,
} from "../../index.ts";
import {
  bestClaim,
  type Change,
  changed,
  isAt,
  isNewerVersion,
  mergeReplica,
  type Replica,
  standingClaims,
  type Version,
} from "./replicas.ts";

/** Seeded bug: a holder that has lost its name keeps it. */
export const KEEPS_LOST_NAME = "registry_keeps_lost_name";

/** Seeded bug: a replica that has missed a change still applies the next one. */
export const MISSES_CHANGE = "registry_misses_change";

/** The heartbeat interval, and the silence after which a peer counts as away, in µs. */
const BEAT_US = 250_000;
const AWAY_US = 1_000_000;

type Peer = { readonly node: number; readonly heardUs: number; readonly isPresent: boolean };

export type ReplicatedState = {
  readonly own: Replica;
  readonly peers: readonly Peer[];
  /** The replicas of the other nodes, including those that are away. */
  readonly others: readonly Replica[];
};

type Body =
  | readonly ["beat" | "ask" | "recall"]
  | readonly ["change", Change]
  | readonly ["whole", readonly RegistryEntry[]]
  /** The entries that the receiver had before its restart. */
  | readonly ["yours", readonly RegistryEntry[]];

/** This node's replica and those of the peers that are present. */
export function presentReplicas({ own, others, peers }: ReplicatedState): readonly Replica[] {
  return [own, ...others.filter(({ node }) => peers.some((peer) => peer.node === node && peer.isPresent))];
}

function tell(ctx: Context, to: number, { node, version }: Replica, body: Body): void {
  cast(ctx, { name: PROCESS_REGISTRY, node: to }, ["replica", node, version, body as unknown as Term]);
}

export function writeChange(ctx: Context, state: ReplicatedState, change: Change): ReplicatedState {
  const own = changed(state.own, change);
  for (const { node } of state.peers) tell(ctx, node, own, ["change", change]);
  return { ...state, own };
}

function isPeerPresent({ peers }: ReplicatedState, node: number): boolean {
  return peers.some((peer) => peer.node === node && peer.isPresent);
}

export function sendBeat(ctx: Context, state: ReplicatedState): ReplicatedState {
  const nowUs = ctx.now();
  for (const { node } of state.peers) tell(ctx, node, state.own, ["beat"]);
  const peers = state.peers.map((peer) =>
    peer.isPresent && nowUs - peer.heardUs >= AWAY_US ? { ...peer, isPresent: false } : peer,
  );
  return { ...state, peers };
}

export function hearPeer(ctx: Context, state: ReplicatedState, message: readonly Term[]): ReplicatedState {
  const [node, version, body] = message as unknown as readonly [number, Version, Body];
  const { others } = heard(ctx, state, { node, version, body });
  const wasPresent = isPeerPresent(state, node);
  // The replica of a peer that was away may be stale, so it counts again only once it is up to date.
  const isPresent = wasPresent || isKnown(others, node, version);
  const peers = state.peers.map((peer) =>
    peer.node === node ? { node, heardUs: ctx.now(), isPresent } : peer,
  );
  return { ...state, others, peers };
}

const replication: Replication<ReplicatedState> = {
  beatUs: BEAT_US,

  join(ctx, state, nodes) {
    const peers = nodes
      .filter((node) => node !== ctx.node)
      .map((node) => ({ node, heardUs: ctx.now(), isPresent: false }));
    for (const { node } of peers) tell(ctx, node, state.own, ["recall"]);
    return { ...state, peers };
  },

  beat: sendBeat,

  receive(ctx, state, message) {
    const [node, , body] = message as unknown as readonly [number, Version, Body];
    const next = hearPeer(ctx, state, message);
    if (body[0] === "yours") return regained(ctx, next, body[1]);
    const isNews = isPeerPresent(next, node) && (next.others !== state.others || !isPeerPresent(state, node));
    return { state: next, regained: [], lost: isNews && !ctx.hasDefect(KEEPS_LOST_NAME) ? lostIn(next) : [] };
  },

  homeOf: (state, place) => bestClaim(presentReplicas(state), place)?.node,
};

function isKnown(others: readonly Replica[], from: number, version: Version): boolean {
  const known = others.find(({ node }) => node === from);
  return known !== undefined && !isNewerVersion(version, known.version);
}

type Heard = { readonly node: number; readonly version: Version; readonly body: Body };

function heard(ctx: Context, state: ReplicatedState, { node, version, body }: Heard): ReplicatedState {
  const known = state.others.find((replica) => replica.node === node);
  if (body[0] === "ask") tell(ctx, node, state.own, ["whole", state.own.entries]);
  if (body[0] === "recall" && known !== undefined && known.entries.length > 0)
    tell(ctx, node, state.own, ["yours", known.entries]);
  if (body[0] === "whole")
    return { ...state, others: mergeReplica(state.others, { node, version, entries: body[1] }) };
  if (known !== undefined && !isNewerVersion(version, known.version)) return state;
  if (body[0] === "change" && known !== undefined) {
    const next = changed(known, body[1]);
    if (ctx.hasDefect(MISSES_CHANGE))
      return { ...state, others: mergeReplica(state.others, { ...next, version }) };
    if (!isNewerVersion(version, next.version)) return { ...state, others: mergeReplica(state.others, next) };
  }
  tell(ctx, node, state.own, ["ask"]);
  return state;
}

/** Own entries whose name belongs to somebody else. */
function lostIn(state: ReplicatedState): readonly LostName[] {
  const replicas = presentReplicas(state);
  return state.own.entries.flatMap((entry) => {
    const best = bestClaim(replicas, [entry.namespace, entry.key]);
    return best === undefined || best.node === state.own.node ? [] : [{ entry, winner: best.entry.pid }];
  });
}

/** Recovers the entries from before a restart, if their holders are alive and their names still free. */
function regained(ctx: Context, state: ReplicatedState, entries: readonly RegistryEntry[]) {
  const back = entries.filter((entry) => {
    const isAlive = entry.pid.node !== ctx.node || ctx.isAlive(entry.pid);
    return isAlive && bestClaim(presentReplicas(state), [entry.namespace, entry.key]) === undefined;
  });
  const next = back.reduce((now, entry) => writeChange(ctx, now, { put: entry }), state);
  return { state: next, regained: back, lost: [] };
}

export const replicatedBackend: RegistryBackend<ReplicatedState> = {
  name: "replicated",
  isDirect: false,
  replication,
  init(ctx) {
    const version: Version = [ctx.nodeIncarnation, ctx.self.serial, 0];
    return ["ok", { own: { node: ctx.node, version, entries: [] }, peers: [], others: [] }];
  },
  isOpen: () => true,
  // biome-ignore lint/correctness/useYield: a namespace needs no preparation
  *open(_ctx, state) {
    return state;
  },

  find: (_ctx, state, place) => bestClaim(presentReplicas(state), place)?.entry,
  list: (_ctx, state, namespace) =>
    standingClaims(presentReplicas(state), namespace).map(({ entry }) => entry),
  findByMetadata: (_ctx, state, namespace, [field, value]) =>
    standingClaims(presentReplicas(state), namespace)
      .map(({ entry }) => entry)
      .filter((entry) => hasMetadata(entry, field, value)),
  namespaces: (_ctx, state) =>
    Array.from(new Set(standingClaims(presentReplicas(state)).map(({ entry }) => entry.namespace))).sort(),

  insert(ctx, state, entry) {
    const other = bestClaim(presentReplicas(state), [entry.namespace, entry.key])?.entry;
    return other === undefined ? [writeChange(ctx, state, { put: entry }), undefined] : [state, other];
  },

  remove(ctx, state, place) {
    const found = state.own.entries.find((entry) => isAt(entry, place));
    return found === undefined ? [state, undefined] : [writeChange(ctx, state, { drop: place }), found];
  },

  replaceMetadata(ctx, state, place, metadata) {
    const found = state.own.entries.find((entry) => isAt(entry, place));
    if (found === undefined) return [state, undefined];
    return [writeChange(ctx, state, { put: { ...found, metadata } }), found];
  },

  entriesIn: (_node, state) =>
    state === undefined ? [] : standingClaims(presentReplicas(state)).map(({ entry }) => entry),
};

/** Needed where names are shared between nodes. */
export const REPLICATED_BACKEND: Module = backendModule("replicated", replicatedBackend);
