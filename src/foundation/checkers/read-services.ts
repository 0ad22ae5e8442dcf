/** Reads the state of a node's cluster services without sending a message. */

import type { Node, Process } from "#beam/kernel/index.ts";
import { type DetectorView, FAILURE_DETECTOR, readDetector } from "../detectors/index.ts";
import {
  DISTRIBUTED_SUPERVISOR,
  readSupervision,
  type SupervisionView,
} from "../distributed-supervision/index.ts";
import { type ElectionView, readElectionOn } from "../election/index.ts";
import { MEMBERSHIP, type MembershipView, readMembership } from "../membership/index.ts";
import { type Claim, LOCK, PRIMITIVES, readPrimitives } from "../primitives/index.ts";
import { readSharedNames, standingNames } from "../registry/backends/replicated/index.ts";
import { PROCESS_REGISTRY } from "../registry/index.ts";
import { itemValue, readSharedData, SHARED_DATA } from "../shared-data/index.ts";

/** Undefined where the node is down or runs no such service. */
export interface ServicesReading {
  readonly detector: DetectorView | undefined;
  readonly membership: MembershipView | undefined;
  readonly election: ElectionView | undefined;
  readonly supervision: SupervisionView | undefined;
  /** Names shared with other nodes, each with its holder's node and whether that is this node. */
  readonly names:
    | readonly { readonly key: string; readonly node: number; readonly isOwn: boolean }[]
    | undefined;
  /** Locks that processes of this node hold or want. */
  readonly claims: readonly Claim[] | undefined;
  readonly counters: readonly { readonly name: string; readonly value: number }[] | undefined;
}

export function readServices(node: Node): ServicesReading {
  return {
    detector: read(node, FAILURE_DETECTOR, readDetector),
    membership: read(node, MEMBERSHIP, readMembership),
    election: readElectionOn(node),
    supervision: read(node, DISTRIBUTED_SUPERVISOR, readSupervision),
    names: namesOf(node),
    claims: read(node, PRIMITIVES, readPrimitives)?.claims.filter(({ machine }) => machine === LOCK),
    counters: countersOf(node),
  };
}

function namesOf(node: Node): ServicesReading["names"] {
  const names = read(node, PROCESS_REGISTRY, readSharedNames);
  return names === undefined
    ? undefined
    : standingNames(names).map(({ key, pid }) => ({ key, node: pid.node, isOwn: pid.node === node.index }));
}

function countersOf(node: Node): ServicesReading["counters"] {
  return read(node, SHARED_DATA, readSharedData)?.items.flatMap((item) => {
    const value = itemValue(item);
    return typeof value === "number" ? [{ name: item.name, value }] : [];
  });
}

function read<V>(node: Node, name: string, view: (process: Process) => V | undefined): V | undefined {
  const pid = node.up ? node.names.get(name) : undefined;
  const process = pid === undefined ? undefined : node.find(pid);
  return process === undefined ? undefined : view(process);
}
