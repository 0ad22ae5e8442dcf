/** What a change must not do, whatever it gains: miss a service-level objective, break a constraint, or leave requests unfinished. */

import {
  badShare,
  budgetZ,
  byNode,
  CORRELATION,
  type Comparison,
  type Estimate,
  eventsIn,
  excessOf,
  excessOverBudgets,
  hasMoreBad,
  isClearlyMissed,
  isMissed,
  isOverBudget,
  isSignificant,
  outcomesIn,
  quantileGain,
  readingsIn,
  reversed,
  sampleIn,
  Z_95,
} from "../measure/index.ts";
import type { Counted, Finding, Goal, LiveStudy, Outcomes, Reading, Round, Slo } from "../model/index.ts";

/** The logarithm of 2: a guardrail may not get twice as bad. */
const GUARDRAIL_LOSS = 0.69;
const GUARDRAIL_ROUNDS_MIN = 4;
/** The share of requests that may fail to end unnoticed. */
const UNFINISHED_MAX = 0.1;
/** An objective has one event for each request if their rates differ by less than this share. */
const RATES_ALIKE = 0.15;

/** The standard deviations by which too many events must be beyond the limit of a quantile. */
const SHARE_Z = 3;

/** So many windows show the state in which a node began a trial. */
const LAST_WINDOWS = 2;

/** A node counts as cured once it would have had so many bad events at its earlier rate. */
const AVOIDED_MIN = 4;

/** The standard deviations by which suspicious values must stay below an error budget. */
const MARGIN_Z = 1.5;

/** The standard errors by which a change that moves towards a constraint must stay within it. */
const CONSTRAINT_Z = CORRELATION * Z_95;

export type SloFinding = Finding & { readonly kind: "slo" };

export function findingOf(slo: Slo, old: Outcomes, next: Outcomes): SloFinding {
  return { kind: "slo", slo: slo.id, old: badShare(old), next: badShare(next), isElsewhere: false };
}

/** The first SLO that `tested` misses, and on which it does worse than each of the references. */
export function harmedSlo(
  slos: readonly Slo[],
  tested: readonly Counted[],
  references: readonly (readonly Counted[])[],
): SloFinding | undefined {
  for (const slo of slos) {
    const own = outcomesIn(slo, tested);
    // A model gives the same outcome in every window, so one node's dip is a single event.
    const isEverywhere = (): boolean =>
      byNode(tested).every((one) => isOverBudget(slo, outcomesIn(slo, one)));
    if (!isMissed(slo, own) || (slo.judgesModel && !isEverywhere())) continue;
    const each = references.map((one) => outcomesIn(slo, one)).filter((one) => eventsIn(one) > 0);
    const all = outcomesIn(slo, references.flat());
    const missing = each.filter((one) => isOverBudget(slo, one));
    // References that meet the SLO are pooled, which finds a small share sooner.
    const isWorse =
      each.length === 0 ? isClearlyMissed(slo, own) : [all, ...missing].every((one) => hasMoreBad(own, one));
    if (isWorse) return findingOf(slo, each[0] ?? all, own);
  }
  return undefined;
}

/** Whether `tested` is over some budget and above the reference, however uncertain that is. Such a candidate cannot win yet. */
export function mayHarmSlo(
  slos: readonly Slo[],
  tested: readonly Reading[],
  reference: readonly Reading[],
): boolean {
  return slos.some((slo) => {
    const [own, other] = [outcomesIn(slo, tested), outcomesIn(slo, reference)];
    if (slo.judgesModel || !isOverBudget(slo, own)) return false;
    // Noise is forgiven only as far as the reference is over the budget itself.
    return badShare(own) > badShare(other) + Math.min(slo.budget, badShare(other) - slo.budget);
  });
}

/**
 * Whether `tested` may be within a budget only by chance, because it has had few requests. That is suspected if it has twice
 * the reference's share of bad events. A tiny budget could never be proved, so half of it is
 * enough once no more requests will come (`isLast`).
 */
export function lacksMargin(
  slos: readonly Slo[],
  tested: readonly Reading[],
  reference: readonly Reading[],
  isLast = false,
): boolean {
  return slos.some((slo) => {
    const [own, other] = [outcomesIn(slo, tested), outcomesIn(slo, reference)];
    if (slo.judgesModel || eventsIn(own) === 0 || isOverBudget(slo, other)) return false;
    if (isLast && 2 * badShare(own) <= slo.budget) return false;
    return badShare(own) > 2 * badShare(other) && budgetZ(slo, own) > -MARGIN_Z;
  });
}

/** The first SLO that the control misses, and on which `tested` does clearly better. */
export function repairedSlo(
  slos: readonly Slo[],
  tested: readonly Reading[],
  control: readonly Reading[],
): SloFinding | undefined {
  const slo = slos.find((one) => {
    const old = outcomesIn(one, control);
    return !one.judgesModel && isMissed(one, old) && hasMoreBad(old, outcomesIn(one, tested));
  });
  return slo && findingOf(slo, outcomesIn(slo, control), outcomesIn(slo, tested));
}

/** A node that has just recovered is compared with its time since then. Otherwise its recovery would count as a trial's effect. */
export function sinceRecovery(slos: readonly Slo[], before: readonly Reading[]): readonly Reading[] {
  const outdated = byNode(before).flatMap((own) => {
    const lastBad = own.slice(0, -LAST_WINDOWS).findLastIndex((one) => excessOverBudgets(slos, [one]) > 0);
    const [earlier, last] = [own.slice(0, lastBad + 1), own.slice(-LAST_WINDOWS)];
    const isHealthy = slos.every((slo) => slo.judgesModel || !isMissed(slo, outcomesIn(slo, last)));
    return isHealthy && repairedSlo(slos, last, earlier) !== undefined ? earlier : [];
  });
  return before.filter((one) => !outdated.includes(one));
}

