/**
 * Formats the measured value (the level) of a goal. A goal is either the metric that the agents tune, which has no limit, or a
 * constraint, which has one. A breach is a period in which a constraint was past its limit by more than the margin of error.
 */

import type { GoalLevel, NamedGoal } from "./goal-levels.ts";

type Limited = Pick<NamedGoal, "unit" | "limit" | "isMaximized">;

function withUnit(value: number, unit: string): string {
  return `${String(value).replace(/^-/, "−")}${unit === "" || unit === "%" ? "" : " "}${unit}`;
}

/** "86%". It has as many digits as it takes to differ from the limit. */
export function levelText({ unit, limit }: Limited, level: number | null): string {
  if (level === null) return "–";
  const rounded = (unit === "%" ? [2, 3, 4] : [3, 4, 5]).map((digits) => Number(level.toPrecision(digits)));
  const isDistinct = (value: number): boolean => value !== limit && (unit !== "%" || value !== 100);
  return withUnit(rounded.find(isDistinct) ?? (rounded[0] as number), unit);
}

/** A constraint's limit, as in "at least 90%". Empty for a goal without a limit. */
export function limitText({ unit, limit, isMaximized }: Limited): string {
  return limit === null ? "" : `at ${isMaximized ? "least" : "most"} ${withUnit(limit, unit)}`;
}

function beyondText({ unit, limit, isMaximized }: Limited): string {
  return `${isMaximized ? "below" : "above"} the limit of ${withUnit(limit ?? 0, unit)}`;
}

/** Whether a level is on the wrong side of the limit. Within the margin of error, that is not yet a breach. */
export function isBeyondLimit({ limit, isMaximized }: Limited, level: number | null): boolean {
  return limit !== null && level !== null && (isMaximized ? level < limit : level > limit);
}

/** "86%, below the limit of 90%", for the level of a breach. */
export function breachText(goal: Limited, level: number | null): string {
  return `${levelText(goal, level)}, ${beyondText(goal)}`;
}

/** The level during the newest breach, or else that of the whole time span. An average over a long span could hide a breach. */
export function shownLevel(goal: GoalLevel): number | null {
  return goal.breaches.at(-1)?.level ?? goal.level;
}

/** A goal's name and level, as in "mean cost 0.0018 USD". A constraint adds how it stands to its limit: "93% (limit: at least 90%)". */
export function goalLevelText(goal: GoalLevel): string {
  const level = shownLevel(goal);
  const figure = `${goal.name} ${levelText(goal, level)}`;
  if (goal.limit === null) return figure;
  if (goal.breaches.length > 0) return `${figure} (${beyondText(goal)})`;
  return `${figure} (${isBeyondLimit(goal, level) ? `within the margin of error of the limit of ${withUnit(goal.limit, goal.unit)}` : `limit: ${limitText(goal)}`})`;
}

/** Of the newest breach: "since 31 s" or "from 31 to 40 s". Empty without one. */
export function breachTimeText({ breaches }: GoalLevel): string {
  const breach = breaches.at(-1);
  if (breach === undefined) return "";
  const fromS = Math.floor(breach.fromUs / 1e6);
  return breach.toUs === null ? `since ${fromS} s` : `from ${fromS} to ${Math.ceil(breach.toUs / 1e6)} s`;
}
