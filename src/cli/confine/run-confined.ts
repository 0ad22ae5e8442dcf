/** Runs a program in a process of its own, and stops it when it takes too much time, memory or output. */

import { spawn } from "node:child_process";
import { dirname } from "node:path";
import { createInterface } from "node:readline";
import { confinedCommand, type Limits } from "./command.ts";
import { residentMb, SAMPLE_EVERY_MS } from "./resident-memory.ts";

export interface ConfinedProgram {
  /** The absolute path of a JavaScript file. */
  readonly entry: string;
  /** Its standard input. */
  readonly input: string;
  readonly limits: Limits;
  /** Called with each line of its standard output, which is untrusted. */
  readonly onLine: (line: string) => void;
}

export interface Ending {
  readonly kind: "finished" | "timeout" | "stalled" | "memory" | "output" | "crashed";
  /** The exit code or signal, and the start of its standard error, which is untrusted. */
  readonly detail: string;
}

export const OUTPUT_MB_MAX = 16;
const STDERR_KEPT = 4_000;
const OUT_OF_MEMORY = /out of memory|allocation failed|bad_alloc|process OOM/i;

/** Rejects only if the process cannot be started. */
export function runConfined({ entry, input, limits, onLine }: ConfinedProgram): Promise<Ending> {
  const [command = "", ...args] = confinedCommand(entry, limits);
  const child = spawn(command, args, { cwd: dirname(entry), env: {}, windowsHide: true });
  let stoppedFor: Ending["kind"] | undefined;
  const stop = (reason: Ending["kind"]): void => {
    stoppedFor ??= reason;
    child.kill("SIGKILL");
    child.stdout.destroy();
    child.stderr.destroy();
  };

  let outputBytes = 0;
  let stderr = "";
  const count = ({ length }: Buffer): void => {
    outputBytes += length;
    if (outputBytes > OUTPUT_MB_MAX * 2 ** 20) stop("output");
  };
  child.stdout.on("data", count);
  child.stderr.on("data", count).on("data", (bytes: Buffer) => {
    if (stderr.length < STDERR_KEPT) stderr += bytes.toString("utf8", 0, STDERR_KEPT);
  });
  let stall: NodeJS.Timeout | undefined;
  createInterface({ input: child.stdout }).on("line", (line) => {
    stall = stall?.refresh() ?? setTimeout(() => stop("stalled"), limits.stallS * 1_000);
    onLine(line);
  });
  // A process that ends early closes the pipe, and its ending says why.
  child.stdin.on("error", () => undefined).end(input);

  const deadline = setTimeout(() => stop("timeout"), limits.timeoutS * 1_000);
  const sampler = setInterval(async () => {
    if (child.pid !== undefined && (await residentMb(child.pid)) > limits.memoryMb) stop("memory");
  }, SAMPLE_EVERY_MS);

  return new Promise<Ending>((resolve, reject) => {
    child.on("error", reject).once("close", (code, signal) => {
      const failure = OUT_OF_MEMORY.test(stderr) ? "memory" : signal === "SIGXCPU" ? "timeout" : "crashed";
      const detail = `${signal ?? `exit code ${code}`} ${stderr}`.trim();
      resolve({ kind: stoppedFor ?? (code === 0 ? "finished" : failure), detail });
    });
  }).finally(() => {
    clearTimeout(deadline);
    clearTimeout(stall);
    clearInterval(sampler);
  });
}
