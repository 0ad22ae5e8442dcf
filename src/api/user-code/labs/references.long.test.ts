/**
 * Every built-in lab passes its right solutions, and fails its starters, idle ones and shortcuts. `LAB=<id>` chooses one lab.
 * The wrong solutions are in `cli/labs/wrong-solutions.long.test.ts`.
 */

import { describe, expect, it } from "vitest";
import { INTERFACE, RUNS } from "#analysis/labs/lab.ts";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { loadLab, loadSolution } from "./load-lab.ts";
import { checkSolution, failedCheck } from "./testkit/small-lab.ts";
import {
  idleSolutionsOf,
  labFileOf,
  listShortcuts,
  referencesOf,
  startersOf,
  TESTED_LABS,
} from "./testkit/solutions.ts";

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

  it.each(listShortcuts(entry, lab))(
    "a solution that $title earns nothing after the first stage",
    async (solution) => {
      const session = await loadSolution(lab, solution);
      const checks = lab.stages.slice(1).map(({ id }) => [id, failedCheck(session, id)]);
      // A shortcut that crashes or answers in the wrong form would prove nothing about the stage.
      expect(checks.filter(([, check]) => [undefined, RUNS.id, INTERFACE.id].includes(check))).toEqual([]);
    },
  );

  if (entry.id === "raft-election")
    it("an election without messages fails the first stage too", async () => {
      const session = await loadSolution(lab, listShortcuts(entry, lab)[0]);
      expect(failedCheck(session, "no-faults")).toBe("leader_elected");
    });
});
