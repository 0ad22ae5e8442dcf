/** Reads the fixtures of the released versions, and runs the CLI in this process or as the real binary. */

import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { vi } from "vitest";
import { main } from "../../cli/main.ts";

export const RELEASES = ["0e92253", "504deaa5"] as const;
export type Release = (typeof RELEASES)[number];

export interface CliResult {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Relative to the project root, where tests run. Each folder's README says what its files promise. */
export function releasedPath(release: Release, path: string): string {
  return `fixtures/released/${release}/${path}`;
}

export function readReleased<T>(release: Release, path: string): T {
  return JSON.parse(readFileSync(releasedPath(release, path), "utf8")) as T;
}

export async function runCli(...argv: string[]): Promise<CliResult> {
  const output = { stdout: "", stderr: "" };
  const spies = (["stdout", "stderr"] as const).map((stream) =>
    vi.spyOn(process[stream], "write").mockImplementation((text) => {
      output[stream] += String(text);
      return true;
    }),
  );
  try {
    const exitCode = await main(argv);
    return { exitCode, ...output };
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}

/** Runs a command line, without quoting, as if it were typed in `folder`. */
export function runBinary(folder: string, command: string): Promise<CliResult> {
  const args = [resolve("tools/cli.mjs"), ...command.split(" ")];
  return new Promise((done) =>
    execFile(process.execPath, args, { cwd: folder, maxBuffer: 1e8 }, (error, stdout, stderr) =>
      done({ exitCode: error === null ? 0 : Number(error.code ?? -1), stdout, stderr }),
    ),
  );
}

/** The data of an HTML replay, with each moment as "µs kind". */
export function storyOf(html: string): { nodes: unknown[]; moments: string[] } {
  const json = /<script[^>]* id="run"[^>]*>(.*?)<\/script>/s.exec(html)?.[1] ?? "";
  const { nodes, moments } = JSON.parse(json) as {
    nodes: unknown[];
    moments: { atUs: number; kind: string }[];
  };
  return { nodes, moments: moments.map(({ atUs, kind }) => `${atUs} ${kind}`) };
}
