/** Adds the teams' trials to the Tuning view. */

import type { ViewExtension } from "#worker/live-view.ts";
import type { Notebook } from "../model/index.ts";
import { readSearches } from "../readings/searches.ts";
import type { SearchRow } from "./search-assigns.ts";

/** Of a team that tries more, only the first trials are drawn. */
const TRIALS_SHOWN = 640;

export function createSearchExtension(): ViewExtension<"tuning"> {
  return ({ world }) => ({
    searches: Object.fromEntries(
      readSearches(world.nodes).map((search) => [search.strategy, searchRow(search)]),
    ),
  });
}

function searchRow({ agents, trials, trialsMax, lossOfBest, optimum }: Notebook): SearchRow {
  const shown = trials.slice(0, TRIALS_SHOWN);
  return {
    agents,
    trials: trials.length,
    trialsMax,
    places: shown.map(({ place }) => place),
    searchers: shown.map(({ agent }) => agent),
    regrets: lossOfBest.slice(0, TRIALS_SHOWN),
    optimum,
  };
}
