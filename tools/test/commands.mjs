// Runs the commands of a suite, and adds up their results for the closing line `N passed, M failed`.
import { mkdtempDisposableSync, readFileSync } from "node:fs";
import { open } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { installed, nodeCommand, run } from "../project.mjs";

/**
 * A command is words without quotes. After `setup`, those of `main` run in turn. Beside them, the groups of `background` run
 * in turn, and the commands of a group all at once. A background command must not need dist/ or install anything.
 *
 * @typedef {{ setup?: string, main: readonly string[], background: readonly (readonly string[])[] }} Suite
 * @typedef {{ passed: number, failed: number }} Count
 */

/**
 * Every command runs, even after a failure.
 *
 * @type {(suite: Suite, print: (text: string) => void) => Promise<number>} resolves to the exit code
 */
export async function runSuite({ setup, main, background }, print) {
  const total = { passed: 0, failed: 0 };
  let summary = "";
  /** @type {(command: string, captures: boolean) => Promise<void>} */
  const runAndCount = async (command, captures) => {
    const startedAtMs = performance.now();
    if (!captures) print(`\n$ ${command}\n`);
    const { passed, failed, output } = await runCommand(command, { captures });
    if (captures && failed > 0) print(`\n$ ${command}\n${output}`);
    total.passed += passed;
    total.failed += failed;
    const seconds = ((performance.now() - startedAtMs) / 1000).toFixed(0).padStart(5);
    summary += `${failed > 0 ? "FAILED" : "ok    "}${seconds} s  ${command}\n`;
  };
  const runMain = async () => {
    for (const command of main) await runAndCount(command, false);
  };
  const runBackground = async () => {
    for (const group of background) await Promise.all(group.map((command) => runAndCount(command, true)));
  };
  if (setup !== undefined) await runAndCount(setup, false);
  await Promise.all([runMain(), runBackground()]);
  print(`\n${summary}${total.passed} passed, ${total.failed} failed\n`);
  return total.failed > 0 ? 1 : 0;
}

/**
 * Vitest and Playwright count as their tests, and any other command as one. A bad exit code is always a failure, and so is a
 * run without a passed test, unless the command allows it.
 *
 * @param {string} command
 * @param {{ captures?: boolean, env?: Record<string, string> }} [options] `captures` returns the output instead of showing it
 * @returns {Promise<Count & { output: string }>}
 */
export async function runCommand(command, { captures = false, env = {} } = {}) {
  using folder = mkdtempDisposableSync(join(tmpdir(), "mabeam-test-"));
  const reportFile = join(folder.path, "report.json");
  const logFile = join(folder.path, "output.log");
  await using log = await open(logFile, "w");
  const [program = "", ...args] = command.split(" ");
  const code = await run(commandLine(program, args, reportFile), {
    output: captures ? log.fd : "inherit",
    // A build sets NODE_ENV to "production". With that, a test with a window cannot import Node's modules.
    env: {
      ...env,
      PLAYWRIGHT_JSON_OUTPUT_FILE: reportFile,
      ...(program === "vitest" && { NODE_ENV: "test" }),
    },
  });
  const isRunner = program === "vitest" || program === "playwright";
  const { passed, failed } = isRunner ? readCount(reportFile) : { passed: code === 0 ? 1 : 0, failed: 0 };
  const isGood = code === 0 && (passed > 0 || /--pass-?with-?no-?tests/i.test(command));
  return { passed, failed: Math.max(failed, isGood ? 0 : 1), output: readFileSync(logFile, "utf8") };
}

/** @type {(program: string, args: string[], reportFile: string) => [string, string[]]} */
function commandLine(program, args, reportFile) {
  switch (program) {
    case "vitest": {
      const reporters = ["--reporter=default", "--reporter=json", `--outputFile.json=${reportFile}`];
      return nodeCommand(installed(program, [...args, ...reporters])[1]);
    }
    case "playwright":
      return installed(program, [...args, "--add-reporter=json"]);
    case "biome":
      return installed(program, args);
    case "nice":
      return [program, [...args.slice(0, 2), ...nodeCommand(args.slice(3)).flat()]];
    default:
      return nodeCommand(args);
  }
}

/** @type {(reportFile: string) => Count} */
function readCount(reportFile) {
  try {
    const { stats, numPassedTests, numFailedTests } = JSON.parse(readFileSync(reportFile, "utf8"));
    if (stats === undefined) return { passed: numPassedTests, failed: numFailedTests };
    return { passed: stats.expected + stats.flaky, failed: stats.unexpected };
  } catch {
    // The runner has crashed.
    return { passed: 0, failed: 1 };
  }
}
