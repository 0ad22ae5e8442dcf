/** `worker`: takes the jobs of `campaign`, `measure`, `optimise` and `roadmap` from a NATS server. */

import { availableParallelism } from "node:os";
import { NATS_OPTIONS, natsServerOf } from "#api/node/nats-options.ts";
import { type CommandBody, fail, note, parseOptions, wholeNumbers } from "#api/node/subcommand.ts";
import { pluralize, type Result } from "#beam/base/index.ts";
import { loadNatsBenchmark } from "#catalog/simulator-tools.ts";
import { type JobMessage, type RemoteJob, VERSION } from "./job.ts";

const USAGE = `usage: mabeam worker --nats URL [options]

  --nats URL         nats://HOST:4222, or tls://HOST:4222 to insist on TLS. The server needs JetStream (nats-server -js)
  --threads N        jobs at a time (default: one per CPU core)
  --allow-code       also take jobs with a user's code. Whoever can submit jobs then runs code with this worker's rights
  --nats-creds FILE  a NATS credentials file (or NATS_CREDS)
  --nats-ca FILE     the authority that signed the server's certificate (or NATS_CA)
  --nats-cert FILE   a client certificate, with --nats-key FILE (or NATS_CERT and NATS_KEY)
  --benchmark        take no jobs; compare the throughput through the server with that of local threads
  --json             with --benchmark: one JSON object

A password or token goes in NATS_USER and NATS_PASSWORD, or NATS_TOKEN. The URL can hold them too
(nats://USER:PASSWORD@HOST), but other users of the machine can see a command line.
campaign, measure, optimise and roadmap take the same --nats options. Ctrl+C hands unfinished jobs back.
Exit code 0 when stopped, 1 when the server cannot be used, 2 for a usage error.`;

export const workerCommand: CommandBody = {
  usage: USAGE,
  async run(args) {
    const parsed = parseOptions(args, {
      values: [...NATS_OPTIONS, "threads"],
      flags: ["allow-code", "benchmark", "json"],
    });
    if (!parsed.ok) return fail(parsed.error);
    const { values, flags } = parsed.value;
    const server = natsServerOf(values);
    if (!server.ok) return fail(server.error);
    if (server.value === undefined)
      return fail("--nats URL is missing, such as --nats nats://localhost:4222");
    const numbers = wholeNumbers(values, {
      threads: { initial: availableParallelism(), min: 1, max: 1_024 },
    });
    if (!numbers.ok) return fail(numbers.error);
    const { threads } = numbers.value;
    if (flags.has("benchmark"))
      return (await loadNatsBenchmark()).benchmark(server.value, threads, flags.has("json"));
    const allowsCode = flags.has("allow-code");
    const { startWorker } = await import("./take-jobs.ts");
    const worker = await startWorker(server.value, { version: VERSION, threads, allowsCode, onJob: logJob });
    for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => void worker.stop());
    if (allowsCode) note("jobs may run code with your user's rights, without a sandbox");
    process.stdout.write(
      `worker ${worker.name} is ready at ${server.value.address}: version ${VERSION}, threads ${threads}\n`,
    );
    const error = await worker.stopped;
    if (error !== undefined) throw new Error(error);
    return 0;
  },
};

function logJob({ job }: JobMessage, result: Result<unknown>, ms: number): void {
  const what = JSON.stringify(describe(job)).slice(1, -1);
  process.stdout.write(`${result.ok ? "done" : "failed"} in ${Math.round(ms)} ms: ${what}\n`);
}

function describe(job: RemoteJob): string {
  if (job.kind === "block")
    return `campaign ${job.block.scenario}, ${pluralize(job.block.count, "seed")} from ${job.block.first}`;
  if (job.kind === "search")
    return `optimise ${job.search.objective} with ${job.search.sampler}, seed ${job.search.seed}`;
  if (job.kind === "trial") return `measure ${job.order.scenario}, seed ${job.order.seed}`;
  return `${job.order.feature} experiment`;
}
