/** How the consensus servers of a world change from event to event, found once for all checkers that want to know. */

import {
  CONSENSUS,
  type ConsensusState,
  consensusStateOf,
  META_KEY,
  type RaftState,
} from "../../../foundation/consensus/index.ts";
import type { Node, Pid, Process } from "../../../kernel/index.ts";
import type { WorldView } from "../checker.ts";
import { type Seen, sharedReaders } from "../shared-reader.ts";
import { ALL_NEWS, NEWS, newsBetween } from "./news.ts";

/** A consensus server about which there is news. */
export interface RaftChange {
  readonly node: Node;
  /** Bits of `NEWS`. */
  readonly news: number;
  /** The state of the protocol; undefined when the server has just started, or is seen for the first time. */
  readonly before: RaftState | undefined;
  readonly after: RaftState;
  /** The whole server around it. */
  readonly serverBefore: ConsensusState | undefined;
  readonly server: ConsensusState;
}

interface SeenServer {
  readonly pid: Pid;
  readonly server: ConsensusState;
  /** Whether its last step has committed something. */
  readonly hasCommitted: boolean;
  readonly meta: unknown;
  readonly pendingWrites: unknown;
}

function lookAgain(
  node: Node,
  seen: SeenServer | undefined,
  { nodes }: WorldView,
): Seen<SeenServer, RaftChange> | undefined {
  const process = node.ran as Process;
  const { pid } = process;
  const server = process.alive ? consensusStateOf(process) : undefined;
  const last = seen !== undefined && seen.pid === pid ? seen : undefined;
  const serverBefore = last?.server;
  if (server === undefined || server === serverBefore) return undefined;
  const meta = node.disk.get(META_KEY);
  const pendingWrites = node.disk.pending;
  const isStep = serverBefore?.raft !== server.raft;
  let news = ALL_NEWS;
  if (last !== undefined) {
    news = newsBetween(last.server, server);
    if (isStep && last.hasCommitted) news |= NEWS.afterCommit;
    if (last.meta !== meta || last.pendingWrites !== pendingWrites) news |= NEWS.disk;
    if (nodes.some(hasClock)) news |= NEWS.clocks;
  }
  const hasCommitted = isStep ? (news & NEWS.commit) !== 0 : last?.hasCommitted === true;
  const change =
    news === 0
      ? undefined
      : { node, news, before: serverBefore?.raft, after: server.raft, serverBefore, server };
  return { seen: { pid, server, hasCommitted, meta, pendingWrites }, change, news };
}

function hasClock({ clock }: Node): boolean {
  return clock !== undefined;
}

/** The reader shared by the checkers of a world. */
export const joinConsensusChanges = sharedReaders(lookAgain, { server: CONSENSUS });
