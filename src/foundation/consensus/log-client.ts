/**
 * The client of the Raft log for a server that must not wait. It follows the log, and submits users' requests and the
 * server's own commands. The server keeps a `LogClient` in its state, offers every message to `handleLogMessage`, and calls
 * `tickLog` periodically.
 *
 * Invariants
 * - An ordered command is resubmitted until the log has answered it.
 * - The server never sees the log go back, although a restarted consensus server replays it.
 */

import { type Blocking, type Context, isTagged, type Pid, type Ref, type Term } from "#beam/kernel/index.ts";
import { userRequestIn } from "#beam/world/requests.ts";
import { readLocal } from "./blocking-client.ts";
import { type LocalRead, type SubmitResult, submitAsync, subscribe } from "./client.ts";
import type { Order } from "./entry.ts";
import { DUPLICATE } from "./ordering.ts";
import {
  type CommandId,
  DEFERRAL_US,
  hold,
  isSameRequest,
  NO_REQUESTS,
  type Prepare,
  type RequestQueue,
  release,
  settle,
} from "./request-queue.ts";
import { CONSENSUS } from "./server-state.ts";
import { SESSION_WINDOW } from "./sessions.ts";
import { DEFERRED } from "./state-machine.ts";

const WAKE = "log_client_wake";
const RENEW = "log_client_renew";
const TIMEOUT_US = 1_000_000;
/** Bounds the server's own ordered commands while there is no quorum. */
const HELD_MAX = 64;

export type LogOptions = {
  /** The notices to subscribe to. A server that has none may use `pollLog`. */
  readonly topics?: readonly string[];
  /**
   * The client ticks by itself at this interval, after a first `tickLog`. It then subscribes each time, which also brings
   * the whole state, instead of monitoring the consensus server.
   */
  readonly renewUs?: number;
  /** How long the consensus server works on one submission. Default: 1 s. */
  readonly timeoutUs?: number;
  /** How long after a submission a tick repeats it. Default: every tick does. */
  readonly retryUs?: number;
  /** A tick repeats a submission sooner if the consensus server that got it is gone. */
  readonly retriesAfterRestart?: boolean;
  /** For requests whose command depends on the effect of the one before. */
  readonly isOneAtATime?: boolean;
};

/** Ordered, or with a key. It is not sent while it is outside the session's window. */
type Pending = {
  readonly sequence: number;
  readonly command: Term;
  readonly order: Order | null;
  readonly key: string | null;
  readonly sinceUs: number;
  readonly sentUs: number | null;
  /** The consensus server at that time, with `retriesAfterRestart`. */
  readonly sentTo?: Pid | null;
};

export type LogClient = {
  readonly options: LogOptions;
  readonly session: string;
  readonly sequence: number;
  readonly monitor: Ref | null;
  /** Whether this node's consensus server leads. */
  readonly isLeader: boolean;
  /** Of the newest state or notice that the server has seen. */
  readonly index: number;
  readonly requests: RequestQueue;
  readonly pending: readonly Pending[];
};

export type Answered = {
  /** The user's message; null for the server's own command. */
  readonly request: Term;
  readonly inputSeq: number;
  /** Null for a request that was refused for want of one. */
  readonly command: Term;
  readonly sequence: number;
  /** The state machine's, or `["refused", sentence]`. */
  readonly answer: Term;
};

export type LogStep = {
  readonly log: LogClient;
  /** `state` brings the whole replicated state, `notice` one notice, and `leader` a change of `isLeader`. */
  readonly news?: { readonly kind: "state" | "notice" | "leader"; readonly body: Term };
  /** A request that several nodes have submitted is answered on only one of them. */
  readonly answers: readonly Answered[];
};

/** The user's message is the command. */
const AS_GIVEN: Prepare = ({ message }) => ({ command: message });

/** Each process has a Raft session of its own. It subscribes at its first tick. */
export function openLog(ctx: Context, name: string, options: LogOptions = {}): LogClient {
  const idle = { sequence: 0, monitor: null, isLeader: false, index: 0, pending: [] };
  return { options, session: `${name}${ctx.self.toString()}`, ...idle, requests: NO_REQUESTS };
}

