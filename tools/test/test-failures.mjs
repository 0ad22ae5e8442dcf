// Remembers which stages and test files have failed, for `--failed`. Unlike a pass, a failure outlasts changes to the files.
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { readReport } from "./test-report.mjs";

/** @typedef {import("./test-suites.mjs").ChosenStage} ChosenStage */

/**
 * `select` keeps the stages whose last run failed, and limits each to its failed files where those are known.
 *
 * @typedef {{
 *   select: (stages: readonly ChosenStage[]) => ChosenStage[],
 *   record: (stage: string, count: import("./test-report.mjs").Count) => void,
 * }} FailedStages
 */

/**
 * @param {string} root the checkout, absolute
 * @returns {FailedStages}
 */
export function failedStages(root) {
  const folder = join(root, "node_modules", ".cache", "mabeam-failures");
  /** @type {(stage: string) => string} */
  const fileOf = (stage) => join(folder, `${stage}.json`);
  return {
    select: (stages) =>
      stages.flatMap((stage) => {
        /** @type {string[] | undefined} */
        const files = readReport(fileOf(stage.name));
        if (files === undefined) return [];
        // A file that is gone may have been renamed, so the whole stage runs then.
        const areKnown = files.length > 0 && files.every((file) => existsSync(join(root, file)));
        return areKnown ? { ...stage, files } : stage;
      }),
    record(stage, { failed, failedFiles = [] }) {
      mkdirSync(folder, { recursive: true });
      if (failed > 0) writeFileSync(fileOf(stage), JSON.stringify(failedFiles));
      else rmSync(fileOf(stage), { force: true });
    },
  };
}
