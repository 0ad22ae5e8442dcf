/**
 * The headless runtime: the same worlds without a screen. Every subcommand documents itself with --help, speaks JSON
 * with --json, and exits non-zero on failure. The formats are public interfaces.
 *
 * Invariant: the static imports of this file hold no subcommand and no simulator, because every start pays for them.
 */

import type { CommandBody } from "#api/node/subcommand.ts";
import { ENGINE_VERSION } from "#beam/world/engine.ts";
import { NeedsCheckout } from "./checkout.ts";
import { VERSION } from "./nats/job.ts";
import { ALL_GROUPS, FOR_USERS, SUBCOMMANDS } from "./subcommands.ts";

/**
 * Success is 0, and each subcommand's help says what 1 means. **2** is a wrong command: an unknown option, a stray word, an
 * unreadable file, a plan with an impossible name, or an option that needs a browser outside a checkout. An internal error exits
 * with 1; `MABEAM_DEBUG=1` shows its stack trace.
 *
 * When the reader closes the pipe (`| head`), a command keeps its exit code if it ends within 3 s. One that has more to do stops
 * with 141, as after `SIGPIPE`.
 *
 * @reference cli Exit codes
 */
const EXIT_SIGPIPE = 141;

export async function main(argv: readonly string[]): Promise<number> {
  const [name, ...args] = argv;
  if (name === "--version" || name === "-V") {
    process.stdout.write(`mabeam ${VERSION} (engine ${ENGINE_VERSION})\n`);
    return 0;
  }
  if (name === "workers") {
    process.stderr.write(
      'there is no subcommand "workers" any more, because a run uses one thread; mabeam engines compares hashes, and mabeam speed times a run\n',
    );
    return 2;
  }
  const entry = SUBCOMMANDS.find((candidate) => candidate.name === name);
  if (entry === undefined) {
    const wantsHelp = name === undefined || ["--help", "-h", "help", "--all"].includes(name);
    if (!wantsHelp) {
      const { nearestName } = await import("#beam/base/index.ts");
      const nearest = nearestName(
        name,
        SUBCOMMANDS.map((known) => known.name),
      );
      process.stderr.write(`there is no subcommand "${name}"; did you mean ${nearest}?\n\n`);
    }
    process.stdout.write(overview(wantsHelp && argv.includes("--all")));
    return wantsHelp ? 0 : 2;
  }
  const subcommand = await entry.load();
  if (args.includes("--help") || args.includes("-h")) {
    process.stdout.write(`${subcommand.usage}\n`);
    return 0;
  }
  return run(entry.name, subcommand, args);
}

async function run(name: string, subcommand: CommandBody, args: readonly string[]): Promise<number> {
  const { fail, messageOf } = await import("#api/node/subcommand.ts");
  const { FileClash, withFileClaims } = await import("#api/node/file-claims.ts");
  if (!subcommand.skipsSimd) await (await import("#worker/load-simd.ts")).loadSimd();
  try {
    return await withFileClaims(() => subcommand.run(args));
  } catch (error) {
    if (error instanceof FileClash) return fail(error.message);
    if (error instanceof NeedsCheckout) return fail(`${name}: ${error.message}`);
    if ((error as NodeJS.ErrnoException | undefined)?.code === "EPIPE") return EXIT_SIGPIPE;
    if (process.env["MABEAM_DEBUG"] !== undefined) throw error;
    process.stderr.write(`${name} failed: ${messageOf(error)}\n(set MABEAM_DEBUG=1 for the stack trace)\n`);
    return 1;
  }
}

function overview(listsAll: boolean): string {
  const groups = (listsAll ? ALL_GROUPS : FOR_USERS).map(({ title, subcommands }) =>
    [`${title}:`, ...subcommands.map(({ name, summary }) => `  ${name.padEnd(14)}${summary}`)].join("\n"),
  );
  return `usage: mabeam SUBCOMMAND [options]
       mabeam --help [--all]
       mabeam --version

${groups.join("\n\n")}

Run a subcommand with --help for its options.${listsAll ? "" : " mabeam --help --all also lists the tools for working on the simulator."}
`;
}
