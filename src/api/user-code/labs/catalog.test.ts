// @module-tag slow
/**
 * Every built-in lab is complete, and its first stage tells right from wrong. `references.long.test.ts` runs all solutions and
 * stages. `LAB=<id>` chooses one lab.
 */

import { describe, expect, it } from "vitest";
import { runSeed } from "#analysis/labs/check.ts";
import { labIdIn } from "#worker/labs/lab-files.ts";
import { loadLab, loadSolution } from "./load-lab.ts";
import { failedCheck } from "./testkit/small-lab.ts";
import {
  labFileOf,
  listShortcuts,
  mistakesOf,
  referencesOf,
  startersOf,
  TESTED_LABS,
} from "./testkit/solutions.ts";

describe.each(TESTED_LABS)("$id", (entry) => {
  const lab = loadLab(labFileOf(entry));
  const firstStage = lab.stages[0].id;
  const mistakes = mistakesOf(entry);

  it("is listed as it describes itself, with hints and a mistake for each check", async () => {
    const { id, order, title, summary } = entry;
    expect(lab.info).toMatchObject({ id, order, title, summary });
    expect(entry.stages).toEqual(lab.info.stages.map((stage) => stage.title));
    expect(await entry.lab()).toBe(labFileOf(entry).text);
    expect(lab.info.hints.length).toBeGreaterThanOrEqual(2);
    expect(new Set(lab.checks.map(({ kind }) => kind))).toEqual(new Set(["safety", "progress", "budget"]));
    expect(mistakes.length).toBeGreaterThanOrEqual(3);
    expect(mistakes.map(({ language }) => language)).toContain("elixir");
    expect(lab.checks.filter((check) => !mistakes.some((one) => one.check === check.id))).toEqual([]);
  });

  it("has a second solution, with at least six mistakes planted in it", () => {
    expect(referencesOf(entry).filter(({ fileName }) => fileName.includes("second"))).toHaveLength(1);
    expect(mistakes.filter(({ fileName }) => fileName.includes("second")).length).toBeGreaterThanOrEqual(6);
  });

  it("has solutions that avoid its work, in solutions/shortcuts.ts", () => {
    expect(listShortcuts(entry, lab)).not.toEqual([]);
  });

  it("is named by its starters", () => {
    expect(startersOf(entry).map(({ text }) => labIdIn(text))).toEqual([entry.id, entry.id]);
  });

  it("passes a reference in its first stage", async () => {
    const session = await loadSolution(lab, referencesOf(entry)[0]);
    expect(runSeed(session, firstStage, 0).violation).toBeUndefined();
  });

  // Exceeding a budget takes many events, and so does a run of agents, so those mistakes are left to the full suite.
  const isQuick = ({ stage, check }) =>
    !lab.info.hasAgent &&
    stage === firstStage &&
    lab.checks.find(({ id }) => id === check)?.kind !== "budget";

  it.each(mistakes.filter(isQuick))("a solution that $title fails $check", async (mistake) => {
    expect(failedCheck(await loadSolution(lab, mistake), firstStage)).toBe(mistake.check);
  });
});
