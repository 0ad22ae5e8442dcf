/** What console entries have caused, up to the furthest moment that the run has reached. */

import type { LiveView } from "../live-view.ts";

const idsIn = (value: unknown): readonly string[] =>
  Array.isArray(value) ? value.filter((id) => typeof id === "string") : [];

export function createExchangesView(): LiveView<"exchanges"> {
  return {
    name: "exchanges",
    render(_run, _driving, params, timeline) {
      const [exchanges, unfolded] = [timeline?.exchanges, idsIn(params["unfolded"])];
      const sequences = idsIn(params["entries"]).map((id) => [
        id,
        exchanges?.sequenceOf(id, unfolded.includes(id)) ?? null,
      ]);
      // The page turns to each new entry, and need not ask for its diagram first.
      const newest = exchanges?.sequenceOf("", false);
      if (newest !== undefined) sequences.unshift([newest.entry, newest]);
      const outcomes = [...new Set([...idsIn(params["entries"]), newest?.entry ?? ""])].flatMap((id) => {
        const outcome = exchanges?.outcomeOf(id);
        return outcome === undefined ? [] : [[id, outcome] as const];
      });
      return {
        counts: exchanges?.counts() ?? {},
        sequences: Object.fromEntries(sequences),
        outcomes: Object.fromEntries(outcomes),
      };
    },
  };
}
