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
import type { Lookout } from "../gates.ts";
import type { Memory } from "../memory/memory.ts";
import { oneForEachWorld } from "../shared-reader.ts";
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
  pid: Pid | undefined;
  server: ConsensusState | undefined;
  /** Whether its last step has committed something. */
  hasCommitted: boolean;
  meta: unknown;
  pendingWrites: unknown;
}

type CapturedChanges = readonly [seen: readonly SeenServer[], count: number, committed: number];

/** A reader like those of `shared-reader.ts`. It looks after most events of a cluster, so it keeps what it has seen in place. */
class ConsensusChanges implements Lookout, Memory {
  readonly after = { server: CONSENSUS };
  change: RaftChange | undefined = undefined;
  count = 0;
  private readonly nodes: readonly Node[];
  private seen: readonly SeenServer[];
  /** The highest index that anybody has declared committed. */
  private committed = 0;
  private captured: CapturedChanges | undefined = undefined;

  constructor({ nodes }: WorldView) {
    this.nodes = nodes;
    this.seen = nodes.map(() => copyOf({}));
  }

  lookAt(node: Node): number {
    const process = node.ran as Process;
    const server = process.alive ? consensusStateOf(process) : undefined;
    const last = this.seen[node.index] as SeenServer;
    const serverBefore = last.pid === process.pid ? last.server : undefined;
    if (server === undefined || server === serverBefore) return 0;
    const { raft } = server;
    let news =
      (serverBefore === undefined ? ALL_NEWS : newsBetween(serverBefore, server)) | newsOfDisk(last, node);
    if (serverBefore?.raft !== raft) news |= this.newsOfStep(last, raft, (news & NEWS.commit) !== 0);
    if (hasAnyClock(this.nodes)) news |= NEWS.clocks;
    last.pid = process.pid;
    last.server = server;
    this.captured = undefined;
    if (news === 0) return 0;
    this.count++;
    this.change = { node, news, before: serverBefore?.raft, after: raft, serverBefore, server };
    return news;
  }

  capture(): CapturedChanges {
    this.captured ??= [this.seen.map(copyOf), this.count, this.committed];
    return this.captured;
  }

  restore(captured: CapturedChanges): void {
    this.captured = captured;
    [, this.count, this.committed] = captured;
    this.seen = captured[0].map(copyOf);
  }

  private newsOfStep(last: SeenServer, { role, commitIndex }: RaftState, hasCommitted: boolean): number {
    const news = last.hasCommitted ? NEWS.afterCommit : 0;
    last.hasCommitted = hasCommitted;
    if (!hasCommitted || (role.kind !== "leader" && commitIndex <= this.committed)) return news;
    this.committed = Math.max(this.committed, commitIndex);
    return news | NEWS.decision;
  }
}

/** The reader shared by the checkers of a world. */
export const joinConsensusChanges = oneForEachWorld((world) => new ConsensusChanges(world));

function newsOfDisk(last: SeenServer, { disk }: Node): number {
  const meta = disk.get(META_KEY);
  if (last.meta === meta && last.pendingWrites === disk.pending) return 0;
  last.meta = meta;
  last.pendingWrites = disk.pending;
  return NEWS.disk;
}

function copyOf({ pid, server, hasCommitted = false, meta, pendingWrites }: Partial<SeenServer>): SeenServer {
  return { pid, server, hasCommitted, meta, pendingWrites };
}

function hasAnyClock(nodes: readonly Node[]): boolean {
  for (let i = 0; i < nodes.length; i++) if (nodes[i]?.clock !== undefined) return true;
  return false;
}
