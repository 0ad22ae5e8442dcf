/** Which servers can still form a quorum. A leader needs a direct two-way link to each; an indirect path does not help. */

import type { Node } from "../../../../engine/kernel/index.ts";
import { isQuorum } from "../quorum.ts";
import { readConfiguration, readLeader } from "./cluster.ts";

export interface Reach {
  readonly nodes: readonly Node[];
  readonly network: { isCut(a: number, b: number): boolean };
}

export interface Quorum {
  /** Who leads it, or would reach most of it. */
  readonly centre: number;
  readonly members: readonly number[];
}

/** Voters that `centre` reaches, itself included. */
export function reachedFrom({ nodes, network }: Reach, centre: number): readonly number[] {
  const configuration = readConfiguration(nodes);
  const isVoter = (id: number): boolean =>
    configuration === undefined || [...configuration.voters, ...configuration.outgoing].includes(id);
  const acts = (node: Node | undefined): boolean => node?.up === true && !node.paused;
  if (!acts(nodes[centre])) return [];
  return nodes
    .filter((node) => acts(node) && isVoter(node.index))
    .map(({ index }) => index)
    .filter((index) => index === centre || !network.isCut(centre, index));
}

/** The quorum of the leader, else of the server that reaches most; undefined when nobody reaches one. */
export function readQuorum(reach: Reach): Quorum | undefined {
  const configuration = readConfiguration(reach.nodes);
  if (configuration === undefined) return undefined;
  const leader = readLeader(reach.nodes)?.node;
  const voters = [...new Set([...configuration.voters, ...configuration.outgoing])].sort((a, b) => a - b);
  const quorums = voters
    .map((centre): Quorum => ({ centre, members: reachedFrom(reach, centre) }))
    .filter(({ members }) => isQuorum(configuration, (id) => members.includes(id)));
  const led = quorums.find(({ centre }) => centre === leader);
  return led ?? quorums.sort((a, b) => b.members.length - a.members.length || a.centre - b.centre)[0];
}
