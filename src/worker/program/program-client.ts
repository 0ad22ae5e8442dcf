/** The page's side of running a chapter's Elixir. The worker fetches the compiler on first use, and is kept for the next program. */

import { keepParts } from "../keep-offline.ts";
import { connect, type RemoteWorker, threadOf } from "../remote-worker.ts";
import { startPlainWorker } from "../start-role-worker.ts";
import type { RunProgram } from "./become-program.ts";
import type { ProgramResult } from "./run-program.ts";

const NOT_LOADED = "Elixir could not be loaded. It needs the network on first use, and then works offline.";

let idle: RemoteWorker<RunProgram, ProgramResult> | undefined;

/** It never rejects, and answers at once when `signal` is aborted. */
export async function runInWorker(code: string, signal: AbortSignal): Promise<ProgramResult> {
  const worker = idle ?? connect<RunProgram, ProgramResult>(threadOf(startPlainWorker("program")));
  idle = undefined;
  // A worker whose program has not returned cannot take another.
  let hasReturned = false;
  const result = await new Promise<ProgramResult>((resolve) => {
    const fail = (output: string): void => resolve({ output, isOk: false });
    const answer = (given: ProgramResult): void => {
      keepParts("elixir");
      resolve(given);
    };
    signal.addEventListener("abort", () => fail("Stopped."));
    worker
      .call((run) => run(code), answer)
      .then(
        (given) => {
          hasReturned = true;
          answer(given);
        },
        (error: unknown) =>
          fail(worker.hasDied() ? NOT_LOADED : `The program could not be run: ${String(error)}`),
      );
  });
  if (hasReturned && idle === undefined) idle = worker;
  else void worker.end();
  return result;
}

export function releaseWorker(): void {
  void idle?.end();
  idle = undefined;
}
