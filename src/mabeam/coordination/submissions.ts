/**
 * Submits commands to the log. Each is retried under the same (session, sequence) until it is answered, and the log's sessions
 * ensure that it executes once.
 */

import type { Context, Term } from "#beam/kernel/index.ts";
import { type From, replyTo } from "#beam/otp/index.ts";
import { DEFERRED, logTimeUs, refusalIn, settle } from "#foundation/consensus/index.ts";
import { type ErrorName, reportError } from "#foundation/errors/index.ts";
import { isUnsupervised } from "#foundation/spawn-sites/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import type { OpenCommand } from "../variables/index.ts";
import { isFinal, startCarrier, submit } from "./carriers.ts";
import {
  type CoordinatorState,
  GIVE_UP_TICKS,
  type Outstanding,
  RESUBMIT_TICKS,
  revised,
} from "./coordinator-state.ts";
import { type Duty, named } from "./duties.ts";
import { namesAndValues } from "./narrate.ts";

/** Beginning of the key of an operator's order: `order:KIND:VARIABLE:…`. */
export const ORDER = "order:";

/** Commands of one session that may be under way at once; the log remembers twice as many. */
const PER_SESSION_MAX = 8;

/** The server takes over from a supervised carrier that has not answered by then: its supervisor may be gone. */
const CARRIER_TICKS = 5;

/** Submits the duties that are not under way already. */
export function pursue(ctx: Context, state: CoordinatorState, duties: readonly Duty[]): CoordinatorState {
  let next = state;
  for (const { key, agent, command } of duties) {
    if (next.outstanding.some((outstanding) => outstanding.key === key)) continue;
    const [session, sequence, taken] = named(next, agent);
    if (next.outstanding.filter((other) => other.session === session).length >= PER_SESSION_MAX) continue;
    next = begin(ctx, taken, { key, session, sequence, command: command as unknown as Term, from: null });
  }
  return next;
}

/** Submits a command that already has its session and sequence. */
export function begin(
  ctx: Context,
  state: CoordinatorState,
  what: Omit<Outstanding, "sinceTick" | "sentTick" | "sinceUs" | "issuedUs">,
): CoordinatorState {
  const { key, session, sequence, command, from, $order } = what;
  const { tick } = state;
  // Written out field by field, because the hidden classes of a spread here made V8 recompile `answered` repeatedly.
  const plain = {
    key,
    session,
    sequence,
    command,
    from,
    sinceTick: tick,
    sinceUs: ctx.now(),
    issuedUs: logTimeUs(ctx),
    sentTick: tick,
  };
  const outstanding = $order === undefined ? plain : { ...plain, $order };
  const carrier = startCarrier(ctx, outstanding);
  if (carrier === undefined) submit(ctx, outstanding);
  const noted = carrier === undefined ? outstanding : { ...outstanding, carrier };
  return revised(state, { outstanding: [...state.outstanding, noted] });
}

/** Submits again what was not answered in time, and gives up proposals that could not be brought in. */
export function resubmit(ctx: Context, state: CoordinatorState): CoordinatorState {
  const { tick } = state;
  const isAsked = (one: Outstanding): boolean => isProposal(one) || one.from !== null;
  const isGivenUp = (one: Outstanding): boolean => isAsked(one) && tick - one.sinceTick >= GIVE_UP_TICKS;
  const isLate = ({ sinceTick, sentTick, carrier }: Outstanding): boolean => {
    if (carrier === undefined || sentTick > sinceTick) return tick - sentTick >= RESUBMIT_TICKS;
    return tick - sentTick >= CARRIER_TICKS && !isUnsupervised(ctx, carrier);
  };
  if (!state.outstanding.some((one) => isGivenUp(one) || isLate(one))) return state;
  const outstanding: Outstanding[] = [];
  let { $order } = state;
  for (const one of state.outstanding) {
    if (isGivenUp(one)) {
      tell(ctx, one.from, ["unknown", { session: one.session, sequence: one.sequence }]);
      if (one.$order !== undefined) $order = settle(ctx, $order, one.$order, DEFERRED);
      continue;
    }
    if (isLate(one)) submit(ctx, one);
    outstanding.push(isLate(one) ? { ...one, sentTick: tick } : one);
  }
  return revised(state, { outstanding, $order });
}

/** Other refusals, such as of a late vote, are part of normal work. */
const ERRORS_BY_REFUSAL = new Map<Term, ErrorName>([
  ["malformed", "format_error"],
  ["invalid_value", "validation_failed"],
  ["unknown_variable", "data_not_found"],
  ["unknown_proposal", "data_not_found"],
]);

/**
 * Handles the consensus server's answer. A command that was not executed stays outstanding and is retried later.
 * Duties are not recomputed here, because the notices of the same entry directly follow the answer.
 */
export function answered(ctx: Context, state: CoordinatorState, key: Term, result: Term): CoordinatorState {
  const one = state.outstanding.find((outstanding) => outstanding.key === key);
  if (one === undefined || !isFinal(result)) return state;
  const [kind, said] = result as readonly Term[];
  const refusal = refusalIn(said);
  if (refusal !== undefined) tellRefusal(ctx, one, refusal);
  const error = refusal === undefined ? undefined : ERRORS_BY_REFUSAL.get((said as readonly Term[])[1]);
  if (error !== undefined)
    reportError(ctx, error, `The Raft log refuses a command: ${refusal}`, { command: key });
  tell(ctx, one.from, kind === "ok" ? said : ["unknown", { session: one.session, sequence: one.sequence }]);
  const $order = one.$order && settle(ctx, state.$order, one.$order, kind === "ok" ? said : DEFERRED);
  const outstanding = state.outstanding.filter((other) => other !== one);
  return revised(state, { outstanding, $order: $order ?? state.$order });
}

/** Reports the refusal of a user's or an agent's request, but not of a duty that came too late. */
function tellRefusal(ctx: Context, one: Outstanding, reason: Term): void {
  if (isProposal(one)) {
    const { changes, proposer } = one.command as unknown as OpenCommand;
    record(ctx, "variables.proposal_refused", { ...namesAndValues(changes), proposer, reason });
  } else if (one.key.startsWith(ORDER)) {
    const [, order, variable] = one.key.split(":");
    record(ctx, "variables.order_refused", { variable, order, reason });
  }
}

function isProposal({ key }: Outstanding): boolean {
  return key.startsWith("open:");
}

function tell(ctx: Context, from: From | null, answer: Term): void {
  if (from !== null) replyTo(ctx, from, answer);
}
