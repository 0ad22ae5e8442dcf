/** Text and figures for a search: team names, and when a team got close enough to the optimum. */

import { listed } from "#beam/base/index.ts";
import type { TopicOutcome } from "#dashboard/parts/picture/contract.ts";
import { counted } from "#dashboard/parts/widgets/words.ts";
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

const METHODS: Readonly<Record<string, readonly [winning: string, losing: string]>> = {
  random: ["By luck, random search", "random search"],
  alone: ["Each by itself, the hill climbers", "hill climbing"],
  together: ["By sharing results, one team", "the coordinated search"],
};

export function searchOutcome(searches: Readonly<Record<string, SearchRow>>): TopicOutcome {
  const [first, ...others] = Object.entries(searches)
    .map(([team, search]) => ({ team, trials: search.trials, needed: trialsNeeded(search) }))
    .sort((a, b) => (a.needed ?? Number.MAX_VALUE) - (b.needed ?? Number.MAX_VALUE));
  if (!first?.needed) {
    const isOver = first !== undefined && Object.values(searches).every((one) => one.trials >= one.trialsMax);
    return isOver
      ? { tone: "warning", text: "No team came close to the best learning rate." }
      : { tone: "pending", text: "Three teams look for the learning rate with the lowest loss." };
  }
  const rest = others.map(
    ({ team, trials, needed }) =>
      `${METHODS[team]?.[1]} ${needed ? `took ${needed}` : `has not found it in ${trials}`}`,
  );
  return {
    tone: first.team === "together" ? "good" : "neutral",
    text: `${METHODS[first.team]?.[0]} found the best learning rate in ${counted(first.needed, "trial")}; ${listed(rest)}.`,
  };
}
