/** Runs a command in this process, and collects what it prints. */

import { vi } from "vitest";

export interface Captured {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

export async function captureOutput(run: () => number | Promise<number>): Promise<Captured> {
  const output = { stdout: "", stderr: "" };
  const spies = (["stdout", "stderr"] as const).map((stream) =>
    vi.spyOn(process[stream], "write").mockImplementation((text, done) => {
      output[stream] += String(text);
      if (typeof done === "function") done();
      return true;
    }),
  );
  try {
    return { code: await run(), ...output };
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}
