/** Detects changes to the consensus servers once per event, for all checkers to share. */

import type { Node, Pid, Process } from "#beam/kernel/index.ts";
import type { WorldView } from "#beam/world/checkers/checker.ts";
import type { Memory } from "#beam/world/checkers/memory/memory.ts";
import { oneForEachWorld } from "#beam/world/checkers/shared-reader.ts";
import type { ChangeDetector } from "#beam/world/checkers/subscriptions.ts";
import { META_KEY } from "../disk-keys.ts";
import type { RaftState } from "../raft-state.ts";
import { CONSENSUS, type ConsensusState } from "../server-state.ts";
import { consensusStateOf } from "../state-of.ts";
import { ALL_CHANGES, CHANGE, changesBetween } from "./change-bits.ts";

/** A change of one consensus server. */
export interface RaftChange {
  readonly node: Node;
  /** Bits of `CHANGE`. */
  readonly changeBits: number;
  /** The state of the protocol; undefined when the server has just started, or is seen for the first time. */
  readonly before: RaftState | undefined;
  readonly after: RaftState;
  /** The whole server state, which contains the protocol state. */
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

/** A reader like those of `shared-reader.ts`. It runs after most events, so it updates its state in place. */
class ConsensusChanges implements ChangeDetector, Memory {
  readonly after = { server: CONSENSUS };
  change: RaftChange | undefined = undefined;
  count = 0;
  private readonly nodes: readonly Node[];
  private seen: readonly SeenServer[];
  /** The highest commit index of any server so far. */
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
    let changeBits =
      (serverBefore === undefined ? ALL_CHANGES : changesBetween(serverBefore, server)) |
      changesOfDisk(last, node);
    if (serverBefore?.raft !== raft)
      changeBits |= this.changesOfStep(last, raft, (changeBits & CHANGE.commit) !== 0);
    if (hasAnyClock(this.nodes)) changeBits |= CHANGE.clocks;
    last.pid = process.pid;
    last.server = server;
    this.captured = undefined;
    if (changeBits === 0) return 0;
    this.count++;
    this.change = { node, changeBits, before: serverBefore?.raft, after: raft, serverBefore, server };
    return changeBits;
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

  private changesOfStep(last: SeenServer, { role, commitIndex }: RaftState, hasCommitted: boolean): number {
    const changeBits = last.hasCommitted ? CHANGE.afterCommit : 0;
    last.hasCommitted = hasCommitted;
    if (!hasCommitted || (role.kind !== "leader" && commitIndex <= this.committed)) return changeBits;
    this.committed = Math.max(this.committed, commitIndex);
    return changeBits | CHANGE.decision;
  }
}

/** The reader shared by the checkers of a world. */
export const joinConsensusChanges = oneForEachWorld((world) => new ConsensusChanges(world));

function changesOfDisk(last: SeenServer, { disk }: Node): number {
  const meta = disk.get(META_KEY);
  if (last.meta === meta && last.pendingWrites === disk.pending) return 0;
  last.meta = meta;
  last.pendingWrites = disk.pending;
  return CHANGE.disk;
}

function copyOf({ pid, server, hasCommitted = false, meta, pendingWrites }: Partial<SeenServer>): SeenServer {
  return { pid, server, hasCommitted, meta, pendingWrites };
}

function hasAnyClock(nodes: readonly Node[]): boolean {
  for (let i = 0; i < nodes.length; i++) if (nodes[i]?.clock !== undefined) return true;
  return false;
}
