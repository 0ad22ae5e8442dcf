/**
 * The invariants of replicated registries, as pure functions for checkers.
 *
 * N5  Two copies of one version of a replica are equal.
 * N6  When a name was granted twice, all but the best claim give it up as soon as a server knows of both.
 */

import { nodeName } from "#beam/base/index.ts";
import type { Process } from "#beam/kernel/index.ts";
import { sameTerm, serverStateOf } from "#beam/otp/index.ts";
import { PROCESS_REGISTRY, type RegistryEntry, type RegistryState } from "../../index.ts";
import { bestClaim, isNewerVersion, type Replica, standingClaims } from "./replicas.ts";
import type { ReplicatedState } from "./replicated-backend.ts";

/** What a server knows of the names of all nodes. */
export interface SharedNames {
  readonly own: Replica;
  readonly others: readonly Replica[];
  /** The replicas of the nodes that are present, including this one. */
  readonly present: readonly Replica[];
}

/** The shared names as a registry server has them; undefined for any other process or backend; `last` when that still holds. */
export function readSharedNames(process: Process, last?: SharedNames): SharedNames | undefined {
  const server = serverStateOf(process);
  const state = server?.module === PROCESS_REGISTRY ? (server.state as RegistryState) : undefined;
  if (state?.backend !== "replicated") return undefined;
  const { own, others, peers } = state.data as ReplicatedState;
  const isPresent = (of: number): boolean => peers.some((peer) => peer.node === of && peer.isPresent);
  const isSame =
    last?.own === own &&
    last.others === others &&
    others.every((one) => isPresent(one.node) === last.present.includes(one));
  return isSame ? last : { own, others, present: [own, ...others.filter(({ node }) => isPresent(node))] };
}

/** The winning entries, as this server sees them. */
export function standingNames({ present }: SharedNames): readonly RegistryEntry[] {
  return standingClaims(present).map(({ entry }) => entry);
}

/** N5, between a server and the owners of the replicas it has copies of. */
export function replicaViolationOf(
  { own, others }: Pick<SharedNames, "own" | "others">,
  ownerOf: (node: number) => Replica | undefined,
): string | undefined {
  for (const copy of others) {
    const owner = ownerOf(copy.node);
    const isSameVersion =
      owner !== undefined &&
      !isNewerVersion(owner.version, copy.version) &&
      !isNewerVersion(copy.version, owner.version);
    if (isSameVersion && owner.entries !== copy.entries && !sameTerm(owner.entries, copy.entries))
      return `${nodeName(own.node)} has other names of ${nodeName(copy.node)} than that node itself in version ${copy.version.join(".")}`;
  }
  return undefined;
}

/** N6, of one server. */
export function nameViolationOf({ own, present }: SharedNames): string | undefined {
  for (const { namespace, key, pid } of own.entries) {
    const best = bestClaim(present, [namespace, key]);
    if (best === undefined || best.node === own.node) continue;
    return `${namespace}/${key} is still held by ${pid.toString()} on ${nodeName(own.node)}, although it belongs to ${best.entry.pid.toString()}`;
  }
  return undefined;
}
