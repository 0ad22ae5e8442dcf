/** The program of the confined process: checks one hand-in, and writes the lines of `protocol.ts`. */

import { readFileSync, writeSync } from "node:fs";
import process from "node:process";
import { checkSteps } from "#analysis/labs/check.ts";
import type { LabSession } from "#analysis/labs/lab.ts";
import { CodeError } from "#api/user-code/code-error.ts";
import { loadLab, loadSolution } from "#api/user-code/labs/load-lab.ts";
import { isElixirFile } from "#elixir/project/files.ts";
import { loadSimd } from "#worker/load-simd.ts";
import { lockDown } from "../confine/lock-down.ts";
import type { CheckRequest, ChildMessage } from "./protocol.ts";

const MESSAGE_LENGTH_MAX = 2_000;

function send(message: { readonly type: ChildMessage["type"] } & Record<string, unknown>): void {
  const bytes = new TextEncoder().encode(`${JSON.stringify(message)}\n`);
  for (let written = 0; written < bytes.length;) written += writeSync(1, bytes, written);
}

function sendError(type: "invalid" | "error", error: unknown): void {
  const message = String(error instanceof Error ? error.message : error);
  send({ type, message: message.slice(0, MESSAGE_LENGTH_MAX) });
}

async function check({ lab: labFile, solution, ...options }: CheckRequest): Promise<void> {
  const lab = loadLab(labFile);
  // The time limits start here. Whatever has gone wrong until now is not held against the hand-in.
  send({ type: "started" });
  let session: LabSession;
  try {
    session = await loadSolution(lab, solution);
  } catch (error) {
    // Deeply nested source overflows a parser's stack. Any other error is a bug in a compiler.
    return sendError(error instanceof CodeError || error instanceof RangeError ? "invalid" : "error", error);
  }
  const steps = checkSteps(session, options);
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done === true) return send({ type: "result", stages: step.value.stages });
    const { done, total, stage, phase } = step.value;
    send({ type: "progress", done, total, stage, phase });
  }
}

const request: CheckRequest = JSON.parse(readFileSync(0, "utf8"));
// The parser and the SIMD arithmetic need Node's globals to start.
if (isElixirFile(request.solution.fileName)) await (await import("#elixir/load.ts")).loadElixir();
await loadSimd();
lockDown();
// A hand-in's stray promise must not end the process while it is still loading.
process.on("unhandledRejection", () => undefined);
await check(request).catch((error) => sendError("error", error));
// Callbacks that the hand-in has left behind never run.
process.exit(0);
