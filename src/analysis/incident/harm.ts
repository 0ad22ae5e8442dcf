/** The periods in which clients were harmed, and what each cost. A second is harmed if a request failed or the latency objective was missed. */

import { SECOND_US } from "../../engine/base/index.ts";
import { sumBy } from "../../engine/numeric/index.ts";
import { failedShareOf } from "../cluster/picture-data.ts";
import type { TrafficSecond } from "../cluster/traffic.ts";
import type { Impact } from "./incident.ts";

export interface Clients {
  readonly seconds: readonly TrafficSecond[];
  readonly objectiveMs: number;
  /** The share of a second's requests that may fail without harm. */
  readonly errorBudget?: number | undefined;
}

export interface Harm {
  readonly fromUs: number;
  readonly toUs: number;
  /** Only the harmed ones. */
  readonly seconds: readonly TrafficSecond[];
}

/** Harm that returns within this time was not over. */
const RELAPSE_US = 2 * SECOND_US;
/** So few failures, so soon after the end, add to the cost but are no relapse. */
const STRAY = { share: 0.01, withinUs: 5 * SECOND_US } as const;
/** Without an action, less than this is no incident. */
const NOTABLE = { failed: 3, seconds: 3 } as const;

export function endUsOf({ atS }: TrafficSecond): number {
  return atS * SECOND_US;
}

/** Oldest first. Harm that returns after an action is a new period. */
export function findHarms(
  { seconds, objectiveMs, errorBudget = 0 }: Clients,
  actionsUs: readonly number[],
): readonly Harm[] {
  const harms: { fromUs: number; toUs: number; seconds: TrafficSecond[] }[] = [];
  for (const second of seconds) {
    if (failedShareOf(second) <= errorBudget && (second.p95Ms ?? 0) <= objectiveMs) continue;
    const [last, toUs] = [harms.at(-1), endUsOf(second)];
    const fromUs = toUs - SECOND_US;
    const hasAction = last !== undefined && actionsUs.some((us) => us >= last.toUs && us < toUs);
    const isStray = second.failed <= STRAY.share * second.sent && (second.p95Ms ?? 0) <= objectiveMs;
    if (last !== undefined && fromUs - last.toUs <= (hasAction ? 0 : isStray ? STRAY.withinUs : RELAPSE_US)) {
      if (!isStray || fromUs === last.toUs) last.toUs = toUs;
      last.seconds.push(second);
    } else harms.push({ fromUs, toUs, seconds: [second] });
  }
  return harms;
}

/** Such a second is as bad as one with failures, in a service that never refuses a request. */
export function isMostlyLate({ late, succeeded }: TrafficSecond): boolean {
  return (late ?? 0) > Math.max(NOTABLE.failed, succeeded / 2);
}

/** When the harm had grown into an incident of its own. Undefined if it has not. */
export function notableSinceUs({ seconds }: Harm, errorBudget: number = 0): number | undefined {
  let failed = 0;
  for (const [at, second] of seconds.entries()) {
    // Chance alone takes a second just past its budget, so only the excess counts.
    failed += Math.max(0, second.failed - errorBudget * second.sent);
    if (isMostlyLate(second)) return endUsOf(second);
    if (failed >= Math.max(NOTABLE.failed, STRAY.share * second.sent) || at + 1 >= NOTABLE.seconds)
      return endUsOf(second);
  }
  return undefined;
}

/** The part of a period that had been measured by then. */
export function harmUntil(harm: Harm, untilUs: number): Harm | undefined {
  const seconds = harm.seconds.filter((one) => endUsOf(one) <= untilUs);
  const last = seconds.at(-1);
  return last && { ...harm, toUs: Math.min(harm.toUs, endUsOf(last)), seconds };
}

/** Whether an unharmed second had followed by then. */
export function isOverAt({ seconds }: Clients, { toUs }: Harm, untilUs: number): boolean {
  return toUs + SECOND_US <= Math.min(untilUs, (seconds.at(-1)?.atS ?? 0) * SECOND_US);
}

export interface ImpactWindow {
  readonly atUs: number;
  readonly untilUs: number;
  readonly sinceUs: number;
  readonly harm: Harm | undefined;
  /** When a value was changed in response. */
  readonly changedUs?: number | undefined;
}

/** Time for a new value to reach every node, and to be measured there. */
export const MEASURED_AFTER_US = 300_000;

export function measureImpact({ seconds, objectiveMs, errorBudget }: Clients, window: ImpactWindow): Impact {
  const { atUs, untilUs, sinceUs, harm, changedUs = Infinity } = window;
  const after = seconds.filter((one) => endUsOf(one) > atUs && endUsOf(one) <= untilUs);
  const harmed = harm?.seconds ?? [];
  // A second's figures outlast a cure that came within it, and a rewind should show this incident uncured.
  const own = harmed.filter((one) => endUsOf(one) > atUs);
  const shown =
    [own.filter((one) => endUsOf(one) <= changedUs), own].find(({ length }) => length > 0) ?? harmed;
  const [worst] = shown.toSorted((a, b) => b.failed - a.failed || (b.p95Ms ?? 0) - (a.p95Ms ?? 0));
  const latenciesMs = harmed.flatMap(({ p95Ms }) => p95Ms ?? []);
  return {
    sinceUs,
    isMeasured: after.length > 0 || harm !== undefined,
    failed: sumBy(harmed, ({ failed }) => failed),
    late: harmed.some(({ late }) => late === null) ? null : sumBy(harmed, ({ late }) => late ?? 0),
    harmedSeconds: harmed.length,
    isOnlyLate: harmed.slice(-NOTABLE.seconds).every(({ failed }) => failed === 0),
    worstP95Ms: latenciesMs.length === 0 ? null : Math.max(...latenciesMs),
    objectiveMs,
    capacityBefore: seconds.findLast((one) => endUsOf(one) <= atUs)?.capacity ?? null,
    capacityAfter: after.find((one) => endUsOf(one) >= changedUs + MEASURED_AFTER_US)?.capacity ?? null,
    ...(errorBudget && [...harmed, ...after].some(({ failed }) => failed > 0)
      ? { usesErrorBudget: true }
      : {}),
    isSilent: after.at(-1)?.sent === 0,
    worstUs: worst ? endUsOf(worst) : null,
  };
}
