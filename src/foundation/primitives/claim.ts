/**
 * A local process's claim on a lock or barrier, from its request until the log records its end. Pure reactions to the log's
 * replies; the server does the sending.
 *
 * Invariants
 * - A claim has one command outstanding at a time, and retries keep its sequence number. So nothing executes twice, and a
 *   release is never sent before the request is known to be in the log.
 * - A lock counts as held once the log answers, for `LEASE_US` from when the request was sent. No other process can get it
 *   before then.
 */

import type { Pid, Ref, Term } from "#beam/kernel/index.ts";
import type { From } from "#beam/otp/index.ts";
import type { BARRIER } from "./barrier-machine.ts";
import { LOCK } from "./lock-machine.ts";

/** Least time between two ticks of the log, and how many a claim lasts without a renewal. */
export const TICK_US = 400_000;
const LEASE_TICKS = 4;
const LEASE_US = TICK_US * LEASE_TICKS;

/**
 * `asking`: the log has not answered yet. `waiting`: in the queue, or at the barrier. `held`: the lock is held. `ending`: the
 * claim is released, but the log has not recorded that yet.
 */
export type Phase = "asking" | "waiting" | "held" | "ending";

export type Claim = {
  /** The claim's session in the log. */
  readonly id: string;
  readonly machine: typeof LOCK | typeof BARRIER;
  readonly name: string;
  /** The last argument of the first command: for a lock, whether to wait; for a barrier, the number of parties. */
  readonly detail: boolean | number;
  readonly pid: Pid;
  readonly ref: Ref;
  readonly phase: Phase;
  /** Whether the log has answered the first command. */
  readonly isKnown: boolean;
  /** Who waits for an answer, and until when; null and Infinity: nobody. */
  readonly from: From | null;
  readonly deadlineUs: number;
  /** Fencing token; 0 as long as there is none. */
  readonly token: number;
  readonly leaseUntilUs: number;
  /** Sequence number of the next command, or of the one in flight since `askedUs`. */
  readonly sequence: number;
  readonly askedUs: number | null;
  /** Log time at which the command was first submitted. */
  readonly issuedUs: number;
};

/** The updated claim (undefined if it has ended), the reply to its process, and whether a held lock was lost. */
export type Reaction = {
  readonly claim: Claim | undefined;
  readonly answer?: Term;
  readonly isLost?: boolean;
};

/** The command to submit next. */
export function commandOf({ machine, name, id, detail, phase, isKnown }: Claim): readonly Term[] {
  if (!isKnown) return [machine, machine === LOCK ? "acquire" : "arrive", name, id, LEASE_TICKS, detail];
  return phase === "ending" ? [machine, "end", name, id] : [machine, "renew", name, id, LEASE_TICKS];
}

/** Advances the claim to its next command. */
export function nextCommand(claim: Claim): Claim {
  return { ...claim, sequence: claim.sequence + 1, askedUs: null };
}

/** Handles the log's answer. The lease counts from the request, because the answer may be a repeat of an old one. */
export function onAnswer(claim: Claim, [outcome, value]: readonly [string, Term], nowUs: number): Reaction {
  const next: Claim = { ...nextCommand(claim), isKnown: true };
  if (claim.phase === "ending") {
    const isOver = claim.isKnown || outcome !== "ok" || value === "opened";
    const answer: Term = outcome === "ok" ? ["ok", claim.token] : ["error", "not_holder"];
    return isOver ? { claim: undefined, answer } : { claim: next };
  }
  if (outcome !== "ok") {
    // A waiter is not the holder yet. For a finished barrier, the notice says how it ended.
    if (claim.phase === "waiting") return { claim: next };
    if (claim.phase === "held") return { claim: undefined, isLost: true };
    return { claim: undefined, answer: ["error", value] };
  }
  const leaseUntilUs = (claim.askedUs ?? 0) + LEASE_US;
  if (typeof value !== "number" || leaseUntilUs <= nowUs)
    return { claim: claim.phase === "held" ? next : { ...next, phase: "waiting" } };
  const held: Claim = { ...next, phase: "held", token: value, leaseUntilUs };
  if (claim.phase === "held") return { claim: held };
  return { claim: { ...held, from: null, deadlineUs: Number.POSITIVE_INFINITY }, answer: ["ok", value] };
}

/** Ends a claim that was released, has timed out, or whose process has died. `from` is the caller that waits for the end. */
export function ended(claim: Claim, from: From | null = null, deadlineUs = Number.POSITIVE_INFINITY): Claim {
  const next = claim.isKnown && claim.phase !== "ending" ? nextCommand(claim) : claim;
  return { ...next, phase: "ending", from, deadlineUs };
}
