/** Who speaks for which interest, and with which limit. */

import { memoizeByObject } from "#beam/base/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import {
  type Interest,
  type InterestState,
  isSameGoal,
  type LiveStudy,
  type Loop,
  NO_INTEREST_STATE,
  type Tuning,
} from "../model/index.ts";

export function interestStateOf({ interests }: Tuning): InterestState {
  return interests ?? NO_INTEREST_STATE;
}

export function findInterest(
  { interests }: Pick<Loop, "interests">,
  id: string | undefined,
): Interest | undefined {
  return interests.find((one) => one.id === id);
}

/** The interest of the agent with this index. Each interest gets one agent first, and the next goes to the one furthest below its share. */
export function defaultInterest(interests: readonly Interest[], index: number): Interest | undefined {
  const { seats, counts } = seatingOf(interests);
  for (let seat = seats.length; seat <= index; seat++) {
    const total = sumBy(interests, ({ share }) => share);
    const deficits = interests.map(({ share }, at) => ((seat + 1) * share) / total - (counts[at] ?? 0));
    const chosen = seat < interests.length ? seat : deficits.indexOf(Math.max(...deficits));
    counts[chosen] = (counts[chosen] ?? 0) + 1;
    seats.push(chosen);
  }
  return interests[seats[index] ?? 0];
}

/** The seats given out so far. A seat depends only on those before it. */
const seatingOf = memoizeByObject((_: readonly Interest[]) => ({
  seats: [] as number[],
  counts: [] as number[],
}));

/**
 * The interest that an agent speaks for. Undefined in a run without interests. Agents are numbered from 1 at the
 * end of their names.
 */
export function interestOf(
  loop: Pick<Loop, "interests">,
  tuning: Tuning,
  agent: string,
): Interest | undefined {
  const { moved } = interestStateOf(tuning);
  return Object.hasOwn(moved, agent)
    ? findInterest(loop, moved[agent])
    : defaultInterest(loop.interests, Number(/\d+$/.exec(agent)?.[0] ?? 1) - 1);
}

export function limitOf(tuning: Tuning, { id, limit }: Interest): number | null {
  const { limits } = interestStateOf(tuning);
  return Object.hasOwn(limits, id) ? (limits[id] ?? null) : limit;
}

/** The share of the limit by which a value is past it; negative within it, and without a limit. */
export function excessOverLimit({ goal }: Interest, limit: number | null, value: number): number {
  if (limit === null) return Number.NEGATIVE_INFINITY;
  return ((value - limit) * (goal.isMaximized ? -1 : 1)) / (Math.abs(limit) || Math.abs(value) || 1);
}

/** The study with this interest as its objective. Without an interest, or for the one of its objective, it is the study itself. */
export function studySeenBy(interest: Interest | undefined, study: LiveStudy): LiveStudy {
  return interest === undefined || isSameGoal(interest.goal, study.objective)
    ? study
    : { ...study, objective: interest.goal, target: null };
}
