/**
 * How a process answers a user's action whose definition sets `reportsOutcome`.
 *
 * Any process may report, at no virtual time. The first report for an input counts, so every replica of a state machine
 * may make it. `inputSeq` is the third argument of the action's `apply`.
 */

import type { Context } from "../kernel/index.ts";

export function reportDone(ctx: Context, inputSeq: number): void {
  ctx.reportOutcome(inputSeq);
}

/**
 * `reason` follows "Refused:" on the screen. Report a refusal only once the request can no longer take effect.
 * `isSuperseded` says that a later request has taken its place, so that nothing has gone wrong.
 */
export function reportRefused(ctx: Context, inputSeq: number, reason: string, isSuperseded = false): void {
  ctx.reportOutcome(inputSeq, reason, isSuperseded);
}
