/**
 * Asynchronous calls (gen_server:send_request and related functions): send now, collect the reply later.
 *
 * A request id is a monitor reference that is also the reply alias. The request ends on a reply, on the server's exit, or
 * when it is abandoned.
 */

import {
  answerTo,
  type Blocking,
  type Context,
  error,
  type Ref,
  receiveWithin,
  type Term,
  TIMEOUT,
} from "../../kernel/index.ts";
import { nameTerm, resolveServer, type ServerName } from "./server-name.ts";

/** `["reply", value]`, or `["error", [reason, server]]` when the server ended before it replied. */
export type Response = readonly ["reply", Term] | readonly ["error", readonly [Term, Term]];

/** How long to wait, in virtual µs; `{ atUs }` is a point in time, the same for all requests of a deadline. */
export type ResponseTimeout = number | { readonly atUs: number };

/** gen_server:send_request. An unregistered name is reported in the response, not here. */
export function sendRequest(ctx: Context, server: ServerName, request: Term): Ref {
  const target = resolveServer(ctx, server);
  if (target === undefined) {
    const lost = ctx.makeRef();
    ctx.send(ctx.self, ["DOWN", lost, "process", nameTerm(server), "noproc"]);
    return lost;
  }
  const tag = ctx.monitor(target, { alias: "demonitor" });
  ctx.send(target, ["$gen_call", [ctx.self, tag], request]);
  return tag;
}

/** gen_server:wait_response: after a timeout, the request stays open and can be awaited again. */
export function* waitResponse(
  ctx: Context,
  request: Ref,
  timeout: ResponseTimeout,
): Blocking<Response | "timeout"> {
  const news = yield* receiveWithin(remainingUs(ctx, timeout), answerTo(request));
  return news === TIMEOUT ? "timeout" : readResponse(ctx, request, news);
}

/** gen_server:receive_response: a timeout abandons the request. */
export function* receiveResponse(
  ctx: Context,
  request: Ref,
  timeout: ResponseTimeout,
): Blocking<Response | "timeout"> {
  const response = yield* waitResponse(ctx, request, timeout);
  if (response === "timeout") ctx.demonitor(request, { flush: true });
  return response;
}

/** gen_server:check_response: tests whether an already received message is the response to the request. */
export function checkResponse(ctx: Context, message: Term, request: Ref): Response | "no_reply" {
  return answerTo(request)(message) ? readResponse(ctx, request, message) : "no_reply";
}

/** Extracts the response from a message that `answerTo` has matched, which ends the request. */
export function readResponse(ctx: Context, request: Ref, message: Term): Response {
  const [first, value, , object, reason] = message as readonly Term[];
  if (first === "DOWN") return ["error", [reason, object]];
  ctx.demonitor(request, { flush: true });
  return ["reply", value];
}

export function remainingUs(ctx: Context, timeout: ResponseTimeout): number {
  if (typeof timeout !== "number") return Math.max(0, timeout.atUs - ctx.now());
  return timeout >= 0 ? timeout : error("badarg");
}
