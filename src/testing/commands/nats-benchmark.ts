/** `worker --benchmark`: the same campaign on local threads and through the server, in turns. */

import type { NatsServer } from "#api/node/nats-options.ts";
import type { Block, BlockReport } from "#cli/campaign/block.ts";
import { employ } from "#cli/campaign/thread-pool.ts";
import { handOut } from "#cli/nats/hand-out.ts";
import { VERSION } from "#cli/nats/job.ts";
import { startWorker } from "#cli/nats/take-jobs.ts";
import { measurePairs, timeMs } from "./measuring/pairs.ts";
import { medianOf } from "./measuring/statistics.ts";

/** Even, because the two sides take turns in going first. */
const ROUNDS = 4;
const JOBS_PER_THREAD = 6;
/** Each takes a second or more, and all about equally long: one slow job at the end would decide the ratio. */
const JOB: Omit<Block, "first"> = {
  scenario: "consensus-five",
  defects: [],
  count: 25,
  faultsUs: 8_000_000,
  healthyUs: 4_000_000,
  until: null,
  shrinkMax: 0,
};
/** Jobs without work, to find how many a second the command and the server can pass on. */
const EMPTY_JOBS = 2_000;

export async function benchmark(server: NatsServer, threads: number, asJson: boolean): Promise<number> {
  const blocks = Array.from({ length: threads * JOBS_PER_THREAD }, (_, i) => ({
    ...JOB,
    first: 1 + i * JOB.count,
  }));
  const jobMs: number[] = [];
  const hear = ({ ms }: BlockReport): boolean => jobMs.push(ms) > 0;
  const pairs = await measurePairs(
    ROUNDS,
    () => timeMs(() => employ({ threads, nats: undefined, parameters: {} }, blocks, hear)),
    () => throughServer(server, threads, blocks),
  );
  const ratios = pairs.map(([localMs, remoteMs]) => localMs / remoteMs);
  const empty = Array.from({ length: EMPTY_JOBS }, (_, first) => ({
    ...JOB,
    scenario: "supervision-basics",
    first,
    count: 0,
  }));
  const emptyJobsPerSecond = Math.round((EMPTY_JOBS * 1_000) / (await throughServer(server, threads, empty)));
  const report = {
    threads,
    jobMs: Math.round(medianOf(jobMs)),
    ratio: medianOf(ratios),
    ratios,
    emptyJobsPerSecond,
  };
  const text = [
    `${blocks.length} jobs of ${report.jobMs} ms on ${threads} threads`,
    `throughput through the server: ${report.ratio.toFixed(2)} times that of local threads (rounds: ${ratios.map((one) => one.toFixed(2)).join(", ")})`,
    `jobs without work: ${emptyJobsPerSecond} a second`,
  ];
  process.stdout.write(`${asJson ? JSON.stringify(report) : text.join("\n")}\n`);
  return 0;
}

/** On new threads, as a local run has them, and on a queue of its own, so that other workers do not help. */
async function throughServer(server: NatsServer, threads: number, jobs: readonly Block[]): Promise<number> {
  const version = `${VERSION} benchmark`;
  const worker = await startWorker(server, { version, threads, allowsCode: false });
  const toRemote = (block: Block) => ({ kind: "block", block }) as const;
  return timeMs(() =>
    handOut(server, { jobs, toRemote, files: { attachments: {} }, hear: () => true, version }),
  ).finally(worker.stop);
}
