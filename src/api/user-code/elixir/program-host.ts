/** The sandbox's role "program": runs a block of Elixir from a teacher's chapter. */

import { ok } from "#beam/base/index.ts";
import { loadElixir } from "#elixir/index.ts";
import { type ProgramApi, type ProgramResult, runAndDraw } from "#worker/program/run-program.ts";
import type { UserCode } from "#worker/user-code.ts";

/** It resolves once Elixir has started, so that the start does not count against the program's time. */
export async function createProgramHost(
  { text }: UserCode,
  onOverflow: (result: ProgramResult) => void,
): Promise<ProgramApi> {
  await loadElixir();
  return { runProgram: async () => ok(await runAndDraw(text, onOverflow)) };
}
