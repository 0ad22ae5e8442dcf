/** `bench`: operations per second of each benchmark case in Node and browsers, beside the BEAM on the same machine. */

import { type CommandBody, fail } from "../../../host/node/subcommand.ts";
import { type Beam, startBeam } from "./beam.ts";
import { browserEngine } from "./browser-engine.ts";
import type { Engine } from "./engine.ts";
import { nodeEngine } from "./node-engine.ts";
import { type BenchOptions, type EngineName, readOptions } from "./options.ts";
import { ordersFor } from "./orders.ts";
import { isOnPath } from "./programs.ts";
import { reportOf } from "./report.ts";
import { runSession, type SessionOutcome } from "./session.ts";

const USAGE = `usage: mabeam bench [options]

  --shape ID[,ID]   only these benchmark cases
  --engine NAME     node (default), chromium, firefox, both (node and chromium), or all; browsers need the development
                    tools; CHROMIUM_PATH and FIREFOX_PATH name their executables
  --beam            measure the BEAM in the same session; the default when erl is installed, unless --quick or --slopes
  --no-beam         quote the published BEAM figures instead
  --runs N          complete runs, each in fresh isolates: 3, or 1 with --quick or --slopes
  --by CLOCK        clock for rates and verdicts: wall (default), or cpu for a machine under other load
  --fresh           a new isolate for every case (most favourable); otherwise all cases share one, as in a real program
  --slopes          ns per operation with 1,000 to 1,000,000 processes, timers or rows
  --quick           smaller workloads: seconds instead of minutes, and noisier results
  --json            print one JSON object, {version: 2, ...}

A result is the median over runs of each run's median pass, with the spread across runs. Exit code 0; 1
when hashes differ between passes or engines, 2 for a usage error. docs/benchmarks.md has a comparison with the BEAM.`;

/** Time limit for a session, enough for all cases and engines. */
const LIMIT_MS = 12 * 60_000;

const ENGINES: Readonly<Record<EngineName, () => Engine>> = {
  node: nodeEngine,
  chromium: () => browserEngine("chromium"),
  firefox: () => browserEngine("firefox"),
};

export const benchCommand: CommandBody = {
  usage: USAGE,
  async run(args) {
    const read = readOptions(args);
    if (!read.ok) return fail(read.error);
    const options = read.value;
    if (options.beam === "always" && !isOnPath("erl")) return fail("--beam needs erl and erlc on the path");
    const beam = wantsBeam(options) ? await startBeam() : undefined;
    const outcome = await measureAll(options, beam);
    const { json, text, differing } = reportOf(options, outcome, beam?.title);
    process.stdout.write(`${options.asJson ? JSON.stringify(json) : text}\n`);
    return differing.length === 0 ? 0 : 1;
  },
};

function wantsBeam({ beam, isQuick }: BenchOptions): boolean {
  if (beam === "auto") return !isQuick && isOnPath("erl");
  return beam === "always";
}

async function measureAll(options: BenchOptions, beam: Beam | undefined): Promise<SessionOutcome> {
  const engines = options.engines.map((name) => ENGINES[name]());
  const plan = {
    orders: ordersFor(options),
    engines,
    beam,
    runs: options.runs,
    isFresh: options.isFresh,
    limitMs: LIMIT_MS,
    // On standard error, so that standard output is the answer alone.
    say: (line: string) => void process.stderr.write(`${line}\n`),
  };
  // Exit explicitly on a signal, so that the exit handlers stop the browsers and isolates.
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => process.exit(130));
  try {
    return await runSession(plan, () => performance.now());
  } finally {
    for (const engine of engines) await engine.close();
    beam?.close();
  }
}
