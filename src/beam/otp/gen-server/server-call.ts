/**
 * The gen_server client API: call, cast, reply, stop (gen.erl: call, reply; gen_server.erl).
 *
 * A call monitors the server and uses the monitor as the reply alias. It therefore notices the server's exit, and a reply
 * that arrives after a timeout is dropped instead of reaching the caller's mailbox.
 */

import { err, nodeName, ok, type Result, retainShape } from "../../base/index.ts";
import {
  answerTo,
  type Blocking,
  type Context,
  createAliasTag,
  error,
  exit,
  exitReasonOf,
  isTagged,
  Pid,
  Raise,
  type Ref,
  type RemoteName,
  type Request,
  readTagRef,
  receiveWithin,
  STACK,
  Steps,
  type TagForm,
  type Term,
  TIMEOUT,
  untilAnswered,
} from "../../kernel/index.ts";
import { isVia, sendVia } from "../registry/registry-names.ts";
import { sameTerm } from "../same-term.ts";
import { nameTerm, resolveServer, type ServerName } from "./server-name.ts";
import type { From } from "./server-results.ts";

/** The default call timeout: 5 seconds, as in OTP. */
export const CALL_TIMEOUT_US = 5_000_000;

function isTimeout(timeoutUs: number): boolean {
  return typeof timeoutUs === "number" && timeoutUs >= 0;
}

/** Raises `function_clause`, as Elixir's guards do, unless the timeout is a time of 0 or more, or Infinity. */
export function checkTimeout(timeoutUs: number): void {
  if (!isTimeout(timeoutUs)) error("function_clause");
}

/** gen_server:call. Exits with `[reason, mfa]` if the server does not exist, exits, or does not reply in time. */
export function call(ctx: Context, server: ServerName, request: Term, timeoutUs?: number): Blocking<Term> {
  return new Call(ctx, server, request, timeoutUs) as unknown as Blocking<Term>;
}

/** Written as `Steps`, not as a generator, for speed: calls are the most frequent kind of wait. */
class Call extends Steps<Term> {
  readonly ctx: Context;
  readonly server: ServerName;
  readonly request: Term;
  readonly timeoutUs: number | undefined;
  tag: Ref | undefined = undefined;

  constructor(ctx: Context, server: ServerName, request: Term, timeoutUs: number | undefined) {
    super();
    this.ctx = ctx;
    this.server = server;
    this.request = request;
    this.timeoutUs = timeoutUs;
  }

  next(given?: unknown): IteratorResult<Request, Term> {
    const { ctx, tag, timeoutUs } = this;
    if (tag !== undefined) {
      const answer = given as Answer;
      return { done: true, value: isReply(answer, tag) ? answer[1] : fail(this, whyNot(ctx, tag, answer)) };
    }
    if (timeoutUs !== undefined && !isTimeout(timeoutUs)) fail(this, ["function_clause", STACK]);
    const target = this.server instanceof Pid ? this.server : resolve(this);
    if (target === ctx.self) fail(this, "calling_self");
    const fresh = ctx.request(target, "$gen_call", this.request);
    this.tag = fresh;
    return { done: false, value: untilAnswered(fresh, timeoutUs ?? CALL_TIMEOUT_US) };
  }
}

retainShape(new Call(undefined as never, "", undefined, undefined));

/** A registry lookup may raise; the call then fails with that reason. */
function resolve(asked: Call): Pid | RemoteName {
  let problem: Term = "noproc";
  try {
    const target = resolveServer(asked.ctx, asked.server);
    if (target !== undefined) return target;
  } catch (raised) {
    if (!(raised instanceof Raise)) throw raised;
    problem = exitReasonOf(raised);
  }
  return fail(asked, problem);
}

function fail({ server, request, timeoutUs }: Call, problem: Term): never {
  const asked = [nameTerm(server), request];
  exit([problem, ["gen_server", "call", timeoutUs === undefined ? asked : [...asked, timeoutUs]]]);
}

/** As `call`, with the failure as a value: `noproc`, `timeout`, `calling_self`, `nodedown`, or the exit reason. */
export function* tryCall(
  ctx: Context,
  server: ServerName,
  request: Term,
  timeoutUs: number = CALL_TIMEOUT_US,
): Blocking<Result<Term, Term>> {
  return yield* tryAsk(ctx, server, ["$gen_call", request], timeoutUs);
}

