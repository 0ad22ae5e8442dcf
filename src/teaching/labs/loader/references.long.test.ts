/** Each built-in lab over many seeds: its references pass 200, and a check on new seeds catches each of its mistakes. */

import { describe, expect, it } from "vitest";
import { todaysSeeds, todaysShare } from "../../../dev/testkit/rotation.ts";
import { runSeed } from "../model/check.ts";
import { loadLab, loadSolution } from "./load-lab.ts";
import { checkSolution } from "./testkit/check-solution.ts";
import { replayOf } from "./testkit/replay.ts";
import { labFileOf, mistakesOf, referencesOf, TESTED_LABS } from "./testkit/solutions.ts";

const SEEDS = todaysSeeds(200, 40);

describe.each(TESTED_LABS)("$id", (entry) => {
  const labFile = labFileOf(entry);
  const lab = loadLab(labFile);

  it.each(referencesOf(entry))("$title passes every stage", { timeout: 900_000 }, async (solution) => {
    const session = await loadSolution(lab, solution);
    const failures = lab.stages.flatMap(({ id }) =>
      SEEDS.flatMap((seed) => {
        const { violation } = runSeed(session, id, seed);
        return violation === undefined ? [] : `${id}, seed ${seed}: ${violation.cause}`;
      }),
    );
    expect(failures).toEqual([]);
  });

  it.each(todaysShare(mistakesOf(entry), 3))(
    "a solution that $title fails, and its journal replays",
    async (solution) => {
      const session = await loadSolution(lab, solution);
      const options = { seed: 1_000 * (SEEDS[0] ?? 1) };
      let failure = null;
      for (const id of new Set([solution.stage, ...lab.stages.map((stage) => stage.id)]))
        failure ??= checkSolution(session, { ...options, stages: [id] }).stages[0]?.failure;
      expect(failure).not.toBeNull();
      const { check, cause, atUs, run } = failure;
      expect(await replayOf(failure, { lab: labFile, solution })).toEqual({
        check,
        cause,
        atUs,
        hash: run.hash,
      });
    },
  );
});
