/**
 * The registry as a state-based CRDT with one writer per part (Shapiro, Preguiça, Baquero, Zawirski, "Conflict-free Replicated Data
 * Types", 2011). Each node writes its own replica, and the others keep the newest version they have received. Merging takes the
 * newer version per node, which is commutative, associative and idempotent (N5).
 *
 * Two nodes may give one name to two processes, during a partition or concurrently. The winner is the claim with the highest
 * `incarnation` in its metadata, then the oldest, then that of the lower node. Ranks never change, so the best claim never loses (N6).
 */

import type { Place, RegistryEntry } from "../../index.ts";

/** Version of a replica, most significant part first: incarnation of the node, serial of the server, changes. */
export type Version = readonly [incarnation: number, server: number, changes: number];

export type Replica = {
  readonly node: number;
  readonly version: Version;
  /** In order of registration. */
  readonly entries: readonly RegistryEntry[];
};

export type Change = { readonly put: RegistryEntry } | { readonly drop: Place };

/** An entry and the node whose replica it is in. */
export type Claim = { readonly node: number; readonly entry: RegistryEntry };

export function isNewerVersion(a: Version, b: Version): boolean {
  if (a[0] !== b[0]) return a[0] > b[0];
  return a[1] !== b[1] ? a[1] > b[1] : a[2] > b[2];
}

/** The replicas with this one in its place, unless a newer one is there. */
export function mergeReplica(replicas: readonly Replica[], incoming: Replica): readonly Replica[] {
  const known = replicas.find(({ node }) => node === incoming.node);
  if (known !== undefined && !isNewerVersion(incoming.version, known.version)) return replicas;
  const others = replicas.filter(({ node }) => node !== incoming.node);
  return [...others, incoming].sort((a, b) => a.node - b.node);
}

/** The replica after one more change. An entry that is put again keeps its place. */
export function changed(replica: Replica, change: Change): Replica {
  const { node, version, entries } = replica;
  const [namespace, key] = "put" in change ? [change.put.namespace, change.put.key] : change.drop;
  const at = entries.findIndex((entry) => isAt(entry, [namespace, key]));
  const next: Version = [version[0], version[1], version[2] + 1];
  if ("drop" in change) return { node, version: next, entries: entries.filter((_, i) => i !== at) };
  return {
    node,
    version: next,
    entries: at < 0 ? [...entries, change.put] : entries.with(at, change.put),
  };
}

export function isAt({ namespace, key }: RegistryEntry, place: Place): boolean {
  return namespace === place[0] && key === place[1];
}

/** Order of claims, best first. A successor outranks the copy that it has replaced, however old that is. */
function compareClaims(a: Claim, b: Claim): number {
  const incarnationOf = ({ entry }: Claim): number => Number(entry.metadata["incarnation"]) || 0;
  return (
    incarnationOf(b) - incarnationOf(a) ||
    a.entry.registeredUs - b.entry.registeredUs ||
    a.node - b.node ||
    a.entry.serial - b.entry.serial
  );
}

/** The winning claim for this name, if there is one. */
export function bestClaim(replicas: readonly Replica[], place: Place): Claim | undefined {
  let best: Claim | undefined;
  for (const { node, entries } of replicas) {
    const entry = entries.find((candidate) => isAt(candidate, place));
    if (entry === undefined) continue;
    const claim = { node, entry };
    if (best === undefined || compareClaims(claim, best) < 0) best = claim;
  }
  return best;
}

/** The winning claims of one namespace or of all, in order. */
export function standingClaims(replicas: readonly Replica[], namespace?: string): readonly Claim[] {
  const best = new Map<string, Claim>();
  for (const { node, entries } of replicas) {
    for (const entry of entries) {
      if (namespace !== undefined && entry.namespace !== namespace) continue;
      const name = JSON.stringify([entry.namespace, entry.key]);
      const other = best.get(name);
      const claim = { node, entry };
      if (other === undefined || compareClaims(claim, other) < 0) best.set(name, claim);
    }
  }
  return Array.from(best.values()).sort(compareClaims);
}
