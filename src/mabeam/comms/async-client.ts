/**
 * Asynchronous requests, for a process that must not wait. It keeps a `CommsClient` in its state, and passes its
 * messages to `takeResult`.
 *
 * Invariant: every request yields exactly one result, even if the hub dies or hangs.
 */

import { err } from "#beam/base/index.ts";
import { type Context, isTagged, type Mfa, type Ref, type Term } from "#beam/kernel/index.ts";
import { checkResponse, type ServerName, sendRequest } from "#beam/otp/index.ts";
import { reportError } from "#foundation/errors/index.ts";
import { recordMetrics } from "#foundation/telemetry/index.ts";
import { COMMS, COMMS_HELPER, type Outcome, type Submission } from "./protocol.ts";

type Pending = { readonly tag: string; readonly ref: Ref; readonly timer: Ref; readonly sentUs: number };

/** The requests under way. Empty at first. */
export type CommsClient = readonly Pending[];

export interface AsyncOptions {
  /** Comes back with the result, and labels its metrics. */
  readonly tag: string;
  readonly timeoutUs: number;
  /** Requests with the same key share one execution, and its deadline, while it is under way. */
  readonly key?: string;
}

export interface AsyncResult {
  readonly client: CommsClient;
  readonly tag: string;
  readonly outcome: Outcome;
  readonly durationUs: number;
}

/** Each layer waits this much longer than the one below, so that the most specific error wins. */
const GRACE_US = 100_000;

/** Has a helper run `work`, a function that may wait and returns a `Result`. */
export function runAsync(ctx: Context, client: CommsClient, work: Mfa, options: AsyncOptions): CommsClient {
  const { tag, timeoutUs, key = null } = options;
  const sentUs = ctx.now();
  const submission: Submission = { work, key, deadlineUs: sentUs + timeoutUs + GRACE_US };
  const ref = sendRequest(ctx, COMMS, ["submit", submission]);
  const timer = ctx.sendAfter(timeoutUs + 2 * GRACE_US, ctx.self, [COMMS, "give_up", ref]);
  return [...client, { tag, ref, timer, sentUs }];
}

/** Has a helper ask a server. */
export function requestAsync(
  ctx: Context,
  client: CommsClient,
  { to, message }: { readonly to: ServerName; readonly message: Term },
  options: AsyncOptions,
): CommsClient {
  return runAsync(ctx, client, [COMMS_HELPER, "request", [to as Term, message, options.timeoutUs]], options);
}

/** The result that a message brings; undefined for any other message. */
export function takeResult(ctx: Context, client: CommsClient, message: Term): AsyncResult | undefined {
  for (const pending of client) {
    const { tag, ref, timer, sentUs } = pending;
    const isGivenUp = isTagged(message, COMMS) && message[2] === ref;
    const response = checkResponse(ctx, message, ref);
    if (response === "no_reply" && !isGivenUp) continue;
    if (isGivenUp) ctx.demonitor(ref, { flush: true });
    else ctx.cancelTimer(timer);
    const outcome = response[0] === "reply" ? (response[1] as Outcome) : err("unavailable");
    const durationUs = ctx.now() - sentUs;
    recordMetrics(ctx, "comms.request_finished", {
      tag,
      outcome: outcome.ok ? "ok" : outcome.error,
      durationUs,
    });
    if (!outcome.ok && (outcome.error === "timeout" || outcome.error === "unavailable"))
      reportError(
        ctx,
        outcome.error === "timeout" ? "timeout" : "service_unavailable",
        "A request through Comms got no answer",
        { request: tag, durationUs },
      );
    return { client: client.filter((one) => one !== pending), tag, outcome, durationUs };
  }
  return undefined;
}
