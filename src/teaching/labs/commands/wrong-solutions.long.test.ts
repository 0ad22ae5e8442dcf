/** Every wrong solution of every built-in lab, through the real `mabeam lab check`. `LAB=<id>` chooses one lab. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { runBinary } from "../../../dev/testkit/binary.ts";
import { testSeeds } from "../../../dev/testkit/seeds.ts";
import { NEWEST_EDITION } from "../../../engine/world/edition.ts";
import { replayOf } from "../loader/testkit/replay.ts";
import { labFileOf, mistakesOf, TESTED_LABS } from "../loader/testkit/solutions.ts";

/** The first seed of a check. A mistake names the stage and the check that catch it from seed 1. */
const FIRST_SEEDS = testSeeds([1]);

describe.each(TESTED_LABS)("$id", (entry) => {
  it.each(mistakesOf(entry))(
    "a solution that $title fails on a seed whose journal replays",
    async (solution) => {
      const cwd = mkdtempSync(join(tmpdir(), "mabeam-wrong-"));
      onTestFinished(() => rmSync(cwd, { recursive: true }));
      writeFileSync(join(cwd, solution.fileName), solution.text);
      for (const seed of FIRST_SEEDS) {
        const stage = seed === 1 ? `--stage ${solution.stage} ` : "";
        const options = `${stage}--seed ${seed} --timeout 3000 --save failure.json --json`;
        const { exitCode, stdout } = await runBinary(
          `lab check ${entry.id} ${solution.fileName} ${options}`,
          { cwd },
        );
        const { error, stages } = JSON.parse(stdout);
        expect({ exitCode, error }, `from seed ${seed}`).toEqual({ exitCode: 1, error: null });
        const { failure } = stages.find(({ passed }: { passed: boolean }) => !passed);
        if (seed === 1) expect(failure.check).toBe(solution.check);
        const { check, cause, atUs } = failure;
        const run = JSON.parse(readFileSync(join(cwd, "failure.json"), "utf8"));
        expect(run.parameters).toMatchObject({ edition: NEWEST_EDITION });
        const replayed = await replayOf({ ...failure, run }, { lab: labFileOf(entry), solution });
        expect(replayed).toEqual({ check, cause, atUs, hash: run.hash });
      }
    },
  );
});
