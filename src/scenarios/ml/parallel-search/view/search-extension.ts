/** Adds the teams' trials to the variables view. */

import type { ViewExtension } from "../../../../host/live-view.ts";
import { readSearches, type SearchReading } from "../readings/searches.ts";
import type { SearchRow } from "./search-assigns.ts";

/** Of a team that tries more, only the first trials are drawn. */
const TRIALS_SHOWN = 640;

export function createSearchExtension(): ViewExtension<"variables"> {
  return ({ world }) => ({
    searches: Object.fromEntries(
      readSearches(world.nodes).map((search) => [search.strategy, searchRow(search)]),
    ),
  });
}

function searchRow({ pid, agents, trials, trialsMax, lossOfBest, optimum }: SearchReading): SearchRow {
  const shown = trials.slice(0, TRIALS_SHOWN);
  return {
    pid,
    agents,
    trials: trials.length,
    trialsMax,
    places: shown.map(({ place }) => place),
    losses: shown.map(({ loss }) => loss),
    regrets: lossOfBest.slice(0, TRIALS_SHOWN),
    optimum,
  };
}
