/** Tests on the good and bad events of service-level objectives. They are likelihood-ratio tests, which hold for small counts. */

import { ln, sumBy } from "#beam/numeric/index.ts";
import type { Counted, Outcomes, Slo } from "../model/index.ts";

/** Twice the log-likelihood ratio at which a difference counts: 3.2 and 4 standard errors. */
const G_MIN = { difference: 10, miss: 16 } as const;
const BAD_EVENTS_MIN = 3;

export function outcomesIn({ id }: Slo, readings: readonly Counted[]): Outcomes {
  return {
    good: sumBy(readings, ({ outcomes }) => outcomes[id]?.good ?? 0),
    bad: sumBy(readings, ({ outcomes }) => outcomes[id]?.bad ?? 0),
  };
}

export function eventsIn({ good, bad }: Outcomes): number {
  return good + bad;
}

/** 0 without events. */
export function badShare(outcomes: Outcomes): number {
  return outcomes.bad / Math.max(1, eventsIn(outcomes));
}

/** The G statistic of these counts against a share of bad events. */
function deviance({ good, bad }: Outcomes, share: number): number {
  const term = (seen: number, expected: number): number => (seen === 0 ? 0 : seen * ln(seen / expected));
  return 2 * (term(bad, share * (good + bad)) + term(good, (1 - share) * (good + bad)));
}

/** Whether the first has a larger share of bad events than the second, by more than chance. */
export function hasMoreBad(first: Outcomes, second: Outcomes): boolean {
  if (eventsIn(second) === 0 || badShare(first) <= badShare(second)) return false;
  const share = badShare({ good: first.good + second.good, bad: first.bad + second.bad });
  return deviance(first, share) + deviance(second, share) >= G_MIN.difference;
}

/** Whether the share is above the budget, however slightly. */
export function isOverBudget({ budget }: Slo, outcomes: Outcomes): boolean {
  return badShare(outcomes) > budget;
}

/** Whether the share is above the budget, with more than a few bad events. */
export function isMissed(slo: Slo, outcomes: Outcomes): boolean {
  return isOverBudget(slo, outcomes) && outcomes.bad >= BAD_EVENTS_MIN;
}

/** By how many standard deviations the bad events are above the budget; negative if they are below it. */
export function budgetZ({ budget }: Slo, outcomes: Outcomes): number {
  const allowed = budget * eventsIn(outcomes);
  return allowed === 0 ? 0 : (outcomes.bad - allowed) / Math.sqrt(allowed);
}

/** Whether the events use the budget at least twice as fast as allowed, by more than chance. */
export function isClearlyMissed(slo: Slo, outcomes: Outcomes): boolean {
  const { budget } = slo;
  const isFast = badShare(outcomes) >= Math.min(2 * budget, (1 + budget) / 2);
  return isFast && isMissed(slo, outcomes) && deviance(outcomes, budget) >= G_MIN.miss;
}

/** Whether more than half of the nodes that have events are above the budget. */
export function missesOnMostNodes(slo: Slo, readings: readonly Counted[]): boolean {
  const own = byNode(readings)
    .map((one) => outcomesIn(slo, one))
    .filter((one) => eventsIn(one) > 0);
  return 2 * own.filter((one) => isOverBudget(slo, one)).length > own.length;
}

/** The sum of the shares by which the SLOs are above their budgets. */
export function excessOverBudgets(slos: readonly Slo[], readings: readonly Counted[]): number {
  return sumBy(slos, (slo) =>
    slo.judgesModel ? 0 : Math.max(0, badShare(outcomesIn(slo, readings)) - slo.budget),
  );
}

/** Each node's readings, in their order. */
export function byNode<T extends Counted>(readings: readonly T[]): readonly (readonly T[])[] {
  const nodes = [...new Set(readings.map(({ node }) => node))];
  return nodes.map((node) => readings.filter((one) => one.node === node));
}
