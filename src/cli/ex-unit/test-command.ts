/** `mabeam test`: runs ExUnit tests under many seeded schedules. */

import { writeFileSync } from "node:fs";
import { namesFolder, outputPath } from "#api/node/files.ts";
import {
  type CommandBody,
  fail,
  type ParsedOptions,
  parseOptions,
  wholeNumbers,
} from "#api/node/subcommand.ts";
import { err, ok, type Result } from "#beam/base/index.ts";
import { SEED_MAX } from "#beam/world/journal.ts";
import { TEST_BUDGET } from "#elixir/index.ts";
import { INCLUDE_PRIVATE, mustHideValues } from "../private-files.ts";
import { junitText } from "./junit.ts";
import { Printer } from "./printer.ts";
import { countOf, type SuiteReport, summaryText } from "./report.ts";
import { compileTargets, type SuiteOptions, SuiteRun } from "./run-tests.ts";
import type { Search } from "./search.ts";
import { targetsOf } from "./targets.ts";

const USAGE = `usage: mabeam test [PATH…] [options]

Runs ExUnit tests, each under many schedules, to find races (docs/elixir-tests.md). Sleeps and timeouts take no real time.
PATH is a project, a folder, a file or FILE:LINE (default: this folder). A test in a project brings the project along.
FILE:LINE runs the test at that line, even if it is excluded, or the describe that begins there. Outside a project, each
test file runs alone, with the .ex files that were given, a test_helper.exs beside it, and the files that it requires.

  --seeds N        schedules for each test (default 100, or 1 with --seed)
  --seed N         the first seed (default 1)
  --only TAG       run only the tests with this tag, written as NAME or NAME:VALUE; may be repeated
  --include TAG    also run the tests with this tag, if they are excluded
  --exclude TAG    leave out the tests with this tag
  --no-start       do not start the application; an alias test: "test --no-start" in mix.exs does the same
  --erl FLAGS      flags of erl for the test's node and those that it starts, such as "-sname main" or
                   "-kernel prevent_overlapping_partitions false"
  --max-failures N stop after N failures (ExUnit's own max_failures is not applied)
  --budget STEPS   the work that one run of a test may take (default ${TEST_BUDGET}); a test gets no further seed
                   once its runs have taken a quarter of that, or more in proportion with over 100 seeds
  --jobs N         tests run at once, on N threads (default: one for each core, if the suite is long enough)
  --junit FILE     write the results as JUnit XML
  --save FILE      where the journal of the first failure goes (default: a new temporary folder)
  --include-private
                   embed the project's git-ignored files in the journals of failures, and keep their reasons in --junit
  --json           print one JSON object; what the tests print goes to standard error

Exit code 0 when every test passed, and 1 when one failed or used up its budget, as an endless loop does. Otherwise it
is 2: the code does not compile, no test ran, or a test reached something unsupported.`;

const OPTIONS = {
  values: ["seeds", "seed", "save", "budget", "jobs", "junit", "max-failures", "erl"],
  lists: ["only", "include", "exclude"],
  flags: ["json", "no-start", INCLUDE_PRIVATE],
  takesScenario: true,
  takesSeveral: (word: string) => /[./]/.test(word) || namesFolder(word),
};

const JOBS_MAX = 256;
const STATUSES = ["passed", "failed", "unsupported", "unfinished", "skipped", "excluded"] as const;

type Settings = Omit<SuiteOptions, "compileMs" | "printer"> & { readonly junitPath: string | undefined };

