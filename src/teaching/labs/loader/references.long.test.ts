/** Every built-in lab passes its references and fails everything else. `LAB=<id>` chooses one lab. */

import { describe, expect, it } from "vitest";
import { testSeeds } from "../../../dev/testkit/seeds.ts";
import { loadLab, loadSolution } from "./load-lab.ts";
import { checkSolution, failedCheck } from "./testkit/check-solution.ts";
import { replayOf } from "./testkit/replay.ts";
import {
  idleSolutionsOf,
  labFileOf,
  mistakesOf,
  referencesOf,
  startersOf,
  TESTED_LABS,
} from "./testkit/solutions.ts";

const REFERENCE_SEEDS = testSeeds([1, 2, 3, 4, 5]);
/** The first seed of a check. A mistake names the stage and the check that catch it from seed 1. */
const FIRST_SEEDS = testSeeds([1]);

describe.each(TESTED_LABS)("$id", (entry) => {
  const labFile = labFileOf(entry);
  const lab = loadLab(labFile);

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

  it.each(mistakesOf(entry))(
    "a solution that $title fails on a seed whose journal replays",
    async (solution) => {
      const session = await loadSolution(lab, solution);
      for (const seed of FIRST_SEEDS) {
        const failureIn = (id) => checkSolution(session, { seed, stages: [id] }).stages[0].failure;
        let failure = failureIn(solution.stage);
        if (seed === 1) expect(failure?.check).toBe(solution.check);
        for (const { id } of lab.stages) if (id !== solution.stage) failure ??= failureIn(id);
        expect(failure, `from seed ${seed}`).not.toBeNull();
        const { check, cause, atUs, run } = failure;
        expect(await replayOf(failure, { lab: labFile, solution })).toEqual({
          check,
          cause,
          atUs,
          hash: run.hash,
        });
      }
    },
  );
});
