/** Every built-in lab passes its references and fails everything else. `LAB=<id>` chooses one lab. */

import { describe, expect, it } from "vitest";
import { todaysShare } from "../../../dev/testkit/rotation.ts";
import { labIdIn } from "../host/lab-files.ts";
import { runSeed } from "../model/check.ts";
import { type LabSession, stageOf } from "../model/lab.ts";
import { loadLab, loadSolution } from "./load-lab.ts";
import { checkSolution } from "./testkit/check-solution.ts";
import {
  idleSolutionsOf,
  labFileOf,
  mistakesOf,
  referencesOf,
  startersOf,
  TESTED_LABS,
} from "./testkit/solutions.ts";

/** A lab that is tested by itself runs all its solutions. */
const share = <T>(solutions: readonly T[], days: number): readonly T[] =>
  TESTED_LABS.length === 1 ? solutions : todaysShare(solutions, days);

/** The check that fails first in a stage. It runs a check's seeds, but shrinks nothing. */
function failedCheck(session: LabSession, stage: string): string | undefined {
  for (let seed = 1; seed <= stageOf(session.lab, stage).seeds; seed++) {
    const { violation } = runSeed(session, stage, seed);
    if (violation !== undefined) return violation.check;
  }
  return undefined;
}

describe.each(TESTED_LABS)("$id", (entry) => {
  const lab = loadLab(labFileOf(entry));
  const mistakes = mistakesOf(entry);

  it("is listed as it describes itself, with hints and a mistake for each check", async () => {
    const { id, order, title, summary } = entry;
    expect(lab.info).toMatchObject({ id, order, title, summary });
    expect(await entry.lab()).toBe(labFileOf(entry).text);
    expect(lab.info.hints.length).toBeGreaterThanOrEqual(2);
    expect(new Set(lab.checks.map(({ kind }) => kind))).toEqual(new Set(["safety", "progress", "budget"]));
    expect(mistakes.length).toBeGreaterThanOrEqual(3);
    expect(mistakes.map(({ language }) => language)).toContain("elixir");
    expect(lab.checks.filter((check) => !mistakes.some((one) => one.check === check.id))).toEqual([]);
  });

  it.each(share(referencesOf(entry), 2))("$title gets full marks", async (solution) => {
    const { score, stages } = checkSolution(await loadSolution(lab, solution), { seed: 1, seeds: 1 });
    expect(stages.flatMap(({ failure }) => failure?.cause ?? [])).toEqual([]);
    expect(score).toBe(100);
  });

  it.each(startersOf(entry))("$title loads, names the lab and fails", async (solution) => {
    expect(labIdIn(solution.text)).toBe(entry.id);
    const session = await loadSolution(lab, solution);
    expect(lab.stages.findLast(({ id }) => failedCheck(session, id) !== undefined)).toBeDefined();
  });

  it.each(share(idleSolutionsOf(lab), 4))("$title fails every stage", async (solution) => {
    const session = await loadSolution(lab, solution);
    expect(lab.stages.map(({ id }) => failedCheck(session, id))).not.toContain(undefined);
  });

  it.each(share(mistakes, 4))("a solution that $title fails $check in $stage", async (mistake) => {
    expect(failedCheck(await loadSolution(lab, mistake), mistake.stage)).toBe(mistake.check);
  });
});
