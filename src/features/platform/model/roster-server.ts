/**
 * The agent manager of a node. It submits users' lifecycle requests to the Raft log, keeps the roster in a table for the
 * local agents, and on the leader's node writes what happens to the variables into the event store.
 *
 * Invariant: a request keeps its sequence number when it is resubmitted, so it takes effect once.
 */

import { ok } from "../../../engine/base/index.ts";
import {
  type Blocking,
  type Context,
  isTagged,
  type Module,
  type Ref,
  receiveWithin,
  type Term,
} from "../../../engine/kernel/index.ts";
import {
  CALL_TIMEOUT_US,
  defineServer,
  type NoreplyResult,
  noreply,
  started,
} from "../../../engine/otp/index.ts";
import {
  type ConfigClient,
  createConfigClient,
  handleConfigMessage,
} from "../../../platform/foundation/config/index.ts";
import {
  CONSENSUS,
  SESSION_WINDOW,
  submitAsync,
  subscribe,
} from "../../../platform/foundation/consensus/index.ts";
import {
  createEventBuffer,
  type EventBuffer,
  syncEvents,
} from "../../../platform/foundation/event-store/index.ts";
import { record } from "../../../platform/foundation/telemetry/index.ts";
import { publishTo } from "../../../platform/mabeam/comms/index.ts";
import { localView } from "../../../platform/mabeam/coordination/index.ts";
import { type Notice, variablesOf } from "../../../platform/mabeam/variables/index.ts";
import { hotCall, type Operation, waitUnlessCured } from "../calls/hot-call.ts";
import { EVENT_BUFFER_CAPACITY, type Publication, publish } from "./publish.ts";
import { AGENT_MANAGER, LIFECYCLE, type LifecycleRequest } from "./requests.ts";
import type { Member, TeamState } from "./roster.ts";
import { ROSTER } from "./team-machine.ts";
import { NEEDS_SNAPSHOT, PUBLISHED_NOTICES, publicationsOf, snapshotOf } from "./variable-events.ts";

/** The topic that tells a local agent to look at its row of the table. */
export function rosterTopic(agent: string): string {
  return `roster/${agent}`;
}

const TICK_US = 1_000_000;
const GIVE_UP_US = 10_000_000;
const TIMINGS_KEPT = 200;

type Pending = { readonly sequence: number; readonly request: LifecycleRequest; readonly sinceUs: number };

/** When this node saw a proposal being opened and decided. */
export type Timing = {
  readonly proposal: string;
  readonly openedUs: number;
  readonly decidedUs: number | null;
};

export type ManagerState = {
  readonly consensus: Ref | null;
  readonly isLeader: boolean;
  /** Log index of the newest roster seen: a restarted consensus server may replay older ones. */
  readonly rosterIndex: number;
  /** False from a change of leadership, when events may have been missed, until a snapshot is written. */
  readonly hasSnapshot: boolean;
  readonly sequence: number;
  /** Oldest first. Only as many are submitted at once as a Raft session remembers. */
  readonly pending: readonly Pending[];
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
  run: desiredStatus,
};

function init(ctx: Context) {
  ctx.tableNew(AGENT_MANAGER);
  const state: ManagerState = {
    consensus: null,
    isLeader: false,
    rosterIndex: 0,
    hasSnapshot: false,
    sequence: 0,
    pending: [],
    timings: [],
    client: createConfigClient(),
    events: createEventBuffer(EVENT_BUFFER_CAPACITY),
  };
  return started(tick(ctx, state));
}

function handle(ctx: Context, message: Term, state: ManagerState): ManagerState {
  if (isTagged(message, CONSENSUS)) return onConsensus(ctx, state, message);
  const client = handleConfigMessage(ctx, state.client, message);
  if (client !== undefined) return { ...state, client };
  if (isTagged(message, "timeout")) return tick(ctx, state);
  if (isTagged(message, "DOWN") && message[1] === state.consensus)
    return { ...state, consensus: null, isLeader: false };
  if (!isTagged(message, LIFECYCLE)) return state;
  const sequence = state.sequence + 1;
  const one: Pending = { sequence, request: message[1] as LifecycleRequest, sinceUs: ctx.now() };
  const pending = [...state.pending, one];
  submit(ctx, pending, one);
  return { ...state, sequence, pending };
}