/** Renews the subscription, and resubmits what has no answer yet. */
export function tickLog(ctx: Context, before: LogClient, prepare = AS_GIVEN): LogStep {
  const log = subscribed(ctx, before);
  if (log.pending.length === 0) return flush(ctx, { log, answers: [] }, prepare);
  const { timeoutUs = TIMEOUT_US, retryUs = 0 } = log.options;
  const kept = log.pending.filter(({ order, sinceUs }) => order !== null || ctx.now() - sinceUs < timeoutUs);
  const isLost = ({ sentTo }: Pending): boolean =>
    sentTo !== undefined && sentTo !== (ctx.whereis(CONSENSUS) ?? null);
  const isLate = (one: Pending): boolean =>
    one.order !== null && one.sentUs !== null && (ctx.now() - one.sentUs >= retryUs || isLost(one));
  const pending = kept.map((one) => (isLate(one) ? { ...one, sentUs: null } : one));
  return flush(ctx, { log: sendDue(ctx, { ...log, pending }), answers: [] }, prepare);
}

/** Undefined for a message that is not for the client. Users' requests are, and `prepare` makes their commands. */
export function handleLogMessage(
  ctx: Context,
  log: LogClient,
  message: Term,
  prepare = AS_GIVEN,
): LogStep | undefined {
  if (message === RENEW) return tickLog(ctx, log, prepare);
  if (message === WAKE) return flush(ctx, { log, answers: [] }, prepare);
  const request = userRequestIn(message);
  if (request !== undefined)
    return flush(ctx, { log: { ...log, requests: hold(ctx, log.requests, request) }, answers: [] }, prepare);
  if (isTagged(message, "DOWN") && message[1] === log.monitor) return led({ ...log, monitor: null }, false);
  if (!isTagged(message, CONSENSUS)) return undefined;
  const [, kind, first, second] = message;
  if (kind === "leader") return led(log, first === true);
  if (kind === "answer") return answered(ctx, log, message, prepare);
  if ((kind !== "state" && kind !== "notice") || Number(first) < log.index) return { log, answers: [] };
  return { log: { ...log, index: Number(first) }, news: { kind, body: second }, answers: [] };
}

/** The local replica's state, for a server that needs all of it. Undefined while that is down or replays its log. */
export function* pollLog(
  ctx: Context,
  log: LogClient,
): Blocking<{ readonly log: LogClient; readonly read: LocalRead } | undefined> {
  const read = yield* readLocal(ctx);
  if (read === undefined || read.index < log.index) return undefined;
  return { log: { ...log, index: read.index, isLeader: read.role === "leader" }, read };
}

/** The server's own command, to take effect once and after its earlier ones. It is dropped if too many are waiting. */
export function submitInOrder(ctx: Context, log: LogClient, command: Term, prepare = AS_GIVEN): LogStep {
  const { requests, session: stream } = log;
  if (requests.held.length >= HELD_MAX) return { log, answers: [] };
  const last = requests.held.findLast(({ ticket }) => ticket.stream === stream)?.ticket.serial;
  const after = last ?? requests.concluded[stream] ?? 0;
  const ticket = { inputSeq: 0, stream, serial: after + 1, after, givenUs: null };
  const holding = { ...log, requests: hold(ctx, requests, { ticket, message: command }) };
  return flush(ctx, { log: holding, answers: [] }, prepare);
}

/**
 * For a command that the server derives from the replicated state, and derives again if it was lost. With a key it is
 * not submitted while another with that key is under way, and its answer is passed on.
 */
export function submitOnce(ctx: Context, before: LogClient, command: Term, key?: string): LogClient {
  if (key !== undefined)
    return isQueued(before, key) ? before : enqueue(ctx, before, { command, key, order: null });
  const [log, id] = reserveId(before);
  submitAsync(ctx, { ...id, command, tag: id.sequence, timeoutUs: log.options.timeoutUs ?? TIMEOUT_US });
  return log;
}

export function isQueued({ pending }: LogClient, key: string): boolean {
  return pending.some((one) => one.key === key);
}

