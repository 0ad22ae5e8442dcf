/**
 * A local process's claim on a lock or barrier, from its request until the log records its end. Pure reactions to the log's
 * replies; the server does the sending.
 *
 * Invariants
 * - A claim asks the log for one thing at a time and under one number, however often it has to ask; so nothing happens twice,
 *   and nothing is given up before it is known to have been asked for.
 * - A lock counts as held from an answer of the log, for `LEASE_US` from when the question was sent: before that time is over
 *   nobody else can get it.
 */

import type { Pid, Ref, Term } from "../../../engine/kernel/index.ts";
import type { From } from "../../../engine/otp/index.ts";
import type { BARRIER } from "./barrier-machine.ts";
import { LOCK } from "./lock-machine.ts";

/** Least time between two ticks of the log, and how many a claim lasts without a renewal. */
export const TICK_US = 400_000;
const LEASE_TICKS = 4;
const LEASE_US = TICK_US * LEASE_TICKS;

/**
 * `asking`: the log has not answered yet. `waiting`: in the queue, or at the barrier. `held`: a lock is. `ending`: nobody
 * wants it any more, and the log has still to hear of that.
 */
export type Phase = "asking" | "waiting" | "held" | "ending";

export type Claim = {
  /** Session under which it speaks to the log. */
  readonly id: string;
  readonly machine: typeof LOCK | typeof BARRIER;
  readonly name: string;
  /** The last argument of the first command: whether to wait for a lock; for how many a barrier is. */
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
  /** Number of the command that is asked next, or under way since `askedUs`. */
  readonly sequence: number;
  readonly askedUs: number | null;
  /** Log time when it was asked first. */
  readonly issuedUs: number;
};

/** The claim afterwards (undefined: over), what its process is answered, and whether it has lost what it held. */
export type Reaction = {
  readonly claim: Claim | undefined;
  readonly answer?: Term;
  readonly isLost?: boolean;
};

/** What the log is to be asked now. */
export function commandOf({ machine, name, id, detail, phase, isKnown }: Claim): readonly Term[] {
  if (!isKnown) return [machine, machine === LOCK ? "acquire" : "arrive", name, id, LEASE_TICKS, detail];
  return phase === "ending" ? [machine, "end", name, id] : [machine, "renew", name, id, LEASE_TICKS];
}

/** The claim with the next command to be asked. */
export function nextCommand(claim: Claim): Claim {
  return { ...claim, sequence: claim.sequence + 1, askedUs: null };
}

/** The log has answered the command under way. An answer counts from the question: it may be an old one, repeated. */
export function onAnswer(claim: Claim, [outcome, value]: readonly [string, Term], nowUs: number): Reaction {
  const next: Claim = { ...nextCommand(claim), isKnown: true };
  if (claim.phase === "ending") {
    const isOver = claim.isKnown || outcome !== "ok" || value === "opened";
    const answer: Term = outcome === "ok" ? ["ok", claim.token] : ["error", "not_holder"];
    return isOver ? { claim: undefined, answer } : { claim: next };
  }
  if (outcome !== "ok") {
    // Who waits is not the holder yet; of a barrier that is over the notice says how it ended.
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

/** Nobody wants it any more: released, given up after its time, or its process is dead. `from` waits for the end. */
export function ended(claim: Claim, from: From | null = null, deadlineUs = Number.POSITIVE_INFINITY): Claim {
  const next = claim.isKnown && claim.phase !== "ending" ? nextCommand(claim) : claim;
  return { ...next, phase: "ending", from, deadlineUs };
}