function tick(ctx: Context, state: ManagerState): ManagerState {
  ctx.startTimer(TICK_US, ctx.self, "tick");
  let next: ManagerState = { ...state, events: syncEvents(ctx, state.events) };
  if (next.consensus === null) {
    subscribe(ctx, [ROSTER, ...PUBLISHED_NOTICES]);
    next = { ...next, consensus: ctx.monitor(CONSENSUS) };
  }
  for (const one of state.pending) {
    if (ctx.now() - one.sinceUs < GIVE_UP_US) submit(ctx, next.pending, one);
    else next = conclude(ctx, next, one, ["refused", "no answer from the Raft log; the outcome is unknown"]);
  }
  return next;
}

function* renewSnapshot(ctx: Context, state: ManagerState): Blocking<ManagerState> {
  const isDue = state.hasSnapshot ? yield* hotCall(ctx, NEEDS_SNAPSHOT, null) : ok(true);
  const view = localView(ctx);
  if (variablesOf(view).length === 0 || !isDue.ok || !isDue.value) return state;
  return published(ctx, { ...state, hasSnapshot: true }, [snapshotOf(view)]);
}

function* awaitCommit(ctx: Context, state: ManagerState): Blocking<ManagerState> {
  const isAnswer = (message: Term): boolean =>
    isTagged(message, CONSENSUS) && message[1] === "answer" && message[2] === state.sequence;
  const answer = yield* waitUnlessCured(ctx, "async_lifecycle", () =>
    receiveWithin(CALL_TIMEOUT_US, isAnswer),
  );
  return Array.isArray(answer) ? onConsensus(ctx, state, answer) : state;
}

/** What may have to wait follows in `handleContinue`. */
function handleInfo(ctx: Context, message: Term, before: ManagerState): NoreplyResult<ManagerState> {
  const state = handle(ctx, message, before);
  if (state.sequence > before.sequence) return noreply(state, { continue: "commit" });
  const isLeadersTick = state.isLeader && isTagged(message, "timeout") && message[2] === "tick";
  return isLeadersTick ? noreply(state, { continue: "snapshot" }) : noreply(state);
}

function submit(ctx: Context, pending: readonly Pending[], { sequence, request }: Pending): void {
  if (sequence >= (pending[0]?.sequence ?? sequence) + SESSION_WINDOW) return;
  const session = `${AGENT_MANAGER}${ctx.self.toString()}`;
  submitAsync(ctx, { session, sequence, command: [ROSTER, request], tag: sequence, timeoutUs: TICK_US });
}

function onConsensus(
  ctx: Context,
  state: ManagerState,
  [, kind, first, second]: readonly Term[],
): ManagerState {
  switch (kind) {
    case "state":
      return withRoster(ctx, state, first as number, (second as TeamState).roster);
    case "leader":
      return { ...state, isLeader: first === true, hasSnapshot: false };
    case "notice":
      if (isTagged(second, ROSTER)) return withRoster(ctx, state, first as number, second[1] as Member[]);
      return onVariables(ctx, state, second as Notice);
    case "answer": {
      const one = state.pending.find(({ sequence }) => sequence === first);
      if (one === undefined || !isTagged(second, "ok")) return state;
      return conclude(ctx, state, one, second[1] as readonly Term[]);
    }
    default:
      return state;
  }
}

function withRoster(
  ctx: Context,
  state: ManagerState,
  index: number,
  roster: readonly Member[],
): ManagerState {
  if (index < state.rosterIndex) return state;
  for (const { agent, desired } of roster) {
    if (desiredStatus(ctx, agent) === desired) continue;
    ctx.tablePut(AGENT_MANAGER, agent, desired);
    publishTo(ctx, rosterTopic(agent));
  }
  return { ...state, rosterIndex: index };
}

function onVariables(ctx: Context, state: ManagerState, notice: Notice): ManagerState {
  const timings = timed(state.timings, notice, ctx.now());
  const next = timings === state.timings ? state : { ...state, timings };
  return state.isLeader ? published(ctx, next, publicationsOf(notice)) : next;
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
function conclude(
  ctx: Context,
  state: ManagerState,
  one: Pending,
  [outcome, said, home]: readonly Term[],
): ManagerState {
  const { request } = one;
  const type = outcome === "ok" ? "roster.changed" : "roster.request_refused";
  const data =
    outcome === "ok" ? { verb: request.verb, agent: said, home } : { verb: request.verb, reason: said };
  record(ctx, type, data);
  const pending = state.pending.filter((other) => other !== one);
  return published(ctx, { ...state, pending }, [{ type, source: AGENT_MANAGER, data }]);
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
