/** The page's side of running a chapter's Elixir. The worker fetches the compiler on first use, and is kept for the next program. */

import { keepParts } from "../../../host/keep-offline.ts";
import { startPlainWorker } from "../../../host/start-role-worker.ts";
import type { ProgramAnswer } from "./become-program.ts";
import type { ProgramResult } from "./run-program.ts";

const NOT_LOADED = "Elixir could not be loaded. It needs the network on first use, and then works offline.";

let idle: Worker | undefined;

/** It never rejects, and answers at once when `signal` is aborted. */
export async function runInWorker(code: string, signal: AbortSignal): Promise<ProgramResult> {
  const worker = idle ?? startPlainWorker("program");
  idle = undefined;
  const { isSpent, ...result } = await new Promise<ProgramAnswer>((resolve) => {
    const fail = (output: string): void => resolve({ output, isOk: false, isSpent: true });
    worker.onmessage = ({ data }: MessageEvent<ProgramAnswer>) => {
      keepParts("elixir");
      resolve(data);
    };
    worker.onerror = (event) => {
      event.preventDefault();
      fail(NOT_LOADED);
    };
    signal.addEventListener("abort", () => fail("Stopped."));
    worker.postMessage(code);
  });
  if (isSpent || idle !== undefined) worker.terminate();
  else idle = worker;
  return result;
}

export function releaseWorker(): void {
  idle?.terminate();
  idle = undefined;
}
