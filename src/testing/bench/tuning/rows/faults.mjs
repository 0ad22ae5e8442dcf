import { comparePolicies, playPhases } from "../phases.mjs";
import { measureFixedSize, NEAR_BEST } from "./grid.mjs";

const WITHIN_S = 45;

/** @type {import("./index.mjs").Row} */
export const faults = {
  id: "faults",
  title: "the same with two liars, a leader crash in the surge, and a partition after each later change",
  goal: `within ${WITHIN_S} s of each change, p95 is at most ${NEAR_BEST} times the grid's best, and all invariants hold.`,
  jobs: [measureFixedSize, playPhases],
  async measure(bench) {
    const teams = await comparePolicies(bench, { hasFaults: true });
    return teams.map((runs) =>
      runs.map(({ slowestS, violation }) => slowestS <= WITHIN_S && violation === undefined),
    );
  },
};
