/** Which servers can still form a quorum. A leader needs a direct two-way link to each; an indirect path does not help. */

import type { Node } from "#beam/kernel/index.ts";
import { isQuorum, majorityOf } from "../quorum.ts";
import { readConfiguration, readLeader, readServer } from "./cluster.ts";

export interface Reach {
  readonly nodes: readonly Node[];
  readonly network: { isBlocked(a: number, b: number): boolean };
}

export interface Quorum {
  /** Who leads it, or would reach most of it. */
  readonly centre: number;
  readonly members: readonly number[];
}

/** Whether the node's Raft process is hung or suspended. */
export function isServerHung(node: Node): boolean {
  return (readServer(node)?.process.suspensions ?? 0) > 0;
}

/** Voters that `centre` reaches and that can answer, itself included. */
function reachedFrom({ nodes, network }: Reach, centre: number): readonly number[] {
  const configuration = readConfiguration(nodes);
  const isVoter = (id: number): boolean =>
    configuration === undefined || [...configuration.voters, ...configuration.outgoing].includes(id);
  const acts = (node: Node | undefined): boolean => node?.up === true && !node.paused && !isServerHung(node);
  if (!acts(nodes[centre])) return [];
  return nodes
    .filter((node) => acts(node) && isVoter(node.index))
    .map(({ index }) => index)
    .filter((index) => index === centre || !network.isBlocked(centre, index));
}

export interface QuorumStatus extends Quorum {
  /** `electing`: a voter reaches a quorum, but none of those that do is the leader. `lost`: no voter reaches one. */
  readonly state: "committing" | "electing" | "lost";
  /** The leader, if it reaches a quorum; it is then the centre. */
  readonly leader: number | null;
  /** A server that still considers itself the newest leader, but cannot commit. */
  readonly strandedLeader: number | null;
  readonly voters: readonly number[];
  /** A majority of the voters. During a joint configuration, each of its two groups needs its own. */
  readonly needed: number;
}

/** Counted over the leader's own links, else over those of the voter that reaches most; undefined where no Raft log runs. */
export function readQuorumStatus(reach: Reach): QuorumStatus | undefined {
  const configuration = readConfiguration(reach.nodes);
  if (configuration === undefined) return undefined;
  const newest = readLeader(reach.nodes)?.node ?? null;
  const voters = [...new Set([...configuration.voters, ...configuration.outgoing])].sort((a, b) => a - b);
  const isAble = ({ members }: Quorum): boolean => isQuorum(configuration, (id) => members.includes(id));
  const candidates = voters
    .map((centre): Quorum => ({ centre, members: reachedFrom(reach, centre) }))
    .sort((a, b) => b.members.length - a.members.length || a.centre - b.centre);
  const able = candidates.filter(isAble);
  const led = able.find(({ centre }) => centre === newest);
  return {
    ...(led ?? able[0] ?? candidates[0] ?? { centre: 0, members: [] }),
    state: led !== undefined ? "committing" : able.length > 0 ? "electing" : "lost",
    leader: led === undefined ? null : newest,
    strandedLeader: led === undefined ? newest : null,
    voters,
    needed: majorityOf(configuration.voters.length),
  };
}

/** Undefined when nobody reaches a quorum. */
export function readQuorum(reach: Reach): Quorum | undefined {
  const status = readQuorumStatus(reach);
  return status === undefined || status.state === "lost"
    ? undefined
    : { centre: status.centre, members: status.members };
}