/** A synchronous request of any kind, sent as `[kind, from, request]` (gen:call). Only Elixir's clients give a `form`. */
export function* tryAsk(
  ctx: Context,
  server: ServerName,
  [kind, request, form]: readonly [kind: string, request: Term, form?: TagForm],
  timeoutUs: number,
): Blocking<Result<Term, Term>> {
  checkTimeout(timeoutUs);
  const target = resolveServer(ctx, server);
  if (target === undefined) return err("noproc");
  if (target === ctx.self) return err("calling_self");
  const tag = ctx.request(target, kind, request, form);
  const answer = (yield untilAnswered(tag, timeoutUs)) as Answer;
  if (answer === TIMEOUT || answer[0] === "DOWN") return err(whyNot(ctx, tag, answer));
  // A reply to the pid leaves the monitor active. Flushing searches the mailbox, so it is done only if a DOWN can be there.
  if (form !== undefined && !ctx.demonitor(tag) && !isAliveHere(ctx, target))
    ctx.demonitor(tag, { flush: true });
  return ok(answer[1]);
}

function isAliveHere(ctx: Context, target: Pid | RemoteName): boolean {
  return target instanceof Pid && target.node === ctx.node && ctx.isAlive(target);
}

/** What a call waits for: the reply `[tag, value]`, a DOWN message, or a timeout. */
type Answer = readonly Term[] | typeof TIMEOUT;

function isReply(answer: Answer, tag: Ref): answer is readonly Term[] {
  return answer !== TIMEOUT && answer[0] === tag;
}

/** The reason why a call got no reply. After a timeout the monitor is still active, so it is removed here. */
function whyNot(ctx: Context, tag: Ref, answer: Answer): Term {
  if (answer !== TIMEOUT) return downReason(answer, ctx.clusterNames);
  ctx.demonitor(tag, { flush: true });
  return "timeout";
}

/** A timeout as it appears in exit reasons. */
export function timeoutTerm(timeoutUs: number): Term {
  return timeoutUs === Number.POSITIVE_INFINITY ? "infinity" : timeoutUs;
}

/** The reason in a DOWN message, as a call or a task's owner reports it. */
export function downReason(down: Term, clusterNames?: readonly string[]): Term {
  const [, , , object, reason] = down as readonly Term[];
  if (reason !== "noconnection") return reason;
  if (Array.isArray(object)) return ["nodedown", object[1]];
  const { node } = object as Pid;
  return ["nodedown", clusterNames?.[node] ?? nodeName(node)];
}

/** gen_server:cast: always succeeds, even if the server does not exist. */
export function cast(ctx: Context, server: ServerName, request: Term): void {
  if (server instanceof Pid) ctx.cast(server, request);
  else castToName(ctx, server, request);
}

function castToName(ctx: Context, server: ServerName, request: Term): void {
  try {
    if (isVia(server)) {
      sendVia(ctx, server, ["$gen_cast", request]);
      return;
    }
    const to = resolveServer(ctx, server);
    if (to !== undefined) ctx.cast(to, request);
  } catch (raised) {
    if (!(raised instanceof Raise)) throw raised;
  }
}

/** gen_server:reply: answers a call, through its tag if that is an alias; any process may do it. Raises `function_clause` unless `from` is a pair. */
export function replyTo(ctx: Context, from: From, value: Term): void {
  const tag = asPair(from)[1];
  const ref = readTagRef(tag);
  if (ref !== undefined && ref.slot >= 0) ctx.send(ref, [tag, value]);
  else if (from[0] instanceof Pid) ctx.send(from[0], [tag, value]);
}

/** Raises `function_clause` unless the term is a pair, like an Erlang function that matches only pairs. */
export function asPair(term: Term): readonly Term[] {
  return Array.isArray(term) && term.length === 2 ? term : error("function_clause");
}

/**
 * gen_server:stop: asks a server to stop with `reason` and waits for it. The caller exits if the server stops for another
 * reason, and exits with `[reason, mfa]` if the server was gone before it received the request.
 */
export function* stopServer(
  ctx: Context,
  server: ServerName,
  reason: Term = "normal",
  timeoutUs: number = Number.POSITIVE_INFINITY,
): Blocking<"ok"> {
  checkTimeout(timeoutUs);
  const target = resolveServer(ctx, server);
  if (target === undefined) exit("noproc");
  if (target === ctx.self)
    exit(["calling_self", ["gen_server", "stop", [nameTerm(server), reason, timeoutUs]]]);
  const ref = ctx.monitor(target, { alias: "demonitor" });
  const tag = Number.isFinite(timeoutUs) ? createAliasTag(ref) : ref;
  ctx.send(target, ["system", [ctx.self, tag], ["terminate", reason]]);
  const down = yield* receiveWithin(
    timeoutUs,
    (message) => isTagged(message, "DOWN") && message[1] === ref,
    ref,
  );
  if (down === TIMEOUT) ctx.demonitor(ref, { flush: true });
  const heard = yield* receiveWithin(0, answerTo(ref));
  if (down === TIMEOUT) exit("timeout");
  const last = downReason(down, ctx.clusterNames);
  if (heard === TIMEOUT)
    exit(
      last === "noproc"
        ? last
        : [last, ["sys", "terminate", [nameTerm(server), reason, timeoutTerm(timeoutUs)]]],
    );
  if (!sameTerm(last, reason)) exit(last);
  return "ok";
}
