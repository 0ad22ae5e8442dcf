/**
 * The headless runtime: the same worlds without a screen. Every subcommand documents itself with --help, speaks JSON
 * with --json, and exits non-zero on failure. The formats are public interfaces.
 */

import { COMMAND_LISTS } from "../catalog/generated/commands.ts";
import { nearestName } from "../engine/base/index.ts";
import { ENGINE_VERSION } from "../engine/world/engine.ts";
import { loadSimd } from "../host/load-simd.ts";
import { type CommandBody, fail, messageOf, type Subcommand } from "../host/node/subcommand.ts";
import { labCommand } from "../teaching/labs/commands/lab-command.ts";
import { alertsCommand } from "./alerts.ts";
import { campaignCommand } from "./campaign/campaign.ts";
import { NeedsCheckout } from "./checkout.ts";
import { COMMAND_CONTEXT } from "./command-context.ts";
import { elixirCommand } from "./elixir.ts";
import { testCommand } from "./ex-unit/test-command.ts";
import { exportCommand } from "./export.ts";
import { historyCommand } from "./history.ts";
import { iexCommand } from "./iex/iex.ts";
import { listCommand } from "./list.ts";
import { VERSION } from "./nats/job.ts";
import { workerCommand } from "./nats/worker-command.ts";
import { optimiseCommand } from "./optimise.ts";
import { runCommand } from "./run.ts";
import { serveCommand } from "./serve.ts";

interface Entry extends Pick<Subcommand, "name" | "summary"> {
  readonly load: () => Promise<CommandBody>;
}

const OF_FEATURES = COMMAND_LISTS.flat().map((command) => ({
  ...command,
  run: (args: readonly string[]) => command.run(args, COMMAND_CONTEXT),
}));

function withFollowers(subcommand: Subcommand): readonly Entry[] {
  const { name, summary } = subcommand;
  const followers = OF_FEATURES.filter(({ listedAfter }) => listedAfter === name);
  return [{ name, summary, load: async () => subcommand }, ...followers.flatMap(withFollowers)];
}

const FOR_USERS: readonly Entry[] = [
  listCommand,
  runCommand,
  iexCommand,
  elixirCommand,
  testCommand,
  labCommand,
  serveCommand,
  exportCommand,
  campaignCommand,
  optimiseCommand,
  workerCommand,
  alertsCommand,
  historyCommand,
  ...OF_FEATURES.filter(({ listedAfter }) => listedAfter === undefined),
].flatMap(withFollowers);

/** Loaded on demand, so that the product does not depend on `dev/`. */
const FOR_CONTRIBUTORS: readonly Entry[] = [
  {
    name: "conformance",
    summary: "run OTP scenarios from standard input and write their traces",
    load: async () => (await import("../dev/commands/conformance-command.ts")).conformanceCommand,
  },
  {
    name: "raft",
    summary: "drive a Raft cluster from a script, one command at a time",
    load: async () => (await import("../dev/commands/raft.ts")).raftCommand,
  },
  {
    name: "bench",
    summary: "benchmark messages, calls, spawns, restarts, timers and ETS tables against the BEAM",
    load: async () => (await import("../dev/commands/bench/bench.ts")).benchCommand,
  },
  {
    name: "speed",
    summary: "measure a scenario's speed against real time, with and without invariant checks",
    load: async () => (await import("../dev/commands/speed.ts")).speedCommand,
  },
  {
    name: "experiments",
    summary: "benchmark the background worker pool, or the shrinking of seeded bugs",
    load: async () => (await import("../dev/commands/experiments/experiments.ts")).experimentsCommand,
  },
  {
    name: "workers",
    summary: "shard one simulation across workers: check hashes, measure speedup and break-even",
    load: async () => (await import("../dev/commands/workers/workers.ts")).workersCommand,
  },
  {
    name: "engines",
    summary: "check that Node, Chromium, Firefox and WebKit give identical hashes",
    load: async () => (await import("../dev/commands/engines/engines.ts")).enginesCommand,
  },
  {
    name: "travel",
    summary: "benchmark time travel (seek, step back) and check that it preserves the state hash",
    load: async () => (await import("../dev/commands/travel.ts")).travelCommand,
  },
];

export const SUBCOMMANDS: readonly Entry[] = [...FOR_USERS, ...FOR_CONTRIBUTORS];

/** For a subcommand that was waiting to write when its reader left. */
const EXIT_SIGPIPE = 141;

export async function main(argv: readonly string[]): Promise<number> {
  const [name, ...args] = argv;
  if (name === "--version" || name === "-V") {
    process.stdout.write(`mabeam ${VERSION} (engine ${ENGINE_VERSION})\n`);
    return 0;
  }
  const entry = SUBCOMMANDS.find((candidate) => candidate.name === name);
  if (entry === undefined) {
    const wantsHelp = name === undefined || ["--help", "-h", "help"].includes(name);
    if (!wantsHelp) {
      const nearest = nearestName(
        name,
        SUBCOMMANDS.map((known) => known.name),
      );
      process.stderr.write(`there is no subcommand "${name}"; did you mean ${nearest}?\n\n`);
    }
    process.stdout.write(overview());
    return wantsHelp ? 0 : 2;
  }
  const subcommand = await entry.load();
  if (args.includes("--help") || args.includes("-h")) {
    process.stdout.write(`${subcommand.usage}\n`);
    return 0;
  }
  await loadSimd();
  try {
    return await subcommand.run(args);
  } catch (error) {
    if (error instanceof NeedsCheckout) return fail(`${name}: ${error.message}`);
    if ((error as NodeJS.ErrnoException | undefined)?.code === "EPIPE") return EXIT_SIGPIPE;
    if (process.env["MABEAM_DEBUG"] !== undefined) throw error;
    process.stderr.write(`${name} failed: ${messageOf(error)}\n(set MABEAM_DEBUG=1 for the stack trace)\n`);
    return 1;
  }
}

function overview(): string {
  const table = (subcommands: readonly Entry[]): string =>
    subcommands.map(({ name, summary }) => `  ${name.padEnd(14)}${summary}`).join("\n");
  return `usage: mabeam SUBCOMMAND [options]
       mabeam --version

Subcommands:
${table(FOR_USERS)}

For working on the simulator:
${table(FOR_CONTRIBUTORS)}

Run a subcommand with --help for its options.
`;
}
