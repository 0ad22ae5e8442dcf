/**
 * Every built-in lab passes its right solutions, and fails its starters and idle ones. `LAB=<id>` chooses one lab.
 * The wrong solutions are in `cli/labs/wrong-solutions.long.test.ts`.
 */

import { describe, expect, it } from "vitest";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { loadLab, loadSolution } from "./load-lab.ts";
import { checkSolution, failedCheck } from "./testkit/small-lab.ts";
import { idleSolutionsOf, labFileOf, referencesOf, startersOf, TESTED_LABS } from "./testkit/solutions.ts";

const REFERENCE_SEEDS = testSeeds([1], 5);

describe.each(TESTED_LABS)("$id", (entry) => {
  const lab = loadLab(labFileOf(entry));

  it.each(referencesOf(entry))("$title gets full marks on each seed", async (solution) => {
    const session = await loadSolution(lab, solution);
    for (const seed of REFERENCE_SEEDS) {
      const { score, stages } = checkSolution(session, { seed, seeds: 1 });
      expect(
        stages.flatMap(({ id, failure }) => (failure ? `${id}, seed ${seed}: ${failure.cause}` : [])),
      ).toEqual([]);
      expect(score).toBe(100);
    }
  });

  it.each(startersOf(entry))("$title loads and fails", async (solution) => {
    const session = await loadSolution(lab, solution);
    expect(lab.stages.findLast(({ id }) => failedCheck(session, id) !== undefined)).toBeDefined();
  });

  it.each(idleSolutionsOf(lab))("$title fails every stage", async (solution) => {
    const session = await loadSolution(lab, solution);
    expect(lab.stages.map(({ id }) => failedCheck(session, id))).not.toContain(undefined);
  });
});
