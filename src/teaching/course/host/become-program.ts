/** Turns a worker into one that runs a chapter's Elixir: it gets the code, and answers with the result. */

import { type ProgramResult, runProgram } from "./run-program.ts";

/** `isSpent`: the worker may still be running the program, and cannot take another. */
export type ProgramAnswer = ProgramResult & { readonly isSpent?: true };

const answer = (result: ProgramAnswer): void => self.postMessage(result);

export function begin(): void {
  self.onmessage = ({ data }: MessageEvent<string>) =>
    runProgram(data, (result) => answer({ ...result, isSpent: true })).then(answer, (error: unknown) =>
      answer({ output: `The program could not be run: ${String(error)}`, isOk: false, isSpent: true }),
    );
}
