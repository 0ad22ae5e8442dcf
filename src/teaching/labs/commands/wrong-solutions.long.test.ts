/**
 * Every wrong solution of every built-in lab fails its check, and the failure's journal replays. `LAB=<id>` chooses one lab.
 *
 * `mabeam lab check` starts two processes, and shrinks the failure, each of which costs more than finding it. So the gate uses
 * the command for one mistake of each right solution, and for those that break the run itself. The soak uses it for all.
 */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { runBinary } from "../../../dev/testkit/binary.ts";
import { testSeeds } from "../../../dev/testkit/seeds.ts";
import { NEWEST_EDITION } from "../../../engine/world/edition.ts";
import { loadLab, loadSolution } from "../loader/load-lab.ts";
import { checkSolution } from "../loader/testkit/check-solution.ts";
import { replayOf } from "../loader/testkit/replay.ts";
import { labFileOf, mistakesOf, TESTED_LABS } from "../loader/testkit/solutions.ts";
import { RUNS } from "../model/lab.ts";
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
  const needsCommand = (mistake): boolean =>
    mistake.check === RUNS.id || mistake === mistakes.find(({ fileName }) => fileName === mistake.fileName);

  it.each(mistakes)("a solution that $title fails on a seed whose journal replays", async (solution) => {
    for (const seed of FIRST_SEEDS) {
      const { failure, journal } = await (seed !== 1 || needsCommand(solution)
        ? checkByCommand(entry, solution, seed)
        : checkInThisThread(entry, solution));
      if (seed === 1) expect(failure.check).toBe(solution.check);
      const { check, cause, atUs } = failure;
      const run = JSON.parse(journal);
      expect(run.parameters).toMatchObject({ edition: NEWEST_EDITION });
      const replayed = await replayOf({ ...failure, run }, { lab: labFileOf(entry), solution });
      expect(replayed).toEqual({ check, cause, atUs, hash: run.hash });
    }
  });
});
