/**
 * The follower role: accepts entries from the term's leader (Raft paper, figure 2, "AppendEntries RPC"), or its snapshot
 * when the leader has compacted the entries needed (figure 13, "InstallSnapshot RPC").
 *
 * A follower appends only after a matching entry (§5.3), drops its own entries only where they conflict, and on rejection
 * hints at the last index at which the logs may match.
 */

import { mistake } from "#beam/base/index.ts";
import type { LogEntry } from "./entry.ts";
import { agreementBound, lastIndexOf, type RaftLog, startLog, termAt } from "./log.ts";
import type { AppendRequest, SnapshotRequest } from "./message.ts";
import { hasDefect, type RaftState } from "./raft-state.ts";
import { becomeFollower, restartElectionTimer, send, type Turn, writeEntries } from "./turn.ts";

/** The leader of this server's term has been heard. */
function follow(turn: Turn, leader: number): void {
  const { next, moment } = turn;
  if (next.role.kind !== "follower" || next.role.leader !== leader) {
    becomeFollower(turn, next.durable.term, leader, "newer_leader");
  }
  next.leaderSeenUs = moment.nowUs;
  next.boundUntilUs = moment.nowUs + next.config.electionTimeoutMinUs;
  restartElectionTimer(turn);
}

/** An append or heartbeat of this server's term. */
export function takeAppend(turn: Turn, request: AppendRequest): void {
  const { next } = turn;
  follow(turn, request.from);
  const { log } = next.durable;
  const { prevIndex, prevTerm, entries, commitIndex } = request;
  if (!agrees(next, prevIndex, prevTerm)) {
    const hintIndex = agreementBound(log, prevIndex - 1, prevTerm);
    appendReply(turn, request, {
      accepted: false,
      index: prevIndex,
      hintIndex,
      hintTerm: termAt(log, hintIndex) ?? 0,
    });
    return;
  }
  writeNew(turn, entries);
  const index = prevIndex + entries.length;
  next.commitIndex = committedWith(next, commitIndex, index);
  appendReply(turn, request, { accepted: true, index });
}

/** Only entries that this request has matched may be marked committed. Later ones may come from another leader. */
function committedWith({ durable, commitIndex, config }: RaftState, told: number, index: number): number {
  if (hasDefect(config, "raft_trusts_commit_index"))
    return Math.max(commitIndex, Math.min(told, lastIndexOf(durable.log)));
  const shown = Math.min(told, index);
  return hasDefect(config, "raft_commit_goes_back") ? shown : Math.max(commitIndex, shown);
}

/** An entry before the log's base is committed and compacted: every leader has it. */
function agrees({ durable, config }: RaftState, prevIndex: number, prevTerm: number): boolean {
  const { log } = durable;
  if (prevIndex < log.baseIndex) return true;
  if (hasDefect(config, "raft_no_consistency_check")) return prevIndex <= lastIndexOf(log);
  return termAt(log, prevIndex) === prevTerm;
}

/** §5.3: existing entries stay; from the first conflict on, the leader's entries replace the follower's. */
function writeNew(turn: Turn, entries: readonly LogEntry[]): void {
  const { durable, commitIndex, config } = turn.next;
  const first = entries.findIndex((entry) => !has(durable.log, entry));
  if (first < 0) return;
  const fresh = entries.slice(first);
  const index = (fresh[0] as LogEntry).index;
  if (index <= commitIndex && config.defects.length === 0)
    mistake(`server ${config.id} would rewrite committed entry ${index}`);
  writeEntries(turn, fresh);
}

function has(log: RaftLog, entry: LogEntry): boolean {
  return entry.index <= log.baseIndex || termAt(log, entry.index) === entry.term;
}

/** §7: the snapshot replaces the log, unless the log has its last entry. Then only the commit index advances. */
export function installSnapshot(turn: Turn, request: SnapshotRequest): void {
  const { next } = turn;
  const { snapshot } = request;
  const { index, term, configuration, configurationIndex } = snapshot;
  follow(turn, request.from);
  if (termAt(next.durable.log, index) === term) next.commitIndex = Math.max(next.commitIndex, index);
  else if (index > next.commitIndex) {
    next.durable = { ...next.durable, snapshot, log: startLog(index, term) };
    Object.assign(next, { configuration, configurationIndex, commitIndex: index, appliedIndex: index });
    turn.installed = snapshot;
  }
  appendReply(turn, request, { accepted: true, index: next.commitIndex });
}

/** The reply to a request that was accepted up to `index`, or refused at `index`. */
export function appendReply(
  turn: Turn,
  request: AppendRequest | SnapshotRequest,
  answer: {
    readonly accepted: boolean;
    readonly index: number;
    readonly hintIndex?: number;
    readonly hintTerm?: number;
  },
): void {
  const { config, durable } = turn.next;
  const { accepted, index, hintIndex = 0, hintTerm = 0 } = answer;
  send(turn, request.from, {
    kind: "append_reply",
    from: config.id,
    term: durable.term,
    accepted,
    index,
    hintIndex,
    hintTerm,
    echoUs: request.sentUs,
    clockUs: turn.moment.nowUs,
  });
}
