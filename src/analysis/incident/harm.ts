/** What counts as harm to clients, and what a period of it has cost. */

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

/** A period of harm. */
export interface Harm {
  readonly fromUs: number;
  readonly toUs: number;
  /** Only the harmed ones. */
  readonly seconds: readonly TrafficSecond[];
}

/** Without an action, less than this is no incident. */
const NOTABLE = { failed: 3, share: 0.01, seconds: 3 } as const;
/** Time for a new value to reach every node, and to be measured there. */
export const MEASURED_AFTER_US = 300_000;

export function endUsOf({ atS }: TrafficSecond): number {
  return atS * SECOND_US;
}

/** Whether a request failed in this second, or the latency objective was missed. */
export function isHarmed({ objectiveMs, errorBudget = 0 }: Clients, second: TrafficSecond): boolean {
  return failedShareOf(second) > errorBudget || (second.p95Ms ?? 0) > objectiveMs;
}

/**
 * Whether requests piled up in this second, so that harm may still come. If a capacity is measured, the traffic has to exceed it.
 * Otherwise the pile has to grow by more than chance explains.
 */
export function isOverloaded({ sent, succeeded, failed, capacity, agreedCapacity }: TrafficSecond): boolean {
  const growth = sent - succeeded - failed;
  if (capacity === null) return growth > 2 * Math.sqrt(sent);
  // A trial on all nodes may relieve them, but has cured nothing before the vote.
  return agreedCapacity === null || (sent > agreedCapacity && (growth > 0 || sent <= capacity));
}

/** Such a second is as bad as one with failures, in a service that never refuses a request. */
export function isMostlyLate({ late, succeeded }: TrafficSecond): boolean {
  return (late ?? 0) > Math.max(NOTABLE.failed, succeeded / 2);
}

/** When the harm had grown into an incident of its own. Undefined if it has not. */
export function notableSinceUs(
  { seconds }: Pick<Harm, "seconds">,
  errorBudget: number = 0,
): number | undefined {
  let failed = 0;
  for (const [at, second] of seconds.entries()) {
    // Chance alone takes a second just past its budget, so only the excess counts.
    failed += Math.max(0, second.failed - errorBudget * second.sent);
    if (isMostlyLate(second)) return endUsOf(second);
    if (failed >= Math.max(NOTABLE.failed, NOTABLE.share * second.sent) || at + 1 >= NOTABLE.seconds)
      return endUsOf(second);
  }
  return undefined;
}

/** Whether an unharmed second has followed the period. */
export function isOver({ seconds }: Clients, { toUs }: Harm): boolean {
  return toUs < (seconds.at(-1)?.atS ?? 0) * SECOND_US;
}

export interface ImpactWindow {
  readonly atUs: number;
  /** When its result was final; infinite until then. */
  readonly settledUs: number;
  /** The periods that the incident counts. */
  readonly harms: readonly Harm[];
  /** From when until when the value was in force that was chosen in response. */
  readonly changed?: readonly [fromUs: number, toUs: number] | undefined;
}

export function measureImpact(
  { seconds, objectiveMs, errorBudget }: Clients,
  { atUs, settledUs, harms, changed: [changedUs, replacedUs] = [Infinity, Infinity] }: ImpactWindow,
): Omit<
  Impact,
  | "suspects"
  | "lateSuspects"
  | "isRenewed"
  | "otherHarm"
  | "harmEndUs"
  | "capacityBefore"
  | "isBeyondCapacity"
> {
  const after = seconds.filter((one) => endUsOf(one) > atUs && endUsOf(one) <= settledUs);
  const [harmed, last] = [harms.flatMap((harm) => harm.seconds), after.at(-1)];
  // A second's figures outlast a cure that came within it, and a rewind should show this incident uncured.
  const own = harmed.filter((one) => endUsOf(one) > atUs);
  const shown =
    [own.filter((one) => endUsOf(one) <= changedUs), own].find(({ length }) => length > 0) ?? harmed;
  const [worst] = shown.toSorted((a, b) => b.failed - a.failed || (b.p95Ms ?? 0) - (a.p95Ms ?? 0));
  const latenciesMs = harmed.flatMap(({ p95Ms }) => p95Ms ?? []);
  const withValue = seconds.find(
    (one) =>
      endUsOf(one) >= changedUs + MEASURED_AFTER_US &&
      endUsOf(one) < replacedUs &&
      one.agreedCapacity !== null,
  );
  return {
    isMeasured: last !== undefined,
    failed: sumBy(harmed, ({ failed }) => failed),
    late: harmed.some(({ late }) => late === null) ? null : sumBy(harmed, ({ late }) => late ?? 0),
    harmedSeconds: harmed.length,
    isOnlyLate: harmed.slice(-NOTABLE.seconds).every(({ failed }) => failed === 0),
    isOverloaded: settledUs === Infinity && last !== undefined && isOverloaded(last),
    worstP95Ms: latenciesMs.length === 0 ? null : Math.max(...latenciesMs),
    objectiveMs,
    capacityAfter: withValue?.agreedCapacity ?? null,
    ...(errorBudget && [...harmed, ...after].some(({ failed }) => failed > 0)
      ? { usesErrorBudget: true }
      : {}),
    isSilent: last?.sent === 0,
    worstUs: worst ? endUsOf(worst) : null,
  };
}
