/** In the labs whose bugs need the most exact timing, a grade does not depend on the grader's seeds. `LAB=<id>` chooses one. */

import { describe, expect, it } from "vitest";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { loadLab, loadSolution } from "./load-lab.ts";
import { checkSolution, failedCheck } from "./testkit/small-lab.ts";
import { labFileOf, mistakesOf, referencesOf, TESTED_LABS } from "./testkit/solutions.ts";

const [FIRST] = testSeeds([1000]);
/** The first seed of each of ten sets that do not overlap. */
const SETS = Array.from({ length: 10 }, (_, index) => FIRST + 100 * index);
const CHOSEN = TESTED_LABS.filter(({ id }) =>
  ["at-most-once-rpc", "primary-backup", "fencing-lock"].includes(id),
);

describe.each(CHOSEN)("$id", { timeout: 600_000 }, (entry) => {
  const lab = loadLab(labFileOf(entry));

  it.each(referencesOf(entry))("$title keeps full marks on ten sets of seeds", async (solution) => {
    const session = await loadSolution(lab, solution);
    expect(SETS.filter((seed) => checkSolution(session, { seed }).score < 100)).toEqual([]);
  });

  it.each(mistakesOf(entry))("a solution that $title loses marks on ten sets of seeds", async (solution) => {
    const session = await loadSolution(lab, solution);
    const stages = [...new Set([solution.stage, ...lab.stages.map(({ id }) => id)])];
    const passes = (seed) => stages.every((stage) => failedCheck(session, stage, seed) === undefined);
    expect(SETS.filter(passes)).toEqual([]);
  });
});
