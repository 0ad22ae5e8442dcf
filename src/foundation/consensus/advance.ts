/**
 * Executes the effects of one Raft step in the server: write, send, apply, notify.
 *
 * The core relies on this order: writes are durable before any message is sent, and clients and subscribers learn of an entry
 * only once it is committed.
 */

import type { Draft } from "#beam/base/index.ts";
import type { Context, Term } from "#beam/kernel/index.ts";
import { cast } from "#beam/otp/index.ts";
import { reportDone, reportRefused } from "#beam/world/outcomes.ts";
import { record } from "../telemetry/index.ts";
import { readSynced, write } from "./durable.ts";
import type { CommandEntry, LogEntry, Snapshot } from "./entry.ts";
import type { Report } from "./ordering.ts";
import { hasDefect, leaderOf } from "./raft-state.ts";
import { applyEntry, type Outcome, outcomeOf, type Replicated } from "./replicated.ts";
import { answer, isSameCommand } from "./request.ts";
import { CONSENSUS, type ConsensusState, draftOfServer, machineOf, type Subscriber } from "./server-state.ts";
import { NO_SESSIONS } from "./sessions.ts";
import { type RaftInput, refusedStep, step } from "./step.ts";
import type { Effects } from "./turn.ts";
import { passOn, served } from "./waiting-reads.ts";

/** Table of the node with the newest log time that is known there. */
export const TIME_TABLE = "consensus_time";
const TIME_STEP_US = 10_000_000;

/** Feeds one input to the Raft core and executes its effects. It does not forward requests. */
export function advance(ctx: Context, server: ConsensusState, input: RaftInput): ConsensusState {
  const moment = { nowUs: ctx.now(), random: ctx.draw("raft"), synced: readSynced(ctx, server.raft) };
  const taken = step(server.raft, input, moment);
  const { state, effects } = write(ctx, taken.effects.writes) ? taken : refusedStep(server.raft, moment);
  for (const { to, message } of effects.messages) cast(ctx, { name: CONSENSUS, node: to }, ["raft", message]);
  report(ctx, effects);
  const next = draftOfServer(server);
  next.raft = state;
  if (effects.installed !== undefined) install(ctx, next, effects.installed);
  if (effects.committed.length > 0) applyAll(ctx, next, effects.committed);
  tellLeadership(ctx, server, next);
  tellTime(ctx, server.replicated.timeUs, next.replicated.timeUs);
  return served(ctx, passOn(ctx, next, effects.ready));
}

/**
 * Takes a snapshot when enough has been applied since the last one. Call it before handling a message, so that every entry is
 * still in the log at the end of the event that applied it.
 */
export function compacted(ctx: Context, server: ConsensusState): ConsensusState {
  const { raft, replicated } = server;
  const { index } = replicated;
  const since = raft.durable.snapshot?.index ?? 0;
  if (index - since < raft.config.snapshotEntries) return server;
  if (hasDefect(raft.config, "raft_never_compacts")) return server;
  const isForgetful = hasDefect(raft.config, "raft_snapshot_without_sessions");
  const data = isForgetful ? { ...replicated, sessions: NO_SESSIONS } : replicated;
  const input = { kind: "snapshot", index, data } as const;
  const { state, effects } = step(raft, input, { nowUs: ctx.now(), random: 0 });
  if (!write(ctx, effects.writes)) return server;
  record(ctx, "raft.snapshot_taken", { index, term: state.durable.term });
  return { ...server, raft: state };
}

/** Installs a snapshot. Clients waiting for a command that it covers are answered, and subscribers get the whole state. */
function install(ctx: Context, server: Draft<ConsensusState>, snapshot: Snapshot): void {
  const isKept = hasDefect(server.raft.config, "raft_snapshot_not_applied");
  const replicated = isKept ? server.replicated : (snapshot.data as Replicated);
  const { index, machineState } = replicated;
  record(ctx, "raft.snapshot_installed", { index, term: snapshot.term });
  server.replicated = replicated;
  server.requests = server.requests.filter((request) => {
    const outcome = outcomeOf(replicated, request);
    if (outcome !== undefined) answer(ctx, request.client, outcome);
    return outcome === undefined;
  });
  tell(ctx, server.subscribers, ["state", index, machineState]);
}

