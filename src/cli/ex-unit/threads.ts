/** Runs tests on the main thread, and on worker threads once the work that is left repays their compiling. */

import { availableParallelism } from "node:os";
import { setImmediate } from "node:timers/promises";
import { JobQueue } from "#api/node/job-queue.ts";
import { messageOf, note } from "#api/node/subcommand.ts";
import type { TestOptions } from "#elixir/index.ts";
import type { RemoteWorker } from "#worker/remote-worker.ts";
import { startRemote } from "../thread.ts";
import type { Outcome, Search } from "./search.ts";

/** Code that runs from its source has no workers. */
const IS_BUNDLED = !import.meta.url.endsWith(".ts");
/** A worker has this many jobs in hand, because the main thread hands out none while it runs a test. */
const JOBS_PER_WORKER = 3;
/** To load the program and the parser. */
const WORKER_START_MS = 700;

export interface TestJob {
  /** The index of its target. */
  readonly target: number;
  readonly programId: string;
  readonly number: number;
}

/** What a worker needs to compile the same suites. */
export type Selection = Pick<ThreadOptions, "paths" | "testOptions">;

export interface TestWorker {
  prepare(selection: Selection, target: number): Promise<void>;
  run(selection: Selection, job: TestJob, search: Search): Promise<Outcome>;
}

export interface ThreadOptions {
  /** As the user gave them. */
  readonly paths: readonly string[];
  readonly testOptions: TestOptions;
  readonly search: Search;
  /** The number of threads, with the main one. Undefined: as many as are worthwhile. */
  readonly threads: number | undefined;
  /** How long one target took to compile. */
  readonly compileMs: number;
  readonly runHere: (job: TestJob) => Outcome;
  /** In the order of the jobs. Returns false to skip the rest. */
  readonly onOutcome: (outcome: Outcome, job: TestJob) => boolean;
}

/** Each worker must get at least as much work as its start costs. */
export function worthwhileWorkers(
  startMs: number,
  { busyMs, done, left }: Readonly<Record<"busyMs" | "done" | "left", number>>,
  cores = availableParallelism(),
): number {
  // The first tests are slow, because the library is compiled as they use it.
  if (busyMs < Math.max(1_000, startMs / 4)) return 0;
  const leftMs = (busyMs / done) * left;
  return Math.min(cores - 1, left - 1, Math.floor(leftMs / (2 * startMs)));
}

export async function runOnThreads(jobs: readonly TestJob[], options: ThreadOptions): Promise<void> {
  const { paths, testOptions, search, threads, compileMs, runHere, onOutcome } = options;
  const selection = { paths, testOptions };
  const queue = new JobQueue(jobs, onOutcome);
  const workers: RemoteWorker<TestWorker>[] = [];
  let [given, doneHere, busyMs, isOver] = [0, 0, 0, false];

  /** The lane of a worker that has failed runs its jobs on the main thread. */
  const addWorker = (): { lane: (job: TestJob) => Promise<Outcome>; prepare: () => Promise<void> } => {
    // What it would print while reading the project, the main thread has printed.
    const thread = startRemote<TestWorker>("test.node-worker.js", { stdout: true, stderr: true });
    workers.push(thread);
    let hasFailed = false;
    const giveUp = (error: unknown): undefined => {
      if (!hasFailed && !isOver) note(`a worker thread failed, so its tests run here: ${messageOf(error)}`);
      hasFailed = true;
    };
    const ask = <T>(request: (api: TestWorker) => Promise<T>): Promise<T | undefined> =>
      thread.call(request).catch(giveUp);
    return {
      prepare: () => ask((api) => api.prepare(selection, (jobs[given] ?? (jobs[0] as TestJob)).target)),
      async lane(job) {
        given++;
        return (hasFailed ? undefined : await ask((api) => api.run(selection, job, search))) ?? runHere(job);
      },
    };
  };

  const grow = (): void => {
    const progress = { busyMs, done: doneHere, left: jobs.length - given };
    const wanted = worthwhileWorkers(WORKER_START_MS + compileMs, progress);
    while (workers.length < wanted) {
      const { lane, prepare } = addWorker();
      void prepare().then(() => {
        for (let count = 0; count < JOBS_PER_WORKER; count++) queue.addLane(lane);
      });
    }
  };

  queue.addLane(async (job) => {
    given++;
    // Takes in the workers' answers, and lets the process notice a closed pipe.
    await setImmediate();
    const outcome = runHere(job);
    [doneHere, busyMs] = [doneHere + 1, busyMs + outcome.wallMs];
    if (threads === undefined && IS_BUNDLED && !isOver) grow();
    return outcome;
  });
  const asked = IS_BUNDLED ? Math.min(threads ?? 1, jobs.length) - 1 : 0;
  const lanes = Array.from({ length: asked }, () => addWorker().lane);
  for (let count = 0; count < JOBS_PER_WORKER; count++) for (const lane of lanes) queue.addLane(lane);
  try {
    await queue.ended;
  } finally {
    isOver = true;
    await Promise.all(workers.map((thread) => thread.end()));
  }
}
