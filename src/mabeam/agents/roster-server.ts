/**
 * The agent manager of a node. It submits users' lifecycle requests to the Raft log, keeps the roster in a table for the
 * local agents, and on the leader's node writes what happens to the variables into the event store.
 */

import { ok } from "#beam/base/index.ts";
import {
  type Blocking,
  type Context,
  isTagged,
  type Module,
  receiveWithin,
  type Term,
} from "#beam/kernel/index.ts";
import { CALL_TIMEOUT_US, defineServer, type NoreplyResult, noreply, started } from "#beam/otp/index.ts";
import { traceBegin, traceEnd } from "#foundation/call-trace/index.ts";
import { type ConfigClient, createConfigClient, handleConfigMessage } from "#foundation/config/index.ts";
import {
  type Answered,
  CONSENSUS,
  handleLogMessage,
  type LogClient,
  type LogStep,
  openLog,
  submitInOrder,
  tickLog,
} from "#foundation/consensus/index.ts";
import { reportError } from "#foundation/errors/index.ts";
import { createEventBuffer, type EventBuffer, syncEvents } from "#foundation/event-store/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import { publishTo } from "../comms/index.ts";
import { localView } from "../coordination/index.ts";
import { CALL_BUGS } from "../platform/calls/bugs.ts";
import { hotCall, type Operation, waitUnlessCured } from "../platform/calls/hot-call.ts";
import { missingSnapshots } from "../platform/model/durable-history.ts";
import { EVENT_BUFFER_CAPACITY, type Publication, publish } from "../platform/model/publish.ts";
import {
  NEEDS_SNAPSHOT,
  PUBLISHED_NOTICES,
  publicationsOf,
  snapshotOf,
} from "../platform/model/variable-events.ts";
import { type Notice, variablesOf } from "../variables/index.ts";
import { AGENT_MANAGER, LIFECYCLE, type LifecycleRequest, ROSTER } from "./requests.ts";
import type { Member, TeamState } from "./roster.ts";
import { VOTE_TIMINGS } from "./vote-record.ts";

/** The topic that tells a local agent to look at its row of the table. */
export function rosterTopic(agent: string): string {
  return `roster/${agent}`;
}

const TICK_US = 1_000_000;
const TIMINGS_KEPT = 200;

/** When this node saw a proposal being opened and decided. */
export type Timing = {
  readonly proposal: string;
  readonly openedUs: number;
  readonly decidedUs: number | null;
};

export type ManagerState = {
  readonly log: LogClient;
  /** False from a change of leadership, when events may have been missed, until a snapshot is written. */
  readonly hasSnapshot: boolean;
  readonly timings: readonly Timing[];
  /** Carries users' changes of settings, and queues them while the config server is down. */
  readonly client: ConfigClient;
  readonly events: EventBuffer;
};

/** What the user wants of an agent; undefined while this node does not know. */
export function desiredStatus(ctx: Context, agent: string): Member["desired"] | undefined {
  if (!ctx.tableExists(AGENT_MANAGER)) return undefined;
  return ctx.tableGet(AGENT_MANAGER, agent) as Member["desired"] | undefined;
}

export const READ_STATUS: Operation<string, Member["desired"] | undefined> = {
  id: "roster_read_table",
  run: (ctx, agent) => (ctx.hasDefect(CALL_BUGS.statusIsEmpty) ? undefined : desiredStatus(ctx, agent)),
};

function init(ctx: Context) {
  ctx.tableNew(AGENT_MANAGER);
  const state: ManagerState = {
    log: openLog(ctx, AGENT_MANAGER, { topics: [ROSTER, ...PUBLISHED_NOTICES] }),
    hasSnapshot: false,
    timings: [],
    client: createConfigClient(),
    events: createEventBuffer(EVENT_BUFFER_CAPACITY),
  };
  return started(tick(ctx, state));
}

function handle(ctx: Context, message: Term, state: ManagerState): ManagerState {
  // The log takes every user's request that the config client leaves.
  const client = handleConfigMessage(ctx, state.client, message);
  if (client !== undefined) return { ...state, client };
  const step = handleLogMessage(ctx, state.log, message);
  if (step !== undefined) return onLog(ctx, state, step);
  if (isTagged(message, "timeout")) return tick(ctx, state);
  if (!isTagged(message, LIFECYCLE)) return state;
  return onLog(ctx, state, submitInOrder(ctx, state.log, [ROSTER, message[1]]));
}

function tick(ctx: Context, state: ManagerState): ManagerState {
  ctx.startTimer(TICK_US, ctx.self, "tick");
  const synced = { ...state, events: syncEvents(ctx, state.events) };
  const repaired = published(ctx, synced, missingSnapshots(ctx, state.log.isLeader));
  return onLog(ctx, repaired, tickLog(ctx, state.log));
}

function* renewSnapshot(ctx: Context, state: ManagerState): Blocking<ManagerState> {
  const isDue = state.hasSnapshot ? yield* hotCall(ctx, NEEDS_SNAPSHOT, null) : ok(true);
  const view = localView(ctx);
  if (variablesOf(view).length === 0 || !isDue.ok || !isDue.value) return state;
  return published(ctx, { ...state, hasSnapshot: true }, [snapshotOf(view)]);
}

