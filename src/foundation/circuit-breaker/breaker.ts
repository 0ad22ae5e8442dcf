/**
 * The circuit breaker as a state machine without a process (Nygard, Release It!): closed, open, half-open.
 *
 * Closed, it admits calls and counts failures; too many within the window, or too high an error rate, open it. Open, it refuses
 * calls at once. After `openUs` it is half-open and admits a few trial calls: it closes when all succeed, and opens again when
 * one fails.
 *
 * Invariants
 * - An outcome counts only in the phase that admitted its call, identified by `epoch`. A call that was in flight when the
 *   breaker opened can neither close it nor open it again.
 * - Trials still unanswered `openUs` after the last admission are replaced, so a dead caller cannot keep the breaker half-open.
 *   Replacing them keeps the epoch and the successes so far: a slow trial still counts when it reports.
 */

export type BreakerConfig = {
  /** This many failures within `windowUs` open the breaker. */
  readonly failuresMax: number;
  readonly windowUs: number;
  /** How long it refuses before it tries again. */
  readonly openUs: number;
  /** Calls let through while half-open, all of which have to succeed. */
  readonly trials: number;
  /** It also opens when this share of the calls within `windowUs` have failed, once there are `callsMin` of them. */
  readonly errorRate?: { readonly percent: number; readonly callsMin: number };
};

/** The error rate is that of the newest calls, so that the state of a busy breaker stays small. */
const OUTCOMES_KEPT = 100;

export type Breaker = {
  readonly phase: "closed" | "open" | "half_open";
  /** When this phase began; while half-open, when the last trial was admitted. */
  readonly sinceUs: number;
  /** Incremented at each change of phase. */
  readonly epoch: number;
  /** Closed: when the last failures were. */
  readonly failuresUs: readonly number[];
  /** Half-open: trials let through, and trials that succeeded. */
  readonly admitted: number;
  readonly succeeded: number;
  /** Closed, and only with `errorRate`: the last calls. */
  readonly outcomes?: readonly (readonly [atUs: number, isFailure: boolean])[];
};

export const CLOSED_BREAKER: Breaker = {
  phase: "closed",
  sinceUs: 0,
  epoch: 0,
  failuresUs: [],
  admitted: 0,
  succeeded: 0,
};

/** Whether a call may go ahead now, and the breaker after that was decided. */
export function admit(
  breaker: Breaker,
  config: BreakerConfig,
  nowUs: number,
): readonly [isAdmitted: boolean, next: Breaker] {
  if (breaker.phase === "closed") return [true, breaker];
  const isRested = nowUs - breaker.sinceUs >= config.openUs;
  const isFull = breaker.phase === "open" || breaker.admitted >= config.trials;
  if (isFull && !isRested) return [false, breaker];
  if (breaker.phase === "open") return [true, { ...enter(breaker, "half_open", nowUs), admitted: 1 }];
  const admitted = (isFull ? breaker.succeeded : breaker.admitted) + 1;
  return [true, { ...breaker, sinceUs: nowUs, admitted }];
}

/** Records the outcome of a call that was admitted in `epoch`. */
export function settle(
  breaker: Breaker,
  config: BreakerConfig,
  call: { readonly epoch: number; readonly isFailure: boolean },
  nowUs: number,
): Breaker {
  if (call.epoch !== breaker.epoch || breaker.phase === "open") return breaker;
  if (breaker.phase === "half_open") {
    if (call.isFailure) return enter(breaker, "open", nowUs);
    const succeeded = breaker.succeeded + 1;
    return succeeded >= config.trials ? enter(breaker, "closed", nowUs) : { ...breaker, succeeded };
  }
  const next = withOutcome(breaker, config, call.isFailure, nowUs);
  if (!call.isFailure) return next;
  const failuresUs = [...breaker.failuresUs.filter((atUs) => atUs > nowUs - config.windowUs), nowUs];
  const isTripped = failuresUs.length >= config.failuresMax || isErrorRateReached(next, config);
  return isTripped ? enter(breaker, "open", nowUs) : { ...next, failuresUs };
}

function withOutcome(breaker: Breaker, config: BreakerConfig, isFailure: boolean, nowUs: number): Breaker {
  const { errorRate, windowUs } = config;
  if (errorRate === undefined) return breaker;
  const recent = (breaker.outcomes ?? []).filter(([atUs]) => atUs > nowUs - windowUs);
  const kept = Math.max(OUTCOMES_KEPT, errorRate.callsMin);
  return { ...breaker, outcomes: [...recent, [nowUs, isFailure] as const].slice(-kept) };
}

function isErrorRateReached({ outcomes = [] }: Breaker, { errorRate }: BreakerConfig): boolean {
  if (errorRate === undefined || outcomes.length < errorRate.callsMin) return false;
  return 100 * outcomes.filter(([, isFailure]) => isFailure).length >= errorRate.percent * outcomes.length;
}

function enter({ epoch }: Breaker, phase: Breaker["phase"], nowUs: number): Breaker {
  return { ...CLOSED_BREAKER, phase, sinceUs: nowUs, epoch: epoch + 1 };
}
