// Reads the options of `npm run bench:tuning`, measures the chosen rows, and gives each its verdict.
import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";
import { openPool } from "./pool.mjs";
import { ROWS } from "./rows/index.mjs";

const PASSING_SHARE = 0.9;
const USAGE = `usage: npm run bench:tuning -- [OPTIONS]
  --rows A,B          of ${ROWS.map(({ id }) => id).join(", ")}; all by default
  --seeds N           how many; 10 by default
  --first-seed N      1 by default
  --baseline-seeds N  on how many of them the baselines run too; 2 by default
  --phase-seconds N   the length of a phase, at least 6; 60 by default. Goals in seconds stay as they are.
  --workers N         one for each processor by default`;

/** @param {readonly string[]} args */
function readOptions(args) {
  const names = ["rows", "seeds", "first-seed", "baseline-seeds", "phase-seconds", "workers"];
  const options = Object.fromEntries(names.map((name) => [name, { type: /** @type {const} */ ("string") }]));
  const { values } = parseArgs({ args: [...args], options });
  /** @type {(name: string, initial: number, min: number) => number} */
  const whole = (name, initial, min) => {
    const text = values[name] ?? String(initial);
    if (/^\d{1,9}$/.test(text) && Number(text) >= min) return Number(text);
    throw new Error(`--${name} must be a whole number from ${min}; got "${text}"`);
  };
  const rows = values["rows"]?.split(",").map((id) => {
    const row = ROWS.find((one) => one.id === id.trim());
    if (row === undefined) throw new Error(`there is no row "${id}"`);
    return row;
  });
  const firstSeed = whole("first-seed", 1, 0);
  const seeds = Array.from({ length: whole("seeds", 10, 1) }, (_, i) => firstSeed + i);
  return {
    rows: rows ?? ROWS,
    seeds,
    baselineSeeds: seeds.slice(0, whole("baseline-seeds", 2, 0)),
    phaseS: whole("phase-seconds", 60, 6),
    workers: whole("workers", availableParallelism(), 1),
  };
}

/** @type {ReturnType<typeof readOptions>} */
let options;
try {
  options = readOptions(process.argv.slice(2));
} catch (error) {
  console.error(`${/** @type {Error} */ (error).message}\n${USAGE}`);
  process.exit(2);
}

const pool = openPool(options.workers);
try {
  for (const { id, title, goal, measure } of options.rows) {
    console.log(`\n## ${id}: ${title}\n\nGoal: ${goal}\n`);
    const results = await measure({ ...options, run: pool.run });
    const problems = /** @type {readonly (readonly boolean[])[]} */ (
      Array.isArray(results[0]) ? results : [results]
    );
    const [passes = []] = problems.toSorted((a, b) => a.filter(Boolean).length - b.filter(Boolean).length);
    const passed = passes.filter(Boolean).length;
    const isPassed = passed >= PASSING_SHARE * passes.length;
    console.log(`\n${id}: ${isPassed ? "PASS" : "FAIL"}, ${passed} of ${passes.length}`);
    if (!isPassed) process.exitCode = 1;
  }
} finally {
  pool.close();
}
