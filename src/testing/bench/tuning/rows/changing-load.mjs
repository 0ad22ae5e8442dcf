import { comparePolicies, playPhases } from "../phases.mjs";
import { measureFixedSize, NEAR_BEST } from "./grid.mjs";

const WITHIN_S = 30;

/** @type {import("./index.mjs").Row} */
export const changingLoad = {
  id: "load",
  title: "normal traffic, tenfold, normal again, slow nodes",
  goal: `within ${WITHIN_S} s of each change, p95 is at most ${NEAR_BEST} times the grid's best; in the surge, at most half as many requests are late or fail as with tuning=off.`,
  jobs: [measureFixedSize, playPhases],
  async measure(bench) {
    const teams = await comparePolicies(bench, { hasFaults: false });
    return teams.map((runs) =>
      runs.map(
        ({ slowestS, surge, untunedSurge, violation }) =>
          slowestS <= WITHIN_S && surge <= untunedSurge / 2 && violation === undefined,
      ),
    );
  },
};
