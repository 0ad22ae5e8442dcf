// @module-tag slowest
/**
 * Every wrong solution of every built-in lab fails its check, and the failure's journal replays. `LAB=<id>` chooses one lab.
 *
 * Starting `mabeam lab check`, shrinking a failure and replaying it each cost more than finding it. So the full suite replays one
 * mistake of each right solution. It uses the command for those of the first lab, and for mistakes that break the run itself.
 * The soak does all of that for every mistake.
 */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { RUNS } from "#analysis/labs/lab.ts";
import { loadLab, loadSolution } from "#api/user-code/labs/load-lab.ts";
import { replayOf } from "#api/user-code/labs/testkit/replay.ts";
import { checkSolution, failedCheck } from "#api/user-code/labs/testkit/small-lab.ts";
import { labFileOf, mistakesOf, TESTED_LABS } from "#api/user-code/labs/testkit/solutions.ts";
import { runBinary } from "#testing/testkit/binary.ts";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { journalText, reportOfMessage } from "./check-confined.ts";
import { parseMessage } from "./protocol.ts";

/** The first seed of a check. A mistake names the stage and the check that catch it from seed 1. */
const FIRST_SEEDS = testSeeds([1]);

const firstFailureOf = (stages) => stages.find(({ passed }) => !passed)?.failure;

async function checkByCommand(entry, solution, seed: number) {
  const cwd = mkdtempSync(join(tmpdir(), "mabeam-wrong-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(join(cwd, solution.fileName), solution.text);
  const stage = seed === 1 ? `--stage ${solution.stage} ` : "";
  const options = `${stage}--seed ${seed} --timeout 3000 --save failure.json --json`;
  const command = `lab check ${entry.id} ${solution.fileName} ${options}`;
  const { exitCode, stdout } = await runBinary(command, { cwd });
  const { error, stages } = JSON.parse(stdout);
  expect({ exitCode, error }, `from seed ${seed}`).toEqual({ exitCode: 1, error: null });
  return { failure: firstFailureOf(stages), journal: readFileSync(join(cwd, "failure.json"), "utf8") };
}

/** The command's check, message, verdict and journal, without its processes and its shrinking. */
async function checkInThisThread(entry, solution) {
  const file = labFileOf(entry);
  const session = await loadSolution(loadLab(file), solution);
  const lab = { info: session.lab.info, file };
  const seeds = { seed: 1, stages: [solution.stage] };
  const result = checkSolution(session, { ...seeds, shrinkTriesMax: 0 });
  const line = JSON.stringify({ type: "result", stages: result.stages });
  const { error, stages } = reportOfMessage(lab, seeds, parseMessage(line));
  expect(error).toBeNull();
  const failure = firstFailureOf(stages);
  expect(failure, "a stage fails").toBeDefined();
  return { failure, journal: journalText(failure, lab, solution) };
}

describe.each(TESTED_LABS)("$id", (entry) => {
  const mistakes = mistakesOf(entry);

  it.each(mistakes)("a solution that $title fails on a seed", async (solution) => {
    const isFirst = solution === mistakes.find(({ fileName }) => fileName === solution.fileName);
    for (const seed of FIRST_SEEDS) {
      const needsCommand = seed !== 1 || solution.check === RUNS.id || (isFirst && entry === TESTED_LABS[0]);
      if (!needsCommand && !isFirst) {
        const session = await loadSolution(loadLab(labFileOf(entry)), solution);
        expect(failedCheck(session, solution.stage)).toBe(solution.check);
        continue;
      }
      const { failure, journal } = await (needsCommand
        ? checkByCommand(entry, solution, seed)
        : checkInThisThread(entry, solution));
      if (seed === 1) expect(failure.check).toBe(solution.check);
      const { check, cause, atUs } = failure;
      const run = JSON.parse(journal);
      const replayed = await replayOf({ ...failure, run }, { lab: labFileOf(entry), solution });
      expect(replayed).toEqual({ check, cause, atUs, hash: run.hash });
    }
  });
});
