/** Turns a worker into one that runs a chapter's Elixir. A program that prints too much reports its result so far as progress. */

import { expose } from "comlink";
import { progressReporter } from "../remote-worker.ts";
import { type ProgramResult, runAndDraw } from "./run-program.ts";

export type RunProgram = (code: string) => Promise<ProgramResult>;

export function begin(): void {
  const run: RunProgram = (code) => runAndDraw(code, progressReporter(self));
  expose(run);
}
