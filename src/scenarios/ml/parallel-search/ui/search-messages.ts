/** Text and figures for a search: team names, and when a team got close enough to the optimum. */
import type { SearchRow } from "../view/search-assigns.ts";

export const TEAM_TITLES: Readonly<Record<string, string>> = {
  random: "Random search",
  alone: "Independent hill climbing",
  together: "Coordinated search",
};

/** A value with at most this regret counts as found. */
export const CLOSE_ENOUGH = 0.05;

/** Trials until the best value was close enough; null while it is not. */
export function trialsNeeded({ regrets }: SearchRow): number | null {
  const at = regrets.findIndex((regret) => regret <= CLOSE_ENOUGH);
  return at < 0 ? null : at + 1;
}

export function percentText(share: number): string {
  return `${share > 0 && share < 0.01 ? "< 1" : Math.round(share * 100)}%`;
}

export function standingText(search: SearchRow): string {
  const { trials, trialsMax, regrets } = search;
  const best = regrets.at(-1);
  if (best === undefined) return "No trials yet.";
  return `${trials} of ${trialsMax} trials · regret ${percentText(best)}`;
}
