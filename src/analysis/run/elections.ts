/** The latest Raft elections. They say where each term begins in the log, also after the log has been compacted. */

import type { DomainEvent } from "#beam/world/domain-log.ts";
import type { World } from "#beam/world/world.ts";
import { readServer } from "#foundation/consensus/index.ts";

export interface Election {
  readonly term: number;
  readonly leader: number;
  readonly atUs: number;
  /** When the winner last heard from the leader before it. */
  readonly heardUs: number;
  /** The leader's trace record. */
  readonly seq: number;
  /** The index of the leader's first entry. */
  readonly firstIndex: number;
}

const ELECTIONS_MAX = 100;

/** Call it while the event is emitted: the server's stored state is then still that from before its first entry. */
export function withElection(
  elections: readonly Election[],
  event: DomainEvent,
  world: World,
): readonly Election[] {
  if (event.name !== "raft.leader_elected") return elections;
  const { node: leader, atUs, seq, data } = event;
  const node = world.nodes[leader];
  const server = node && readServer(node);
  if (server === undefined || server.process !== node?.current) return elections;
  return [
    ...elections.slice(1 - ELECTIONS_MAX),
    { term: data.term, leader, atUs, heardUs: atUs - data.waitedUs, seq, firstIndex: server.lastIndex + 1 },
  ];
}
