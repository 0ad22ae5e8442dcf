// Reads the results and times in the test runners' reports, for the summary of `npm test`.
//
// Invariant: every problem counts as a failure. A file that could not be loaded, an error outside of any test and a
// runner that found no tests are one failure each.

import { existsSync, readFileSync } from "node:fs";
import { relative } from "node:path";

/**
 * `retried` names the browser tests that passed only on a retry. `failedFiles` is empty if no file is to blame.
 *
 * @typedef {{
 *   passed: number, failed: number, skipped: number,
 *   msByFile?: Record<string, number>, failedFiles?: string[], retried?: string[],
 * }} Count
 */

/**
 * @typedef {{
 *   numPassedTests: number, numFailedTests: number, numPendingTests: number, numTodoTests?: number,
 *   testResults: { status: string, assertionResults: { status: string }[] }[],
 * }} VitestReport
 */

/**
 * @param {VitestReport | undefined} report undefined when none was written
 * @param {number} exitCode of the runner
 * @returns {Count}
 */
export function countVitest(report, exitCode) {
  if (report === undefined) return { passed: 0, failed: 1, skipped: 0 };
  const unloadable = report.testResults.filter(
    (file) => file.status === "failed" && !file.assertionResults.some((test) => test.status === "failed"),
  ).length;
  return settle(
    {
      passed: report.numPassedTests,
      failed: report.numFailedTests + unloadable,
      skipped: report.numPendingTests + (report.numTodoTests ?? 0),
    },
    exitCode,
  );
}

/**
 * @typedef {{ stats: { expected: number, unexpected: number, flaky: number, skipped: number }, errors: unknown[] }} PlaywrightReport
 */

/**
 * @param {PlaywrightReport | undefined} report undefined when none was written
 * @param {number} exitCode of the runner
 * @returns {Count}
 */
export function countPlaywright(report, exitCode) {
  if (report === undefined) return { passed: 0, failed: 1, skipped: 0 };
  const { expected, unexpected, flaky, skipped } = report.stats;
  return settle({ passed: expected + flaky, failed: unexpected + report.errors.length, skipped }, exitCode);
}

/**
 * The runner's own exit code, or an empty run, makes at least one failure.
 *
 * @param {Count} count
 * @param {number} exitCode
 * @returns {Count}
 */
function settle(count, exitCode) {
  const ranNothing = count.passed + count.failed === 0;
  return count.failed === 0 && (exitCode !== 0 || ranNothing) ? { ...count, failed: 1 } : count;
}

/**
 * A stage without tests of its own counts as one.
 *
 * @param {number} exitCode
 * @returns {Count}
 */
export function countStage(exitCode) {
  return exitCode === 0 ? { passed: 1, failed: 0, skipped: 0 } : { passed: 0, failed: 1, skipped: 0 };
}

/**
 * @param {string} file
 * @returns {any} undefined when the file is missing or broken
 */
export function readReport(file) {
  if (!existsSync(file)) return undefined;
  try {
    return JSON.parse(readFileSync(file, "utf8"));
  } catch {
    return undefined;
  }
}

/**
 * The files that failed, and the time of each file's tests without that of its imports.
 *
 * @param {{ testResults: { name: string, status: string, startTime: number, endTime: number }[] } | undefined} report
 * @param {string} root
 * @returns {Pick<Count, "msByFile" | "failedFiles">}
 */
export function vitestDetails(report, root) {
  const files = (report?.testResults ?? []).map((file) => ({
    ...file,
    name: relative(root, file.name).replaceAll("\\", "/"),
  }));
  return {
    msByFile: Object.fromEntries(files.map(({ name, startTime, endTime }) => [name, endTime - startTime])),
    failedFiles: files.filter(({ status }) => status === "failed").map(({ name }) => name),
  };
}

/** @typedef {{ status: string, results: { duration: number }[] }} BrowserTest */
/** @typedef {{ file: string, suites?: Suite[], specs: { title: string, tests: BrowserTest[] }[] }} Suite */

/** @type {(suite: Suite) => (BrowserTest & { title: string })[]} */
function browserTests({ specs, suites = [] }) {
  const own = specs.flatMap(({ title, tests }) => tests.map((test) => ({ ...test, title })));
  return [...own, ...suites.flatMap(browserTests)];
}

/**
 * @param {{ suites: Suite[] } | undefined} report
 * @returns {Pick<Count, "msByFile" | "failedFiles" | "retried">}
 */
export function playwrightDetails(report) {
  const files = (report?.suites ?? []).map((suite) => ({
    name: `e2e/${suite.file}`,
    tests: browserTests(suite),
  }));
  /** @type {(tests: BrowserTest[]) => number} */
  const totalMs = (tests) =>
    tests.flatMap(({ results }) => results).reduce((sum, { duration }) => sum + duration, 0);
  return {
    msByFile: Object.fromEntries(files.map(({ name, tests }) => [name, totalMs(tests)])),
    failedFiles: files
      .filter(({ tests }) => tests.some(({ status }) => status === "unexpected"))
      .map(({ name }) => name),
    retried: files.flatMap(({ name, tests }) =>
      tests.filter(({ status }) => status === "flaky").map(({ title }) => `${name} › ${title}`),
    ),
  };
}
