// Reads the options of `npm run bench -- tuning`, measures the chosen rows, and gives each its verdict.
import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";
import { openPool } from "./pool.mjs";
import { ROWS } from "./rows/index.mjs";
import { SERVICES } from "./rows/services.mjs";
import { SURGE_PLANS } from "./surge-plans.mjs";

const PASSING_SHARE = 0.9;
const USAGE = `usage: npm run bench -- tuning [OPTIONS]
  --rows A,B          of ${ROWS.map(({ id }) => id).join(", ")}; all by default
  --seeds N           how many; 10 by default
  --first-seed N      1 by default
  --baseline-seeds N  on how many of them the baselines run too; 2 by default
  --phase-seconds N   the length of a phase, at least 6; 60 by default. Goals in seconds stay as they are.
  --workers N         one for each processor by default
for the rows generated and generated-interests:
  --problems N        how many, from --first-seed on; 100 by default
  --trials            print every problem, with its live trials, its votes and the changes of its values
  --no-invariants     do not check invariants, which is faster
for the row services, whose baseline is tuning=off:
  --services A,B      of ${SERVICES.map(({ id }) => id).join(", ")}; all by default
  --no-invariants     as above
for the row advice, which searches on --first-seed and compares on three later seeds:
  --services A,B      as above
for the row surges:
  --plans A,B         of ${SURGE_PLANS.map(({ id }) => id).join(", ")}; all by default`;

const TEXTS = [
  "rows",
  "seeds",
  "first-seed",
  "baseline-seeds",
  "phase-seconds",
  "workers",
  "problems",
  "plans",
  "services",
];
const FLAGS = ["trials", "no-invariants"];

/** @type {<Item extends { id: string }>(what: string, all: readonly Item[], ids: unknown) => readonly Item[]} */
function choose(what, all, ids) {
  if (ids === undefined) return all;
  return String(ids)
    .split(",")
    .map((id) => {
      const item = all.find((one) => one.id === id.trim());
      if (item === undefined) throw new Error(`there is no ${what} "${id}"`);
      return item;
    });
}

/** @type {(first: number, length: number) => number[]} */
const seedsFrom = (first, length) => Array.from({ length }, (_, i) => first + i);

/** @param {readonly string[]} args */
function readOptions(args) {
  /** @type {Record<string, { type: "string" | "boolean" }>} */
  const options = Object.fromEntries([
    ...TEXTS.map((name) => [name, { type: "string" }]),
    ...FLAGS.map((name) => [name, { type: "boolean" }]),
  ]);
  const { values } = parseArgs({ args: [...args], options });
  /** @type {(name: string, initial: number, min: number) => number} */
  const whole = (name, initial, min) => {
    const text = String(values[name] ?? initial);
    if (/^\d{1,9}$/.test(text) && Number(text) >= min) return Number(text);
    throw new Error(`--${name} must be a whole number from ${min}; got "${text}"`);
  };
  const firstSeed = whole("first-seed", 1, 0);
  const seeds = seedsFrom(firstSeed, whole("seeds", 10, 1));
  return {
    rows: choose("row", ROWS, values["rows"]),
    seeds,
    baselineSeeds: seeds.slice(0, whole("baseline-seeds", 2, 0)),
    phaseS: whole("phase-seconds", 60, 6),
    problemSeeds: seedsFrom(firstSeed, whole("problems", 100, 1)),
    showsTrials: values["trials"] === true,
    checksProblems: values["no-invariants"] !== true,
    plans: choose("plan", SURGE_PLANS, values["plans"]),
    services: choose("service", SERVICES, values["services"]),
    workers: whole("workers", availableParallelism(), 1),
  };
}

if (process.argv.includes("--help")) {
  console.log(USAGE);
  process.exit(0);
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
  for (const { id, title, goal, measure, passingShare = PASSING_SHARE } of options.rows) {
    console.log(`\n## ${id}: ${title}\n\nGoal: ${goal}\n`);
    const results = await measure({ ...options, run: pool.run });
    const problems = /** @type {readonly (readonly boolean[])[]} */ (
      Array.isArray(results[0]) ? results : [results]
    );
    const [passes = []] = problems.toSorted((a, b) => a.filter(Boolean).length - b.filter(Boolean).length);
    const passed = passes.filter(Boolean).length;
    const isPassed = passed >= passingShare * passes.length;
    console.log(`\n${id}: ${isPassed ? "PASS" : "FAIL"}, ${passed} of ${passes.length}`);
    if (!isPassed) process.exitCode = 1;
  }
} finally {
  pool.close();
}