function* awaitCommit(ctx: Context, state: ManagerState): Blocking<ManagerState> {
  const isAnswer = (message: Term): boolean =>
    isTagged(message, CONSENSUS) && message[1] === "answer" && message[2] === state.log.sequence;
  const answer = yield* waitUnlessCured(ctx, "async_lifecycle", () =>
    receiveWithin(CALL_TIMEOUT_US, isAnswer),
  );
  return Array.isArray(answer) ? handle(ctx, answer, state) : state;
}

/** What may have to wait follows in `handleContinue`. */
function handleInfo(ctx: Context, message: Term, before: ManagerState): NoreplyResult<ManagerState> {
  const state = handle(ctx, message, before);
  for (const { sequence, command } of state.log.pending)
    if (sequence > before.log.sequence) traceBegin(ctx, "async_lifecycle", JSON.stringify(command));
  if (state.log.sequence > before.log.sequence) return noreply(state, { continue: "commit" });
  const isLeadersTick = state.log.isLeader && isTagged(message, "timeout") && message[2] === "tick";
  return isLeadersTick ? noreply(state, { continue: "snapshot" }) : noreply(state);
}

function onLog(ctx: Context, before: ManagerState, { log, news, answers }: LogStep): ManagerState {
  const state = answers.reduce((next, one) => conclude(ctx, next, one), { ...before, log });
  if (news === undefined) return state;
  const { kind, body } = news;
  if (kind === "leader") return { ...state, hasSnapshot: false };
  if (kind === "state") keepRoster(ctx, (body as TeamState).roster);
  else if (isTagged(body, ROSTER)) keepRoster(ctx, body[1] as Member[]);
  else return onVariables(ctx, state, body as Notice);
  return state;
}

function keepRoster(ctx: Context, roster: readonly Member[]): void {
  for (const { agent, desired } of roster) {
    const known = desiredStatus(ctx, agent);
    if (known === desired || (known !== undefined && ctx.hasDefect(CALL_BUGS.rosterIsStale))) continue;
    ctx.tablePut(AGENT_MANAGER, agent, desired);
    publishTo(ctx, rosterTopic(agent));
  }
}

function onVariables(ctx: Context, state: ManagerState, notice: Notice): ManagerState {
  const timings = timed(state.timings, notice, ctx.now());
  const timing =
    timings === state.timings ? undefined : timings.find((one) => one.proposal === notice.proposal?.id);
  if (timing && notice.proposal) ctx.observe(VOTE_TIMINGS, notice.proposal.number, timing);
  traceDecision(ctx, notice);
  const next = timings === state.timings ? state : { ...state, timings };
  return state.log.isLeader ? published(ctx, next, publicationsOf(notice)) : next;
}

/** A protocol session has its result when the log has decided the proposal. */
function traceDecision(ctx: Context, { event, proposal }: Notice): void {
  if (proposal?.protocol === undefined) return;
  if (event === "opened") traceBegin(ctx, "async_protocols", proposal.id);
  else if ((event === "decided" || event === "closed") && proposal.state !== "expired")
    traceEnd(ctx, "async_protocols", proposal.id);
}

function timed(timings: readonly Timing[], { event, proposal }: Notice, nowUs: number): readonly Timing[] {
  if (proposal === undefined) return timings;
  if (event === "opened")
    return [...timings, { proposal: proposal.id, openedUs: nowUs, decidedUs: null }].slice(-TIMINGS_KEPT);
  if (event !== "decided" && event !== "closed") return timings;
  return timings.map((one) =>
    one.proposal === proposal.id ? { ...one, decidedUs: one.decidedUs ?? nowUs } : one,
  );
}

/** Reports what became of a request. */
function conclude(ctx: Context, state: ManagerState, { command, answer }: Answered): ManagerState {
  const [, request] = command as readonly [string, LifecycleRequest];
  const [outcome, said, home] = answer as readonly Term[];
  const type = outcome === "ok" ? "roster.changed" : "roster.request_refused";
  const data =
    outcome === "ok" ? { verb: request.verb, agent: said, home } : { verb: request.verb, reason: said };
  if (outcome !== "ok") reportError(ctx, "invalid_input", `The roster refuses a request: ${said}`, request);
  record(ctx, type, data);
  traceEnd(ctx, "async_lifecycle", JSON.stringify(command));
  return published(ctx, state, [{ type, source: AGENT_MANAGER, data }]);
}

function published(ctx: Context, state: ManagerState, publications: readonly Publication[]): ManagerState {
  const events = publications.reduce((buffer, one) => publish(ctx, buffer, one), state.events);
  return events === state.events ? state : { ...state, events };
}

export const agentManagerModule: Module = defineServer<ManagerState>(AGENT_MANAGER, {
  init,
  handleInfo,
  *handleContinue(ctx: Context, step: Term, state: ManagerState) {
    return noreply(yield* (step === "commit" ? awaitCommit : renewSnapshot)(ctx, state));
  },
});