function settingsOf({ positional, values, flags }: ParsedOptions): Result<Settings> {
  const numbers = wholeNumbers(values, {
    seed: { initial: 1, min: 0, max: SEED_MAX },
    seeds: { initial: values.has("seed") ? 1 : 100, min: 1, max: 1_000_000 },
    budget: { initial: TEST_BUDGET, min: 1_000 },
    jobs: { initial: 1, min: 1, max: JOBS_MAX },
    "max-failures": { initial: Number.MAX_SAFE_INTEGER, min: 1 },
  });
  if (!numbers.ok) return numbers;
  const { seed: firstSeed, seeds, budget, jobs, "max-failures": maxFailures } = numbers.value;
  if (firstSeed + seeds - 1 > SEED_MAX) return err(`the last seed must be at most ${SEED_MAX}`);
  const [save, junit] = [outputPath("save", values.get("save")), outputPath("junit", values.get("junit"))];
  if (!save.ok) return save;
  if (!junit.ok) return junit;
  const tags = (name: string): string[] => values.get(name)?.split(",") ?? [];
  // Every test has the tag `test`.
  const exclude = [...tags("exclude"), ...(values.has("only") ? ["test"] : [])];
  return ok({
    paths: positional.length > 0 ? positional : ["."],
    search: { firstSeed, seeds, budget },
    threads: values.has("jobs") ? jobs : undefined,
    testOptions: {
      include: [...tags("include"), ...tags("only")],
      exclude,
      startsApplication: !flags.has("no-start"),
      erlFlags: values.get("erl") ?? "",
    },
    maxFailures,
    savePath: save.value,
    includesPrivate: flags.has(INCLUDE_PRIVATE),
    junitPath: junit.value,
  });
}

function jsonText(
  { results, notRun, missingDependencies }: SuiteReport,
  { firstSeed, seeds }: Search,
): string {
  const counts = Object.fromEntries(STATUSES.map((status) => [status, countOf(results, status)]));
  const tests = results.map((result) => ({ ...result, wallMs: undefined }));
  return `${JSON.stringify({ firstSeed, seeds, ...counts, notRun, missingDependencies, tests })}\n`;
}

async function runTests(args: readonly string[]): Promise<number> {
  const options = parseOptions(args, OPTIONS);
  if (!options.ok) return fail(`test: ${options.error}`);
  const settings = settingsOf(options.value);
  if (!settings.ok) return fail(`test: ${settings.error}`);
  const { paths, search, junitPath, includesPrivate } = settings.value;
  const startedMs = performance.now();
  const targets = targetsOf(paths);
  if (!targets.ok) return fail(`test: ${targets.error}`);
  const isJson = options.value.flags.has("json");
  const printer = new Printer(isJson);
  printer.compiling(targets.value.reduce((sum, { files }) => sum + files.length, 0));
  const compiled = await compileTargets(targets.value, settings.value.testOptions);
  if (!compiled.ok) return fail(compiled.error);
  const compileMs = (performance.now() - startedMs) / targets.value.length;

  const { firstSeed, seeds } = search;
  printer.text(
    `Running ExUnit with ${seeds === 1 ? `seed ${firstSeed}` : `seeds ${firstSeed} to ${firstSeed + seeds - 1}`}\n\n`,
  );
  const report = await new SuiteRun({ ...settings.value, compileMs, printer }).run(compiled.value);
  const { results } = report;
  if (results.length === 0) return fail(`test: found no ExUnit test in ${paths.join(", ")}`);
  if (countOf(results, "skipped") + countOf(results, "excluded") === results.length)
    return fail(`test: no test ran: all ${results.length} are excluded or skipped`);
  process.stdout.write(
    isJson ? jsonText(report, search) : summaryText(report, performance.now() - startedMs),
  );
  const hidesValues = targets.value.some(({ files }) => mustHideValues(files, includesPrivate));
  if (junitPath !== undefined) writeFileSync(junitPath, junitText(results, hidesValues));
  // A script that tolerates 2, for what the simulator cannot run, must not accept a test that hangs.
  if (countOf(results, "failed") + countOf(results, "unfinished") > 0) return 1;
  return countOf(results, "unsupported") > 0 ? 2 : 0;
}

export const testCommand: CommandBody = {
  usage: USAGE,
  run: runTests,
};