function report(ctx: Context, { changes, committed }: Effects): void {
  for (const { kind, ...measured } of changes) record(ctx, `raft.${kind}`, measured);
  if (committed.length === 0) return;
  const last = committed[committed.length - 1] as LogEntry;
  record(ctx, "raft.committed", { index: last.index, term: last.term, entries: committed.length });
}

function applyAll(ctx: Context, server: Draft<ConsensusState>, entries: readonly LogEntry[]): void {
  const machine = machineOf(ctx, server.machine);
  const isSeeded = (name: string): boolean => ctx.hasDefect(name);
  for (const entry of entries) {
    const applied = applyEntry(machine, server.replicated, entry, isSeeded);
    if (applied.report !== undefined) tellUser(ctx, applied.report);
    server.replicated = applied.replicated;
    record(ctx, "raft.entry_applied", { index: entry.index, term: entry.term });
    const { outcome } = applied;
    if (entry.kind === "command" && outcome !== undefined) answerAll(ctx, server, entry, outcome);
    for (const notice of applied.notices) notify(ctx, server.subscribers, entry.index, notice);
  }
}

/** Every replica reports, so the outcome does not depend on the process that submitted the request. */
function tellUser(ctx: Context, { inputSeq, refusal }: Report): void {
  if (refusal === undefined) reportDone(ctx, inputSeq);
  else if (!ctx.hasDefect("log_drops_refusals")) reportRefused(ctx, inputSeq, refusal);
}

/** Answers every local client that is waiting for this command. */
function answerAll(ctx: Context, server: Draft<ConsensusState>, entry: CommandEntry, outcome: Outcome): void {
  const asking = server.requests.filter((request) => isSameCommand(request, entry));
  if (asking.length === 0) return;
  for (const { client } of asking) answer(ctx, client, outcome);
  server.requests = server.requests.filter((request) => !asking.includes(request));
}

function notify(ctx: Context, subscribers: readonly Subscriber[], index: number, notice: Term): void {
  for (const { pid, topics } of subscribers) {
    if (topics?.includes(topicOf(notice)) !== false) ctx.send(pid, [CONSENSUS, "notice", index, notice]);
  }
}

function topicOf(notice: Term): Term {
  return Array.isArray(notice) ? notice[0] : (notice as { readonly event?: Term } | null)?.event;
}

function tell(ctx: Context, subscribers: readonly Subscriber[], news: readonly Term[]): void {
  for (const { pid } of subscribers) ctx.send(pid, [CONSENSUS, ...news]);
}

/** Publishes the log time with which clients stamp commands. It may lag a little, which only makes their ids expire earlier. */
function tellTime(ctx: Context, beforeUs: number, timeUs: number): void {
  const isNew = Math.floor(beforeUs / TIME_STEP_US) !== Math.floor(timeUs / TIME_STEP_US);
  if (isNew) ctx.tablePut(TIME_TABLE, "log", timeUs);
}

function tellLeadership(ctx: Context, before: ConsensusState, after: ConsensusState): void {
  const isLeader = after.raft.role.kind === "leader";
  if (isLeader === (before.raft.role.kind === "leader")) return;
  tell(ctx, after.subscribers, leadershipOf(after));
}

function leadershipOf({ raft }: ConsensusState): readonly Term[] {
  return ["leader", raft.role.kind === "leader", raft.durable.term];
}

/** Sends a new subscriber the current state, and whether this server is the leader. */
export function welcome(ctx: Context, server: ConsensusState, subscriber: Subscriber): void {
  const { index, machineState } = server.replicated;
  tell(ctx, [subscriber], ["state", index, machineState]);
  tell(ctx, [subscriber], leadershipOf(server));
}

/** Whether the known leader or the term has changed. */
export function isLeaderNew(before: ConsensusState, after: ConsensusState): boolean {
  return (
    leaderOf(before.raft) !== leaderOf(after.raft) || before.raft.durable.term !== after.raft.durable.term
  );
}
