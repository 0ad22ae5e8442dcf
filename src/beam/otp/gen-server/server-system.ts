/**
 * System messages of a gen_server (sys.erl): get and replace state, suspend and resume.
 *
 * A suspended server handles only system messages and its parent's exit; everything else stays in the mailbox. A system
 * message restarts a running idle timeout, as in OTP.
 */

import {
  type Blocking,
  type Context,
  findFunction,
  isBlocking,
  isTagged,
  type Mfa,
  type Pid,
  Raise,
  receive,
  type Term,
} from "../../kernel/index.ts";
import { OTP_ADAPTER } from "./adaptable.ts";
import type { AnyCallbacks } from "./gen-server.ts";
import { replyTo } from "./server-call.ts";
import type { From } from "./server-results.ts";

/** The part of a server that system messages can read. */
type ServerState = {
  readonly behaviour: string;
  readonly module: string;
  readonly parent: Pid | undefined;
  readonly state: Term;
  /** What a behaviour adds to its status. */
  readonly details?: Readonly<Record<string, Term>>;
  readonly stateView?: AnyCallbacks["stateView"];
};

type StopReason = readonly [Term] | undefined;
type Mode = "running" | "suspended";
type Answered = readonly [server: ServerState, answer: Term];

/**
 * Answers a system message, and further ones while the server is suspended. Also returns a stop reason if a message that
 * stops the server arrived meanwhile.
 */
export function* serveSystem(
  ctx: Context,
  server: ServerState,
  first: Term,
): Blocking<readonly [server: ServerState, reason: StopReason]> {
  const parent = server.parent ?? ctx.self;
  let current = server;
  let message = first;
  let mode: Mode = "running";
  for (;;) {
    const reason = stopReason(parent, message);
    if (reason !== undefined) {
      hearStop(ctx, message as readonly Term[]);
      return [current, reason];
    }
    const [, from, request] = message as readonly [string, From, Term];
    if (request === "suspend") mode = "suspended";
    if (request === "resume") mode = "running";
    const [next, answer] = yield* answerSystem(ctx, current, [from, request], mode);
    replyTo(ctx, from, answer);
    current = next;
    if (mode === "running") return [current, undefined];
    message = yield* receive((one) => isSystem(one) || stopReason(parent, one) !== undefined);
  }
}

export function isSystem(message: Term): boolean {
  return isTagged(message, "system") && message.length === 3;
}

/** The stop reason if the message is the parent's exit or a `stopServer` request. A server without a parent is its own. */
export function stopReason(parent: Pid, message: Term): StopReason {
  if (!Array.isArray(message) || message.length !== 3) return undefined;
  if (message[0] === "EXIT") return message[1] === parent ? [message[2]] : undefined;
  return message[0] === "system" && isTagged(message[2], "terminate") ? [message[2][1]] : undefined;
}

/** Acknowledges a stop request. A parent's exit needs no reply. */
export function hearStop(ctx: Context, end: readonly Term[]): void {
  if (end[0] === "system") replyTo(ctx, end[1] as From, "ok");
}

/** Executes a system request and returns the new server state and the reply. */
function* answerSystem(
  ctx: Context,
  server: ServerState,
  [from, request]: readonly [From, Term],
  mode: Mode,
): Blocking<Answered> {
  if (request === "suspend" || request === "resume") return [server, "ok"];
  if (isTagged(request, "replace_state")) return yield* replaceState(ctx, server, from, request[1]);
  if (request !== "get_state" && request !== "get_status")
    return [server, ["error", ["unknown_system_msg", request]]];
  const { module, parent } = server;
  const state = server.stateView?.(ctx, from, server.state)?.shown ?? server.state;
  return [
    server,
    ["ok", request === "get_state" ? state : { module, state, parent, status: mode, ...server.details }],
  ];
}

/** `given` is an MFA, or a function of Elixir. */
function* replaceState(ctx: Context, server: ServerState, from: From, given: Term): Blocking<Answered> {
  const [module, fn, args]: Mfa = Array.isArray(given)
    ? (given as Term as Mfa)
    : [OTP_ADAPTER, "apply", [given]];
  try {
    const change = findFunction(ctx.code, module, fn);
    if (change === undefined) throw new Raise("error", ["undef", module, fn]);
    const view = server.stateView?.(ctx, from, server.state);
    const result = change(ctx, (view?.shown ?? server.state) as never, ...(args as never[]));
    const changed = (isBlocking(result) ? yield* result : result) as Term;
    return [{ ...server, state: view === undefined ? changed : view.restore(changed) }, ["ok", changed]];
  } catch (raised) {
    if (!(raised instanceof Raise)) throw raised;
    const callback = [server.behaviour, "system_replace_state"];
    return [server, ["error", ["callback_failed", callback, [raised.class, raised.reason]]]];
  }
}
