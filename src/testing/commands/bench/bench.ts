/** `bench`: operations per second of each benchmark case in Node and browsers, beside the BEAM on the same machine. */

import { type ChildProcess, fork } from "node:child_process";
import { fileURLToPath } from "node:url";
import { type CommandBody, fail } from "#api/node/subcommand.ts";
import { type Beam, startBeam } from "./beam.ts";
import { browserEngine } from "./browser-engine.ts";
import { type Answer, type Engine, sampleOf, type Task } from "./engine.ts";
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

/** Beside the bundle of the program; see `entries` in tools/cli.mjs. */
const ENTRY = "bench.node-worker.js";

/** Node as an engine: each isolate is a process of its own. */
function nodeEngine(): Engine {
  let child: ChildProcess | undefined;
  const end = (): void => void child?.kill("SIGKILL");
  process.once("exit", end);
  const ask = (task: Task): Promise<Answer> =>
    new Promise((resolve, reject) => {
      const current = child;
      if (current === undefined) return reject(new Error("no isolate was opened"));
      const settle = (act: () => void): void => {
        clearTimeout(late);
        current.removeAllListeners("exit");
        current.removeAllListeners("message");
        act();
      };
      const late =
        task.kind === "measure" ? setTimeout(() => settle(giveUp), task.order.timeoutMs) : undefined;
      const giveUp = (): void => {
        end();
        resolve({ isLate: true });
      };
      current.once("exit", (code) => settle(() => reject(new Error(`Node exited with ${code}`))));
      current.once("message", (answer: Answer) => settle(() => resolve(answer)));
      current.send(task);
    });
  return {
    name: "node",
    title: () => `Node ${process.versions.node}`,
    openIsolate() {
      end();
      child = fork(fileURLToPath(new URL(ENTRY, import.meta.url)), {
        stdio: ["ignore", "inherit", "inherit", "ipc"],
      });
      return Promise.resolve();
    },
    async warmUp() {
      const answer = await ask({ kind: "warm_up" });
      if ("error" in answer) throw new Error(answer.error);
    },
    measure: async (order) => sampleOf(await ask({ kind: "measure", order }), order),
    close() {
      end();
      return Promise.resolve();
    },
  };
}
