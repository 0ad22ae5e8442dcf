// `npm test` and the other suites, on a machine that may have nothing but Node.
import { parseArgs } from "node:util";
import { scenarioFolders } from "../generate/scenario-folders.mjs";
import { ensureInstalled } from "../install.mjs";
import { changedFiles } from "./changed-tests.mjs";
import { FULL, folderCommand, gateSuite, QUICK } from "./suites.mjs";

const USAGE = `usage: npm test -- [FOLDER] [--list]
       .ci/run [--since COMMIT] [--list]
       npm run test:full -- [--list]

  --list          print the commands instead of running them
  --since COMMIT  add the long tests of the folders changed since then; the default is the upstream

To choose tests, use npx vitest and npx playwright test. tools/test/README.md has examples.
`;

try {
  process.exitCode = await main();
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : error}\n\n${USAGE}`);
  process.exitCode = 2;
}

/** @returns {Promise<number>} the exit code */
async function main() {
  const { values, positionals } = parseArgs({
    options: {
      gate: { type: "boolean" },
      full: { type: "boolean" },
      since: { type: "string" },
      list: { type: "boolean" },
      help: { type: "boolean", short: "h" },
    },
    allowPositionals: true,
  });
  /** @type {(text: string) => void} */
  const print = (text) => void process.stdout.write(text);
  const changed = changedFiles(values.since);
  let suite = values.full ? FULL : values.gate ? gateSuite(changed) : QUICK;
  if (positionals.length > 0) {
    const name = positionals.join(" ");
    const folder = scenarioFolders().get(name);
    if (folder === undefined)
      throw new Error(
        `There is no scenario folder "${name}". Choose from: ${[...scenarioFolders().keys()].join(", ")}`,
      );
    process.env["MABEAM_FOLDER"] = name;
    suite = { main: [folderCommand(folder)], background: [] };
  }
  if (values.help || values.list) {
    print(values.help ? USAGE : `${[suite.setup ?? [], suite.main, suite.background].flat(2).join("\n")}\n`);
    return 0;
  }
  await ensureInstalled();
  // An older Node cannot parse this module, and must get as far as the refusal above.
  const { runSuite } = await import("./commands.mjs");
  return runSuite(suite, print);
}
