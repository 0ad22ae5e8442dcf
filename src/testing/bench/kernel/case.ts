/**
 * A benchmark case: a small world that repeats one operation. The caller does the timing.
 *
 * Invariants
 * - `prepare` does all the setup; `run` does the work and returns the number of operations. A prepared case is run once,
 *   in one go or slice by slice.
 * - `hash` is the running hash of all events of the world: the same size gives the same hash in every engine, in
 *   slices or not, and whether the trace keeps payloads or not.
 */

import { assert, lanesToHex } from "#beam/base/index.ts";
import { createCode, type Module, Node, sendFromOutside, type Term } from "#beam/kernel/index.ts";
import { OTP_MODULES } from "#beam/otp/index.ts";

export interface PreparedCase {
  /** Does the work and returns the number of operations. */
  run(): number;
  /** Runs at most `events` more events and returns how many ran, which is fewer at the end. */
  runSlice(events: number): number;
  /** Number of events recorded so far, including the setup. */
  events(): number;
  /** Hash of all events so far, as 16 hexadecimal digits. */
  hash(): string;
}

/** The entities whose count can be scaled, from a thousand to a million, to measure how a case's cost grows. */
export interface Population {
  readonly of: "processes" | "timers" | "rows";
  /** Prepares a world with that many of them. */
  readonly prepare: (population: number) => PreparedCase;
  /** The largest population, for cases that cannot reach a million. */
  readonly max?: number;
}

export interface BenchCase {
  readonly id: string;
  readonly title: string;
  /** What an operation is, in the plural: figures are operations per second. */
  readonly unit: string;
  /** Sizes for a full measurement and for a quick run. */
  readonly size: number;
  readonly quickSize: number;
  readonly prepare: (size: number) => PreparedCase;
  /** True when each operation leaves a living process: then its bytes are measured too. */
  readonly leavesProcesses?: boolean;
  /** If set, the case runs in slices of this many events, and the longest slice times are reported. */
  readonly sliceEvents?: number;
  readonly population?: Population;
}

/** Name of the process that is told to begin. */
export const MAIN = "main";

/** What `preparedWorld` builds. */
export interface WorldPlan {
  /** The first module must define `main`. */
  readonly modules: readonly Module[];
  readonly args: readonly Term[];
  readonly operations: number;
  /** Whether the trace keeps payloads. Defaults to true. */
  readonly isTraced?: boolean;
}

/** Boots a node, runs the first module's `main` until it blocks, and returns a case that sends it `go`. */
export function preparedWorld({ modules, args, operations, isTraced = true }: WorldPlan): PreparedCase {
  const node = new Node({ index: 0, seed: 1, code: createCode([...OTP_MODULES, ...modules]) });
  node.trace.recording = isTraced;
  const pid = node.boot([(modules[0] as Module).name, MAIN, args], 0);
  const process = node.find(pid);
  if (process !== undefined) process.label = MAIN;
  node.names.set(MAIN, pid);
  while (node.step());
  let isStarted = false;
  const start = (): void => {
    if (!isStarted)
      assert(sendFromOutside(node, MAIN, "go", 0), "main of a shape waits until it is told to go");
    isStarted = true;
  };
  return {
    run() {
      start();
      while (node.step());
      return operations;
    },
    runSlice(events) {
      start();
      let done = 0;
      while (done < events && node.step()) done++;
      return done;
    },
    events: () => node.trace.seq,
    hash: () => lanesToHex(Int32Array.from(node.trace.hash())),
  };
}
