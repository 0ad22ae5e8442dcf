// `npm test`, `npm run test:long` and `npm test -- FEATURE`, on a machine that may have nothing but Node.
// A stage's output is shown only if it fails; `--verbose` and the long suite show all of it as it comes.
import { join } from "node:path";
import { parseArgs } from "node:util";
import { ensureInstalled } from "./install.mjs";
import { root } from "./project.mjs";
import { runStages } from "./test-runner.mjs";
import { chooseStages } from "./test-stages.mjs";

const { selection, names, verbose } = readArguments();
await ensureInstalled();
const stages = names.map((name, index) => ({
  name,
  args: [join(root, "tools/test-stage.mjs"), JSON.stringify(selection), String(index)],
}));
process.exitCode = await runStages(stages, { verbose, print: (text) => process.stdout.write(text) });

function readArguments() {
  try {
    const { values, positionals } = parseArgs({
      options: { long: { type: "boolean" }, verbose: { type: "boolean" } },
      allowPositionals: true,
    });
    const selection = { long: values.long === true, features: positionals };
    const names = chooseStages(selection).map(([name]) => name);
    return { selection, names, verbose: values.verbose === true || selection.long };
  } catch (error) {
    process.stderr.write(`${error instanceof Error ? error.message : error}\n`);
    return process.exit(2);
  }
}