/**
 * An SLO that one of the tested nodes missed while the others met it, and has met since its values changed. The other nodes
 * cannot show such harm, so the node is compared with its own past.
 */
export function curedOnOneNode(
  slos: readonly Slo[],
  before: readonly Reading[],
  rounds: readonly Round[],
): SloFinding | undefined {
  const tested = readingsIn(rounds, "trial");
  const usual = before.filter(({ node }) => tested.every((one) => one.node !== node));
  for (const slo of slos.filter((one) => !one.judgesModel && !isOverBudget(one, outcomesIn(one, usual))))
    for (const own of byNode(tested)) {
      const past = before.filter(({ node }) => node === own[0]?.node);
      const [old, next] = [outcomesIn(slo, past), outcomesIn(slo, own)];
      const wasOngoing = isMissed(slo, old) && isOverBudget(slo, outcomesIn(slo, past.slice(-LAST_WINDOWS)));
      const stoodOut = hasMoreBad(old, outcomesIn(slo, [...usual, ...readingsIn(rounds, "control")]));
      const isCured = !isOverBudget(slo, next) && badShare(old) * eventsIn(next) >= AVOIDED_MIN;
      if (wasOngoing && stoodOut && isCured) return findingOf(slo, old, next);
    }
  return undefined;
}

/** Whether the trial side is clearly worse, and beyond the goal's limit or, without one, twice as bad. */
export function breaksConstraint(
  goal: Goal,
  effect: Estimate & Pick<Comparison, "trial" | "control">,
  rounds: number,
): boolean {
  // A rare tail hardly moves the windows' quantiles, but shows in the share of events beyond the limit.
  if (
    effect.trial.histograms &&
    effect.control.histograms &&
    excessOf(goal, effect.trial, -SHARE_Z) > 0 &&
    excessOf(goal, effect.control) === 0
  )
    return true;
  if (!isSignificant(reversed(effect))) return false;
  return goal.limit === null
    ? -effect.gain > GUARDRAIL_LOSS && rounds >= GUARDRAIL_ROUNDS_MIN
    : excessOf(goal, effect.trial) > 0;
}

/**
 * Whether the control side breaks this constraint beyond doubt, and the trial side does better. A slight breach is known only from
 * the longer watch of the study, which lists it in `breached`.
 */
export function repairsConstraint(goal: Goal, effect: Comparison, breached: readonly string[] = []): boolean {
  const isGain =
    isSignificant(effect) || isSignificant(quantileGain(goal, effect.control, effect.trial) ?? effect);
  return isGain && (breached.includes(goal.key) || excessOf(goal, effect.control, -Z_95) > 0);
}

/** Whether the control side breaks this constraint beyond doubt, and the trial side may keep it. */
export function mayRepairConstraint(
  goal: Goal,
  { trial, control }: Comparison,
  breached: readonly string[] = [],
): boolean {
  const isBroken = breached.includes(goal.key) || excessOf(goal, control, -Z_95) > 0;
  return isBroken && excessOf(goal, trial, -Z_95) === 0;
}

/** Whether the trial side is further beyond this constraint than the control side, however uncertain that is. */
export function isFurtherBeyond(goal: Goal, { trial, control }: Comparison): boolean {
  return excessOf(goal, trial) > excessOf(goal, control);
}

/**
 * The rate at which a study's requests end, if its objective has one event for each. A declared load shows whether it has;
 * without one, a duration is taken to be a request's.
 */
export function requestRateOf(
  { completions, load, unitUs }: LiveStudy,
  usual: readonly Reading[],
): Goal | undefined {
  if (completions === null) return undefined;
  if (load === null) return unitUs === null ? undefined : completions;
  const [ended, offered] = [-sampleIn(completions, usual).mean, sampleIn(load, usual).mean];
  return Math.abs(ended - offered) <= RATES_ALIKE * offered ? completions : undefined;
}

/** Whether clearly fewer requests end, which makes the latency of the others look better than it is. */
export function leavesUnfinished(rate: Estimate): boolean {
  return (
    isSignificant(reversed({ ...rate, gain: rate.gain + UNFINISHED_MAX / 2 })) && -rate.gain > UNFINISHED_MAX
  );
}

/** Whether the trial side has moved towards this constraint, and is not within it beyond doubt. */
export function mayBreak(goal: Goal, effect: Comparison): boolean {
  const { trial, control } = effect;
  return effect.gain < 0 && excessOf(goal, trial, CONSTRAINT_Z) > excessOf(goal, control);
}

/**
 * The first constraint that the old values keep and a change may break. The levels alone decide, because a short past cannot
 * prove a difference. Until the last look (`isLast`), noise on either side counts against the change.
 */
export function doubtedConstraint(
  constraints: readonly Goal[],
  tested: readonly Reading[],
  reference: readonly Reading[],
  isLast: boolean,
): Goal | undefined {
  return constraints.find((goal) => {
    const [next, old] = [sampleIn(goal, tested), sampleIn(goal, reference)];
    const wasKept = old.count > 0 && excessOf(goal, old, isLast ? 0 : -CONSTRAINT_Z) === 0;
    return wasKept && next.mean > old.mean && excessOf(goal, next, isLast ? 0 : CONSTRAINT_Z) > 0;
  });
}
