/** The levels of tuned metrics and constraints in words. */

import type { NamedGoal } from "./goal-levels.ts";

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

/** "at least 90%". Empty for a tuned metric. */
export function limitText({ unit, limit, isMaximized }: Limited): string {
  return limit === null ? "" : `at ${isMaximized ? "least" : "most"} ${withUnit(limit, unit)}`;
}

/** "86%, below the limit of 90%", for the level of a breach. */
export function breachText(goal: Limited, level: number | null): string {
  const limit = withUnit(goal.limit ?? 0, goal.unit);
  return `${levelText(goal, level)}, ${goal.isMaximized ? "below" : "above"} the limit of ${limit}`;
}
