// Runs test stages one after another, each in a Node process, and closes with the slowest files and the line `N passed, N failed`.
// Every stage runs, even when an earlier one failed.
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "./project.mjs";
import { countStage, readReport } from "./test-report.mjs";

/** @typedef {import("./test-report.mjs").Count} Count */

const SLOWEST_SHOWN = 20;

/**
 * `args` are Node's. One more is appended: the file to which the stage writes its {@link Count}.
 *
 * @typedef {{ name: string, args: readonly string[] }} StageProcess
 */

/**
 * @param {readonly StageProcess[]} stages
 * @param {{ verbose: boolean, resume: boolean, passed: import("./test-resume.mjs").PassedStages, print: (text: string) => void }} options
 * @returns {Promise<number>} the exit code
 */
export async function runStages(stages, { verbose, resume, passed, print }) {
  const folder = mkdtempSync(join(tmpdir(), "mabeam-live-"));
  const width = Math.max(...stages.map(({ name }) => name.length));
  const startedAtMs = Date.now();
  const total = { passed: 0, failed: 0 };
  /** @type {Record<string, number>} */
  const msByFile = {};
  let summary = "";
  for (const [index, stage] of stages.entries()) {
    const label = stage.name.padEnd(width);
    print(verbose ? `\n=== ${stage.name}\n` : label);
    const stageStartedAtMs = Date.now();
    const earlier = resume ? passed.get(stage.name) : undefined;
    const { count, output } = earlier
      ? { count: earlier, output: "" }
      : await runStage(stage, join(folder, String(index)), verbose);
    passed.record(stage.name, count);
    Object.assign(msByFile, count.msByFile);
    const time = earlier ? "earlier" : `${secondsSince(stageStartedAtMs)} s`;
    const skipped = count.skipped > 0 ? `, ${count.skipped} skipped` : "";
    const result = `  ${time.padStart(8)}  ${count.passed} passed, ${count.failed} failed${skipped}\n`;
    print(verbose ? label + result : result);
    if (count.failed > 0) print(output);
    summary += label + result;
    total.passed += count.passed;
    total.failed += count.failed;
  }
  rmSync(folder, { recursive: true, force: true });
  print(slowestFiles(msByFile));
  if (verbose || total.failed > 0) print(`\n${summary}`);
  print(`${secondsSince(startedAtMs)} s in all\n${total.passed} passed, ${total.failed} failed\n`);
  return total.failed > 0 ? 1 : 0;
}

/**
 * @param {StageProcess} stage
 * @param {string} prefix of the stage's temporary files
 * @param {boolean} verbose
 * @returns {Promise<{ count: Count, output: string }>} `output` is what the stage printed, unless that was shown already
 */
async function runStage({ args }, prefix, verbose) {
  const [logFile, countFile] = [`${prefix}.log`, `${prefix}.json`];
  const log = openSync(logFile, "w");
  const code = await run([process.execPath, [...args, countFile]], { output: verbose ? "inherit" : log });
  closeSync(log);
  const count = code === 0 ? readReport(countFile) : undefined;
  return { count: count ?? countStage(1), output: readFileSync(logFile, "utf8") };
}

/** @type {(startedAtMs: number) => string} */
function secondsSince(startedAtMs) {
  return ((Date.now() - startedAtMs) / 1000).toFixed(1);
}

/** @type {(msByFile: Record<string, number>) => string} */
function slowestFiles(msByFile) {
  const rows = Object.entries(msByFile)
    .sort(([, a], [, b]) => b - a)
    .slice(0, SLOWEST_SHOWN)
    .map(([file, ms]) => `${(ms / 1000).toFixed(1).padStart(8)} s  ${file}\n`);
  return rows.length === 0 ? "" : `\nSlowest files:\n${rows.join("")}\n`;
}
