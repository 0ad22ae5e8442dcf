/** Reads the fixtures of the released versions, and runs the CLI in this process. */

import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { setEnvironmentData } from "node:worker_threads";
import { beforeAll, vi } from "vitest";
import { provideScenario } from "#catalog/load-scenario.ts";
import { main } from "#cli/main.ts";
import * as python from "#cli/python/python-thread.ts";
import { type CliResult, runBinary } from "./binary.ts";
import { captureOutput } from "./capture-output.ts";
import { sharedInterpreter } from "./python.ts";

export const RELEASES = [
  "0e92253",
  "504deaa5",
  "c27d7183",
  "42dbeada",
  "290687c3",
  "0d05e623",
  "b7c025df",
  "44ec04b5f",
  "238098603",
] as const;
export type Release = (typeof RELEASES)[number];

/** Relative to the project root, where tests run. Each folder's README says what its files promise. */
export function releasedPath(release: Release, path: string): string {
  return `fixtures/released/${release}/${path}`;
}

export function readReleased<T>(release: Release, path: string): T {
  return JSON.parse(readFileSync(releasedPath(release, path), "utf8")) as T;
}

export async function runCli(...argv: string[]): Promise<CliResult> {
  const { code, ...output } = await captureOutput(() => main(argv));
  return { exitCode: code, ...output };
}

/** These use the standard streams directly, start threads or confined processes, or must not find an earlier command's table in memory. */
const NEEDS_BINARY =
  /^(iex|elixir|lab check|lab grade|chapter check|measure .*--search|run --input \S*\.named)\b/;

/** Runs a command in `folder`, without a process of its own where that is possible. A campaign needs `--threads 1`. */
export function runCommand(folder: string, args: readonly string[]): Promise<CliResult> {
  return NEEDS_BINARY.test(args.join(" "))
    ? runBinary(args, { cwd: folder })
    : asTypedIn(folder, () => runCli(...args));
}

/** Calls the CLI's code as for a command typed in `folder`, and then unloads the user's code, as the end of a process would. */
export async function asTypedIn<T>(folder: string, command: () => Promise<T>): Promise<T> {
  const before = process.env["MABEAM_CALLER_DIR"];
  vi.stubEnv("MABEAM_CALLER_DIR", resolve(folder));
  try {
    return await command();
  } finally {
    vi.stubEnv("MABEAM_CALLER_DIR", before);
    provideScenario(undefined);
    setEnvironmentData("mabeam:code", undefined);
  }
}

/** Lets `runCli` run Python files in the calling test file. The interpreter's own thread exists only in the bundle. */
export function runPythonInProcess(): void {
  beforeAll(async () => {
    const spy = vi.spyOn(python, "pythonThread").mockImplementation(await sharedInterpreter());
    return () => spy.mockRestore();
  });
}
