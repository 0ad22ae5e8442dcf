/**
 * Pending requests of local clients. The local server replies once it has applied the command itself; the leader only has to
 * append it.
 *
 * A request is forwarded again after a leader change or a timeout. Sessions make the retry idempotent.
 */

import type { Context, Pid, Term } from "#beam/kernel/index.ts";
import { type From, replyTo } from "#beam/otp/index.ts";
import type { Proposal } from "./entry.ts";
import { CONSENSUS } from "./server-state.ts";

/** Who gets the answer: a caller, or a process that asked for a message with this tag. */
export type Client =
  | { readonly kind: "call"; readonly from: From }
  | { readonly kind: "message"; readonly pid: Pid; readonly tag: Term };

/** Gives a client its result. */
export function answer(ctx: Context, client: Client, result: Term): void {
  if (client.kind === "call") replyTo(ctx, client.from, result);
  else ctx.send(client.pid, [CONSENSUS, "answer", client.tag, result]);
}

export type ClientRequest = Proposal & {
  readonly client: Client;
  readonly deadlineUs: number;
  /** When it was last forwarded to a leader. Null means never, so it cannot have been executed. */
  readonly handedUs: number | null;
};

/** Requests of one server that may wait at once; more are refused with `overloaded`. */
export const REQUESTS_MAX = 1024;

export function isSameCommand(
  a: Proposal,
  b: { readonly session: string; readonly sequence: number },
): boolean {
  return a.sequence === b.sequence && a.session === b.session;
}

/** The earliest time at which a request times out or is due for a retry. */
export function sweepDueUs(
  requests: readonly Pick<ClientRequest, "deadlineUs" | "handedUs">[],
  retryUs: number,
): number {
  let dueUs = Number.POSITIVE_INFINITY;
  for (const { deadlineUs, handedUs } of requests) {
    dueUs = Math.min(dueUs, deadlineUs, handedUs === null ? Number.POSITIVE_INFINITY : handedUs + retryUs);
  }
  return dueUs;
}