/** The next id of the session, for a command that another process will submit. */
export function reserveId(log: LogClient): readonly [LogClient, CommandId] {
  const sequence = log.sequence + 1;
  return [
    { ...log, sequence },
    { session: log.session, sequence },
  ];
}

/** A restarted consensus server has no subscribers. */
function subscribed(ctx: Context, log: LogClient): LogClient {
  const { topics, renewUs } = log.options;
  if (renewUs !== undefined) ctx.sendAfter(renewUs, ctx.self, RENEW);
  if (topics === undefined || log.monitor !== null || ctx.whereis(CONSENSUS) === undefined) return log;
  subscribe(ctx, topics);
  return renewUs !== undefined ? log : { ...log, monitor: ctx.monitor(CONSENSUS) };
}

function led(log: LogClient, isLeader: boolean): LogStep {
  return { log: { ...log, isLeader }, news: { kind: "leader", body: isLeader }, answers: [] };
}

function enqueue(
  ctx: Context,
  before: LogClient,
  what: Pick<Pending, "command" | "key" | "order">,
): LogClient {
  const [log, { sequence }] = reserveId(before);
  const added: Pending = { ...what, sequence, sinceUs: ctx.now(), sentUs: null };
  return sendDue(ctx, { ...log, pending: [...log.pending, added] });
}

function sendDue(ctx: Context, log: LogClient): LogClient {
  const { session, options } = log;
  const windowEnd = (log.pending[0]?.sequence ?? 0) + SESSION_WINDOW;
  const pending = log.pending.map((one) => {
    const { sequence, command, order, sentUs } = one;
    if (sentUs !== null || sequence >= windowEnd) return one;
    const { timeoutUs = TIMEOUT_US } = options;
    submitAsync(ctx, { session, sequence, command, tag: sequence, timeoutUs, order: order ?? undefined });
    const sent = { ...one, sentUs: ctx.now() };
    return options.retriesAfterRestart === true ? { ...sent, sentTo: ctx.whereis(CONSENSUS) ?? null } : sent;
  });
  return { ...log, pending };
}

/** Submits the held requests that can go now. */
function flush(ctx: Context, step: LogStep, prepare: Prepare): LogStep {
  let { log, answers } = step;
  while (log.requests.held.length > 0 && !(log.options.isOneAtATime === true && log.pending.length > 0)) {
    const [, id] = reserveId(log);
    const next = release(ctx, log.requests, (held) =>
      (held.ticket.inputSeq === 0 ? AS_GIVEN : prepare)(held, id),
    );
    if (next === undefined) break;
    const { message: request, ticket } = next.request;
    log = { ...log, requests: next.queue };
    if ("order" in next) log = enqueue(ctx, log, { command: next.command, order: next.order, key: null });
    else {
      const answer = ["refused", next.refusal];
      answers = [...answers, { request, inputSeq: ticket.inputSeq, command: null, sequence: 0, answer }];
    }
  }
  return { log, answers };
}

function answered(ctx: Context, before: LogClient, message: readonly Term[], prepare: Prepare): LogStep {
  const [, , tag, result] = message as readonly [string, string, Term, SubmitResult];
  const one = before.pending.find(({ sequence }) => sequence === tag);
  const isForgotten = result[1] === "stale_sequence" || result[1] === "session_expired";
  if (one === undefined || (result[0] === "error" && (!isForgotten || one.order === null)))
    return { log: before, answers: [] };
  const { command, sequence, order } = one;
  const answer = result[0] === "ok" ? result[1] : DEFERRED;
  const requests = order === null ? before.requests : settle(ctx, before.requests, order, answer);
  const log = { ...before, requests, pending: before.pending.filter((other) => other !== one) };
  if (answer === DEFERRED) ctx.sendAfter(DEFERRAL_US, ctx.self, WAKE);
  if (answer === DEFERRED || answer === DUPLICATE) return flush(ctx, { log, answers: [] }, prepare);
  const inputSeq = order?.inputSeq ?? 0;
  const held = order && before.requests.held.find(({ ticket }) => isSameRequest(ticket, order));
  const request = inputSeq === 0 ? null : held?.message;
  return flush(ctx, { log, answers: [{ request, inputSeq, command, sequence, answer }] }, prepare);
}
