// `npm test` and the other suites, on a machine that may have nothing but Node.
import { join } from "node:path";
import { parseArgs } from "node:util";
import { findBrowser } from "../browser.mjs";
import { ensureInstalled } from "../install.mjs";
import { root } from "../project.mjs";
import { changedFiles } from "./changed-tests.mjs";
import { failedStages } from "./test-failures.mjs";
import { passedStages } from "./test-resume.mjs";
import { runStages } from "./test-runner.mjs";
import { stageNamed } from "./test-stages.mjs";
import { chooseStages, STAGE_GROUPS, SUITES } from "./test-suites.mjs";

const { selected, verbose, resume, failed } = readArguments();
const failures = failedStages(root);
const chosen = failed ? failures.select(selected) : selected;
if (chosen.length === 0) {
  process.stdout.write(`No failure is recorded for ${selected.map(({ name }) => name).join(", ")}.\n`);
  process.exit(0);
}
await ensureInstalled();
if (chosen.some(({ name }) => stageNamed(name).needsBrowser)) await ensureBrowser();
const stages = chosen.map((stage) => ({
  name: stage.name,
  isBackground: stageNamed(stage.name).isBackground ?? false,
  isPartial: stage.files !== undefined,
  args: [join(root, "tools/test/test-stage.mjs"), JSON.stringify(stage)],
}));
process.exitCode = await runStages(stages, {
  verbose,
  resume,
  passed: passedStages(root),
  failures,
  print: (text) => process.stdout.write(text),
  columns: process.stdout.isTTY ? process.stdout.columns || 80 : undefined,
});

/** This comes before the stages, which hold back their output, so that a download or an installation is announced first. */
async function ensureBrowser() {
  try {
    await findBrowser();
  } catch (error) {
    process.stderr.write(`${error instanceof Error ? error.message : error}\n`);
    process.exit(1);
  }
}

function readArguments() {
  try {
    const { values, positionals } = parseArgs({
      options: {
        long: { type: "boolean", default: false },
        gate: { type: "boolean", default: false },
        full: { type: "boolean", default: false },
        failed: { type: "boolean", default: false },
        since: { type: "string" },
        verbose: { type: "boolean", default: false },
        resume: { type: "boolean", default: false },
        stage: { type: "string", multiple: true, default: [] },
        help: { type: "boolean", short: "h" },
      },
      allowPositionals: true,
    });
    if (values.help) {
      process.stdout.write(usage());
      process.exit(0);
    }
    const stages = values.stage.flatMap((list) => list.split(","));
    const suite = /** @type {const} */ (["full", "long", "gate"]).find((name) => values[name]) ?? "short";
    const changed = changedFiles(values.since);
    return { ...values, selected: chooseStages({ suite, features: positionals, stages, changed }) };
  } catch (error) {
    process.stderr.write(`${error instanceof Error ? error.message : error}\n`);
    return process.exit(2);
  }
}

/** @returns {string} */
function usage() {
  const rest = SUITES.long.filter((name) => !SUITES.gate.includes(name));
  const groups = [...STAGE_GROUPS].map(([name, stages]) => `${name} means ${stages.join(" and ")}`);
  return `usage: npm test -- [FEATURE…] [options]
       .ci/run [options]
       npm run test:full -- [options]

  --stage A,B     only these stages, of any suite
                    npm test: ${SUITES.short.join(", ")}
                    .ci/run adds: ${SUITES.gate.join(", ")}
                    npm run test:full adds: ${rest.join(", ")}
                    ${groups.join(`\n${" ".repeat(20)}`)}
  --long          the stages of npm run test:full without those of npm test
  --failed        only the stages and test files that failed in their last run
  --resume        skip the stages that have passed on exactly these files
  --since COMMIT  .ci/run adds the long tests of the folders changed since then; the default is the upstream
  --verbose       run one stage at a time and show all its output, not only that of a failure
`;
}
