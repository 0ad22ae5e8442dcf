/**
 * The replicated backend as one that a node can switch to. The node's own names are its replica, which it sends to every node
 * that uses the backend too. All replicas are in a public row, so lookups need no message and a restart of the server loses none.
 *
 * The backend's operations see only the own replica, so a migration copies and compares like for like. A caller's read of a
 * cluster-wide namespace sees all replicas that are present, and gets the best claim.
 */

import type { Context, Node, Term } from "#beam/kernel/index.ts";
import { namespacesOf } from "../backends/partitioned-backend.ts";
import {
  bestClaim,
  hearPeer,
  isAt,
  presentReplicas,
  type ReplicatedState,
  sendBeat,
  standingClaims,
  writeChange,
} from "../backends/replicated/index.ts";
import {
  hasMetadata,
  type LostName,
  type RegistryBackend,
  type RegistryEntry,
  type RegistryReads,
} from "../index.ts";
import { ROUTE_TABLE, type Route, shadowOf } from "./route.ts";

/** Seeded bug: a removal changes the own replica, but neither its version nor the copies. */
const KEEPS_REMOVAL_LOCAL = "registry_removal_not_replicated";

const ROW = "replicas";

export function usesReplicas(route: Route): boolean {
  return route.active === "replicated" || shadowOf(route) === "replicated";
}

export function readReplicas(node: Node): ReplicatedState | undefined {
  return node.tables.get(ROUTE_TABLE)?.rows.get(ROW) as ReplicatedState | undefined;
}

/** The row is first written by the server, whose serial therefore orders the replicas of one incarnation of a node. */
function replicasOf(ctx: Context): ReplicatedState {
  const known = ctx.tableGet(ROUTE_TABLE, ROW) as ReplicatedState | undefined;
  if (known !== undefined) return known;
  const version = [ctx.nodeIncarnation, ctx.self.serial, 0] as const;
  return { own: { node: ctx.node, version, entries: [] }, peers: [], others: [] };
}

function ownEntries(ctx: Context): readonly RegistryEntry[] {
  return (ctx.tableGet(ROUTE_TABLE, ROW) as ReplicatedState | undefined)?.own.entries ?? [];
}

function keep(ctx: Context, replicas: ReplicatedState): void {
  ctx.tablePut(ROUTE_TABLE, ROW, replicas);
}

function readsOf(
  entriesIn: (ctx: Context, namespace: string) => readonly RegistryEntry[],
): RegistryReads<Term> {
  return {
    find: (ctx, _state, place) => entriesIn(ctx, place[0]).find((entry) => isAt(entry, place)),
    list: (ctx, _state, namespace) => entriesIn(ctx, namespace),
    findByMetadata: (ctx, _state, namespace, [field, value]) =>
      entriesIn(ctx, namespace).filter((entry) => hasMetadata(entry, field, value)),
    namespaces: (ctx) => namespacesOf(ownEntries(ctx)),
  };
}

const ownReads = readsOf((ctx, namespace) =>
  ownEntries(ctx).filter((entry) => entry.namespace === namespace),
);

export const clusterReads: RegistryReads<Term> = readsOf((ctx, namespace) =>
  standingClaims(presentReplicas(replicasOf(ctx)), namespace).map(({ entry }) => entry),
);

export const replicatedTarget: RegistryBackend<Term> = {
  ...ownReads,
  name: "replicated",
  isDirect: true,
  init: () => ["ok", null],
  isOpen: () => true,
  // biome-ignore lint/correctness/useYield: a namespace needs no preparation
  *open(_ctx, state) {
    return state;
  },
  insert(ctx, state, entry) {
    const other = ownReads.find(ctx, state, [entry.namespace, entry.key]);
    if (other === undefined) keep(ctx, writeChange(ctx, replicasOf(ctx), { put: entry }));
    return [state, other];
  },
  remove(ctx, state, place) {
    const [replicas, found] = [replicasOf(ctx), ownReads.find(ctx, state, place)];
    if (found === undefined) return [state, undefined];
    const { own } = replicas;
    if (ctx.hasDefect(KEEPS_REMOVAL_LOCAL))
      keep(ctx, { ...replicas, own: { ...own, entries: own.entries.filter((entry) => entry !== found) } });
    else keep(ctx, writeChange(ctx, replicas, { drop: place }));
    return [state, found];
  },
  replaceMetadata(ctx, state, place, metadata) {
    const found = ownReads.find(ctx, state, place);
    if (found !== undefined) keep(ctx, writeChange(ctx, replicasOf(ctx), { put: { ...found, metadata } }));
    return [state, found];
  },
  entriesIn: (node) => readReplicas(node)?.own.entries ?? [],
};

/** Tells the peers the replica's version. Every node that it has been connected to is a peer. */
export function beatReplicas(ctx: Context): void {
  const replicas = replicasOf(ctx);
  const joined = ctx
    .connectedNodes()
    .filter((node) => replicas.peers.every((peer) => peer.node !== node))
    .map((node) => ({ node, heardUs: ctx.now(), isPresent: false }));
  keep(ctx, sendBeat(ctx, { ...replicas, peers: [...replicas.peers, ...joined] }));
}

export function hearReplicas(ctx: Context, message: readonly Term[]): void {
  keep(ctx, hearPeer(ctx, replicasOf(ctx), message));
}

/** An own entry of a cluster-wide namespace whose name belongs to a process of another node. */
export function outrankedIn(ctx: Context, namespaces: readonly string[]): LostName | undefined {
  const replicas = replicasOf(ctx);
  const present = presentReplicas(replicas);
  for (const entry of replicas.own.entries) {
    const best = namespaces.includes(entry.namespace)
      ? bestClaim(present, [entry.namespace, entry.key])
      : undefined;
    if (best !== undefined && best.node !== ctx.node) return { entry, winner: best.entry.pid };
  }
  return undefined;
}
