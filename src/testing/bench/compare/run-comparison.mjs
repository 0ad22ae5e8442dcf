// Runs the benchmarks that the command line chooses. The exit code is 1 when a goal is missed or a benchmark fails.
import { readOptions, usageOf } from "./options.mjs";
import { runBenchmark } from "./report.mjs";
import { openSides } from "./sides.mjs";

/**
 * @param {string} name as given to `npm run bench`
 * @param {readonly import("./report.mjs").Benchmark[]} benchmarks
 */
export async function runComparison(name, benchmarks) {
  /** @type {ReturnType<typeof readOptions>} */
  let options;
  try {
    options = readOptions(process.argv.slice(2), benchmarks, process.env["INIT_CWD"] ?? "");
  } catch (error) {
    console.error(`${/** @type {Error} */ (error).message}\n${usageOf(name, benchmarks)}`);
    process.exit(2);
  }

  // Building comes first, so that an idle machine is needed only from the first table on.
  const sides = openSides(options.other, new Set(options.benchmarks.map(({ needs }) => needs)));
  for (const benchmark of options.isPreparing ? [] : options.benchmarks) {
    try {
      if (!(await runBenchmark(benchmark, sides, options))) process.exitCode = 1;
    } catch (error) {
      console.error(`${benchmark.id} could not be measured:`, error);
      process.exitCode = 1;
    }
  }
}
