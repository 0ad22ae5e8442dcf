/**
 * The headless runtime: the same worlds without a screen. Every subcommand documents itself with --help, speaks JSON
 * with --json, and exits non-zero on failure. The formats are public interfaces.
 */

import { COMMAND_LISTS } from "../catalog/generated/commands.ts";
import { benchCommand } from "../dev/commands/bench/bench.ts";
import { conformanceCommand } from "../dev/commands/conformance-command.ts";
import { enginesCommand } from "../dev/commands/engines/engines.ts";
import { experimentsCommand } from "../dev/commands/experiments/experiments.ts";
import { raftCommand } from "../dev/commands/raft.ts";
import { speedCommand } from "../dev/commands/speed.ts";
import { travelCommand } from "../dev/commands/travel.ts";
import { workersCommand } from "../dev/commands/workers/workers.ts";
import { nearestName } from "../engine/base/index.ts";
import { ENGINE_VERSION } from "../engine/world/engine.ts";
import { loadSimd } from "../host/load-simd.ts";
import { labCommand } from "../teaching/labs/commands/lab-command.ts";
import { alertsCommand } from "./alerts.ts";
import { campaignCommand } from "./campaign/campaign.ts";
import { NeedsCheckout } from "./checkout.ts";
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
import { fail, messageOf, type Subcommand } from "../host/node/subcommand.ts";

const OF_FEATURES = COMMAND_LISTS.flat();

function withFollowers(subcommand: Subcommand): readonly Subcommand[] {
  const followers = OF_FEATURES.filter(({ listedAfter }) => listedAfter === subcommand.name);
  return [subcommand, ...followers.flatMap(withFollowers)];
}

const FOR_USERS: readonly Subcommand[] = [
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

const FOR_CONTRIBUTORS: readonly Subcommand[] = [
  conformanceCommand,
  raftCommand,
  benchCommand,
  speedCommand,
  experimentsCommand,
  workersCommand,
  enginesCommand,
  travelCommand,
];

export const SUBCOMMANDS: readonly Subcommand[] = [...FOR_USERS, ...FOR_CONTRIBUTORS];

/** For a subcommand that was waiting to write when its reader left. */
const EXIT_SIGPIPE = 141;

export async function main(argv: readonly string[]): Promise<number> {
  const [name, ...args] = argv;
  if (name === "--version" || name === "-V") {
    process.stdout.write(`mabeam ${VERSION} (engine ${ENGINE_VERSION})\n`);
    return 0;
  }
  const subcommand = SUBCOMMANDS.find((candidate) => candidate.name === name);
  if (subcommand === undefined) {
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
  const table = (subcommands: readonly Subcommand[]): string =>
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
