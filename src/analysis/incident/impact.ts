/** Measures an incident's impact: what the clients got during it, and the cluster's capacity before it and after the response. */

import { SECOND_US } from "../../engine/base/index.ts";
import { endUsOf, isOver, MEASURED_AFTER_US, measureImpact } from "./harm.ts";
import { explainPeriod, type FollowedAction, type History, suspectedActions } from "./history.ts";
import type { Impact, Suspect } from "./incident.ts";
import type { Period } from "./periods.ts";

export interface ImpactSpan {
  readonly atUs: number;
  readonly settledUs: number;
  /** The periods of harm whose cost is attributed to this incident. */
  readonly counted: readonly Period<FollowedAction>[];
  /** The periods in which the incident may have had a part, including the `counted` ones. */
  readonly involved: readonly Period<FollowedAction>[];
  /** When a value was changed in response. */
  readonly changedUs?: number | undefined;
}

/** When the last of the periods ended; infinite while it goes on, and undefined if there are no periods. */
export function harmEndUsOf(
  { clients }: History,
  periods: readonly Period<FollowedAction>[],
): number | undefined {
  const last = periods.at(-1);
  return last && clients && (isOver(clients, last) ? last.toUs : Infinity);
}

/** When the agreed value of a live variable changed, in order of time. */
function changesUsOf({ proposals }: History): readonly number[] {
  return proposals
    .flatMap(({ source, activeUs, rolledBackUs }) =>
      source === "live" ? [activeUs ?? [], rolledBackUs ?? []].flat() : [],
    )
    .sort((a, b) => a - b);
}

/** The part of a period that can have caused its failed requests. Where some failures are normal, its cost includes the late answers. */
export function untilLastFailure(
  { clients }: History,
  period: Period<FollowedAction>,
): Period<FollowedAction> {
  const last = period.seconds.findLast(({ failed }) => failed > 0);
  return last && !clients?.errorBudget ? { ...period, toUs: endUsOf(last) } : period;
}

function suspectsOf(
  history: History,
  periods: ImpactSpan["counted"],
): Pick<Impact, "suspects" | "lateSuspects"> {
  const failing = periods.filter(({ seconds }) => seconds.some(({ failed }) => failed > 0));
  const listOf = (some: typeof periods): readonly Suspect[] =>
    some.flatMap((one) => explainPeriod(history, one).suspects);
  const suspects = listOf(
    failing.length > 0 ? failing.map((one) => untilLastFailure(history, one)) : periods,
  );
  const lateSuspects = listOf(periods).filter(({ noun }) => !suspects.some((one) => one.noun === noun));
  return { suspects, lateSuspects };
}

function isRenewed(history: History, [first]: ImpactSpan["counted"]): boolean {
  const faults = first ? suspectedActions(history, first) : [];
  return history.periods.some(
    ({ toUs, owner, seconds }) =>
      toUs <= (first?.fromUs ?? 0) &&
      owner !== undefined &&
      faults.includes(owner) &&
      seconds.some(({ failed }) => failed > 0),
  );
}

export function readImpact(history: History, span: ImpactSpan): Impact | null {
  const { clients, periods } = history;
  if (clients === undefined) return null;
  const { atUs, settledUs, counted, involved, changedUs = Infinity } = span;
  const changesUs = changesUsOf(history);
  // A figure from before the last change belongs to an earlier value.
  const agreedUs = (changesUs.findLast((us) => us < atUs) ?? -Infinity) + MEASURED_AFTER_US;
  const before = clients.seconds.findLast(
    (one) => endUsOf(one) <= atUs && endUsOf(one) >= agreedUs && one.agreedCapacity !== null,
  );
  const first = clients.seconds.find((one) => endUsOf(one) >= atUs + SECOND_US / 2);
  const changed = [changedUs, changesUs.find((us) => us > changedUs) ?? Infinity] as const;
  const other = periods.find(
    (one) => !counted.includes(one) && one.toUs > atUs && one.fromUs + SECOND_US <= settledUs,
  );
  const shared = involved.find((one) => !counted.includes(one));
  const harmEndUs = harmEndUsOf(history, involved) ?? Infinity;
  return {
    ...measureImpact(clients, { atUs, settledUs, harms: counted, changed }),
    // The capacity afterwards is reported only for a change of a live variable. A training setting has no effect on it.
    ...(!changesUs.includes(changedUs) && { capacityAfter: null }),
    ...suspectsOf(history, counted),
    isRenewed: isRenewed(history, counted),
    ...(other && { otherHarm: { countedAtUs: shared ? (shared.owner?.atUs ?? shared.fromUs) : null } }),
    harmEndUs: harmEndUs === Infinity ? null : harmEndUs,
    capacityBefore: before?.agreedCapacity ?? null,
    isBeyondCapacity: (first?.sent ?? 0) > (before?.agreedCapacity ?? Infinity),
  };
}
