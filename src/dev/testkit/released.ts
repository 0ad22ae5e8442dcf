/** Reads the fixtures of the released version, and runs the CLI in this process. */

import { readFileSync } from "node:fs";
import { vi } from "vitest";
import { main } from "../../cli/main.ts";

/** Relative to the project root, where tests run. Its README says what each file promises. */
export const RELEASED = "fixtures/released/0e92253";
export const RELEASED_ENGINE = "4";

export function readReleased<T>(path: string): T {
  return JSON.parse(readFileSync(`${RELEASED}/${path}`, "utf8")) as T;
}

export async function runCli(
  ...argv: string[]
): Promise<{ exitCode: number; stdout: string; stderr: string }> {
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
