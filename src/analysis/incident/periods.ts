/**
 * Groups the seconds in which clients were harmed (requests failed or were late) into periods, and finds when each action's result
 * became final.
 *
 * Invariants
 * - Each harmed second is in exactly one period, and its cost is attributed to one incident.
 * - A later second never changes a final result: harm that returns is a new period.
 */

import { SECOND_US } from "../../engine/base/index.ts";
import type { TrafficSecond } from "../cluster/traffic.ts";
import { type Clients, endUsOf, type Harm, isHarmed, isOverloaded, notableSinceUs } from "./harm.ts";

/** What `divideHarm` needs to know of an action. */
export interface Awaited {
  readonly atUs: number;
  /** When the cluster had finished its response to the action; infinite until then. */
  readonly doneUs: number;
  readonly affectsClients: boolean;
  /** When the action's fault ended; infinite while it is in effect. */
  readonly endedUs: number;
  /** Harm that shows when a fault ends belongs to that fault, and not to its cure. */
  readonly isCure: boolean;
  /** Whether it is a traffic surge. A surge's result stays open until any harm has ended, and it is the preferred owner of a period. */
  readonly isSurge: boolean;
  /**
   * For a fault that the cluster does not repair, such as packet loss: the second after its end. Without harm, its result stays
   * open until then.
   */
  readonly watchedUntilUs?: number | undefined;
}

export interface Period<A> extends Harm {
  /** The actions that can affect clients and whose result was open when it began, oldest first. */
  readonly open: readonly A[];
  /** The open action to which the period's cost is attributed. Without one, the period is an incident of its own, or too small to report. */
  readonly owner: A | undefined;
  /** When the period became large enough to report; undefined while it is too small. */
  readonly notableUs?: number | undefined;
}

export interface Division<A> {
  readonly periods: readonly Period<A>[];
  /** When each action's result became final. Actions whose result is still open are absent. */
  readonly settledUs: ReadonlyMap<A, number>;
}

interface Growing<A> {
  fromUs: number;
  toUs: number;
  seconds: TrafficSecond[];
  open: readonly A[];
  owner: A | undefined;
  notableUs?: number | undefined;
}

/** A period that is still too small to report is continued if harm returns within this time. */
const RELAPSE_US = 2 * SECOND_US;
/** The share of late answers that is worth telling during a surge. It is twice what a p95 objective allows. */
const LATE_SHARE = 0.1;

/** The end of the first whole second after an action. Only that can show that the action has done no harm. */
export function measuredUs(atUs: number): number {
  return (Math.ceil(atUs / SECOND_US) + 1) * SECOND_US;
}

/** Finds the periods of harm, and when each action's result became final. `actions` must be in order of time. */
export function divideHarm<A extends Awaited>(
  clients: Clients,
  actions: readonly A[],
  nowUs: number,
): Division<A> {
  const periods: Growing<A>[] = [];
  const settledUs = new Map<A, number>();
  let open: readonly A[] = [];
  let next = 0;
  for (const second of clients.seconds) {
    const endUs = endUsOf(second);
    for (let one = actions[next]; one !== undefined && one.atUs < endUs; one = actions[++next])
      open = [...open, one];
    const isBad = isHarmed(clients, second);
    if (isBad) {
      const period = addSecond(
        periods,
        second,
        open.filter((one) => one.affectsClients),
      );
      const mustReport = actions.some((one) => mustReportHarm(one, second, periods, clients));
      period.notableUs ??= mustReport ? endUs : notableSinceUs(period, clients.errorBudget);
    }
    open = open.filter((action) => {
      const { atUs, affectsClients, isSurge, watchedUntilUs = 0 } = action;
      const isOwnHarm = isBad && (isSurge || periods.at(-1)?.owner === action);
      // The overload of an earlier harm says nothing about this action.
      const mayHarm = affectsClients && !isBad && second.sent > 0 && isOverloaded(second);
      if (endUs < measuredUs(atUs) || isOwnHarm || mayHarm) return true;
      const hasHarmed = periods.some(({ owner }) => owner === action);
      const doneUs = Math.max(endUs, action.doneUs, hasHarmed ? 0 : watchedUntilUs);
      if (doneUs > nowUs || doneUs >= endUs + SECOND_US) return true;
      settledUs.set(action, doneUs);
      return false;
    });
  }
  return { periods, settledUs };
}

/**
 * Whether a harmed second must be reported however small, because an ongoing fault's cards would otherwise claim no harm. That
 * holds during a surge for the first harm, and for a second in which a tenth of the answers are late, as in a harmful trial. It
 * also holds for a failure during a fault that the cluster does not repair.
 */
function mustReportHarm<A extends Awaited>(
  { atUs, endedUs, isSurge, watchedUntilUs }: A,
  second: TrafficSecond,
  periods: readonly Growing<A>[],
  { errorBudget }: Clients,
): boolean {
  if (atUs >= endUsOf(second) || endedUs < endUsOf(second)) return false;
  return isSurge
    ? (second.late ?? 0) >= LATE_SHARE * second.sent ||
        !periods.some(({ toUs, owner, notableUs }) => toUs > atUs && (owner ?? notableUs))
    : watchedUntilUs !== undefined && second.failed > 0 && !errorBudget;
}

function addSecond<A extends Awaited>(
  periods: Growing<A>[],
  second: TrafficSecond,
  open: readonly A[],
): Growing<A> {
  const [last, toUs] = [periods.at(-1), endUsOf(second)];
  const fromUs = toUs - SECOND_US;
  const owner = open.find(({ isSurge }) => isSurge) ?? open.findLast(({ isCure }) => !isCure) ?? open.at(-1);
  const isUntold = last !== undefined && !last.owner && last.notableUs === undefined;
  // A few late answers just before an action are not that action's cost.
  const continues = isUntold ? !owner && fromUs - last.toUs <= RELAPSE_US : last?.toUs === fromUs;
  const period: Growing<A> =
    last !== undefined && continues ? last : { fromUs, toUs, seconds: [], open, owner };
  if (period !== last) periods.push(period);
  period.toUs = toUs;
  period.seconds.push(second);
  return period;
}
