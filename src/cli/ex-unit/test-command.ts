/** `mabeam test`: runs ExUnit tests under many seeded schedules. */

import { SEED_MAX } from "../../engine/world/journal.ts";
import { namesFolder, outputPath } from "../../host/node/files.ts";
import { type CommandBody, fail, parseOptions, wholeNumbers } from "../../host/node/subcommand.ts";
import { countOf, failureText, summaryText, type TestResult } from "./report.ts";
import { targetsOf } from "./targets.ts";

const USAGE = `usage: mabeam test [PATH…] [options]

Runs ExUnit tests, each under many schedules, to find races (docs/elixir-tests.md). Sleeps and timeouts take no real time.
PATH is a project, a folder, a file or FILE:LINE (default: this folder). A test in a project brings the project along.

  --seeds N        schedules for each test (default 100, or 1 with --seed)
  --seed N         the first seed (default 1)
  --only TAG       run only the tests with this tag, written as NAME or NAME:VALUE; may be repeated
  --include TAG    also run the tests with this tag, if they are excluded
  --exclude TAG    leave out the tests with this tag
  --save FILE      where the journal of the first failure goes (default: a new temporary folder)
  --json           print one JSON object; what the tests print goes to standard error

Exit code 0 when every test passed under every seed, 1 when one failed, 2 when the code does not compile or no test ran.`;

const OPTIONS = {
  values: ["seeds", "seed", "save"],
  lists: ["only", "include", "exclude"],
  flags: ["json"],
  takesScenario: true,
  takesSeveral: (word: string) => /[./]/.test(word) || namesFolder(word),
};

const MARKS = { passed: ".", skipped: "*", excluded: "", failed: "" };

async function runTests(args: readonly string[]): Promise<number> {
  const options = parseOptions(args, OPTIONS);
  if (!options.ok) return fail(`test: ${options.error}`);
  const { positional, values, flags } = options.value;
  const numbers = wholeNumbers(values, {
    seed: { initial: 1, min: 0, max: SEED_MAX },
    seeds: { initial: values.has("seed") ? 1 : 100, min: 1, max: 1_000_000 },
  });
  if (!numbers.ok) return fail(`test: ${numbers.error}`);
  const { seed: firstSeed, seeds } = numbers.value;
  if (firstSeed + seeds - 1 > SEED_MAX) return fail(`test: the last seed must be at most ${SEED_MAX}`);
  const savePath = outputPath("save", values.get("save"));
  if (!savePath.ok) return fail(`test: ${savePath.error}`);
  const paths = positional.length > 0 ? positional : ["."];
  const targets = targetsOf(paths);
  if (!targets.ok) return fail(`test: ${targets.error}`);
  const startedMs = performance.now();
  const { compileTargets, TestSearch } = await import("./run-tests.ts");
  const compiled = await compileTargets(targets.value);
  if (!compiled.ok) return fail(compiled.error);

  const tags = (name: string): string[] => values.get(name)?.split(",") ?? [];
  // Every test has the tag `test`.
  const exclude = [...tags("exclude"), ...(values.has("only") ? ["test"] : [])];
  const filters = { include: [...tags("include"), ...tags("only")], exclude };
  const isJson = flags.has("json");
  const print = (text: string): unknown => isJson || process.stdout.write(text);
  const onOutput = (text: string): unknown => (isJson ? process.stderr : process.stdout).write(text);
  const results: TestResult[] = [];
  const onResult = (result: TestResult, output: string): void => {
    results.push(result);
    onOutput(output);
    print(
      result.failure ? failureText(result, result.failure, countOf(results, "failed")) : MARKS[result.status],
    );
  };
  print(
    `Running ExUnit with ${seeds === 1 ? `seed ${firstSeed}` : `seeds ${firstSeed} to ${firstSeed + seeds - 1}`}\n\n`,
  );
  const search = new TestSearch({ firstSeed, seeds, filters, savePath: savePath.value, onResult, onOutput });
  for (const one of compiled.value) search.run(one);

  const [passed, failed] = [countOf(results, "passed"), countOf(results, "failed")];
  if (results.length === 0) return fail(`test: found no ExUnit test in ${paths.join(", ")}`);
  if (passed + failed === 0) return fail(`test: no test ran: all ${results.length} are excluded or skipped`);
  const counts = {
    passed,
    failed,
    skipped: countOf(results, "skipped"),
    excluded: countOf(results, "excluded"),
  };
  const report = JSON.stringify({ firstSeed, seeds, ...counts, tests: results });
  process.stdout.write(isJson ? `${report}\n` : summaryText(results, performance.now() - startedMs));
  return failed > 0 ? 1 : 0;
}

export const testCommand: CommandBody = {
  usage: USAGE,
  run: runTests,
};
