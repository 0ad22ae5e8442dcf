// Runs test stages, each in a Node process, shows their progress, and closes with the slowest files and the line
// `N passed, N failed`. Every stage runs, even when an earlier one failed.
import { closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "../project.mjs";
import { countStage, readReport } from "./test-report.mjs";

/** @typedef {import("./test-report.mjs").Count} Count */

const SLOWEST_SHOWN = 20;
const PROGRESS_EVERY_MS = { terminal: 1_000, log: 10_000 };
const ERASE_LINE = "\r\x1b[K";

/**
 * `args` are Node's. One more is appended: the file to which the stage writes its {@link Count}. The stages run one after
 * another, and so do those in the background, beside them. A stage that `isPartial` runs only some of its files.
 *
 * @typedef {{ name: string, args: readonly string[], isBackground?: boolean, isPartial?: boolean }} StageProcess
 */

/**
 * `columns` is the width of the terminal, if the output is one. `verbose` shows all output, and so runs one stage at a time.
 *
 * @typedef {{
 *   verbose: boolean, resume: boolean, passed: import("./test-resume.mjs").PassedStages,
 *   failures: import("./test-failures.mjs").FailedStages, print: (text: string) => void, columns?: number | undefined,
 * }} Options
 */

/**
 * @param {readonly StageProcess[]} stages
 * @param {Options} options
 * @returns {Promise<number>} the exit code
 */
export async function runStages(stages, options) {
  const { verbose, resume, passed, failures } = options;
  const folder = mkdtempSync(join(tmpdir(), "mabeam-live-"));
  const width = Math.max(...stages.map(({ name }) => name.length));
  const startedAtMs = Date.now();
  const total = { passed: 0, failed: 0 };
  /** @type {Record<string, number>} */
  const msByFile = {};
  /** @type {string[]} */
  const retried = [];
  const summary = stages.map(() => "");
  const progress = showProgress(options);

  /** @param {StageProcess} stage */
  const runAndReport = async (stage) => {
    const index = stages.indexOf(stage);
    const prefix = join(folder, String(index));
    const stageStartedAtMs = Date.now();
    if (verbose) progress.print(`\n=== ${stage.name}\n`);
    const earlier = resume ? passed.get(stage.name) : undefined;
    const { count, output } = earlier
      ? { count: earlier, output: "" }
      : await progress.during(stage.name, `${prefix}.progress`, runStage(stage, prefix, verbose));
    // The full suite may resume after the gate, so it must not inherit a pass that needed a retry.
    const isComplete = count.failed === 0 && !stage.isPartial && !count.retried?.length;
    passed.record(stage.name, isComplete ? count : undefined);
    failures.record(stage.name, count);
    retried.push(...(count.retried ?? []));
    Object.assign(msByFile, count.msByFile);
    const time = earlier ? "earlier" : `${secondsSince(stageStartedAtMs)} s`;
    const skipped = count.skipped > 0 ? `, ${count.skipped} skipped` : "";
    const result = `${count.passed} passed, ${count.failed} failed${skipped}`;
    summary[index] = `${stage.name.padEnd(width)}  ${time.padStart(8)}  ${result}\n`;
    progress.print(summary[index] + (count.failed > 0 ? output : ""));
    total.passed += count.passed;
    total.failed += count.failed;
  };

  const background = stages.filter(({ isBackground }) => isBackground && !verbose);
  const queues = [background, stages.filter((stage) => !background.includes(stage))];
  await Promise.all(
    queues.map(async (queue) => {
      for (const stage of queue) await runAndReport(stage);
    }),
  );
  progress.stop();
  rmSync(folder, { recursive: true, force: true });
  progress.print(slowestFiles(msByFile));
  for (const test of retried) progress.print(`Passed only on a retry: ${test}\n`);
  if (verbose || total.failed > 0) progress.print(`\n${summary.join("")}`);
  progress.print(`${secondsSince(startedAtMs)} s in all\n${total.passed} passed, ${total.failed} failed\n`);
  return total.failed > 0 ? 1 : 0;
}

/**
 * Says which stages are running and how far they are. A terminal has one line that is rewritten, and a log gets a line
 * now and then.
 *
 * @param {Options} options
 */
function showProgress({ verbose, print, columns }) {
  /** @type {Map<string, { file: string, startedAtMs: number }>} */
  const running = new Map();
  const show = () => {
    if (verbose) return;
    const states = [...running].map(([name, { file, startedAtMs }]) => {
      const done = existsSync(file) ? readFileSync(file, "utf8") : "";
      return `${name} ${Math.round((Date.now() - startedAtMs) / 1000)} s${done && ` (${done})`}`;
    });
    const line = `running: ${states.join(", ")}`;
    // A line that wraps could not be erased.
    print(columns === undefined ? `${line}\n` : ERASE_LINE + line.slice(0, columns - 1));
  };
  const timer = setInterval(show, PROGRESS_EVERY_MS[columns === undefined ? "log" : "terminal"]);
  return {
    /** @type {<T>(name: string, file: string, work: Promise<T>) => Promise<T>} */
    during(name, file, work) {
      running.set(name, { file, startedAtMs: Date.now() });
      show();
      return work.finally(() => running.delete(name));
    },
    /** @type {Options["print"]} */
    print: (text) => print(columns === undefined ? text : ERASE_LINE + text),
    stop: () => clearInterval(timer),
  };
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
  const code = await run([process.execPath, [...args, countFile]], {
    output: verbose ? "inherit" : log,
    env: { TEST_PROGRESS_FILE: `${prefix}.progress` },
  });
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
