// `npm run soak`: further seeds and the statistical claims, for as long as asked. The gate runs fixed seeds only.
import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";
import { cachedCliBundle } from "../build/node-bundle.mjs";
import { ensureInstalled } from "../install.mjs";
import { runSoak, SEED_MAX } from "./soak-runner.mjs";

const USAGE = `usage: npm run soak -- --from SEED [options]

  --from SEED  the first seed, from 0 to ${SEED_MAX}; it also decides the order of the jobs
  --minutes N  start jobs for N minutes, in rounds with new seeds (default: one round of every job)
  --only JOB   this job alone, or all whose name contains the text
  --list       print the jobs
`;

try {
  process.exitCode = await main();
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : error}\n`);
  process.exitCode = 2;
}

/** @returns {Promise<number>} the exit code */
async function main() {
  const { values } = parseArgs({
    options: {
      from: { type: "string", default: "" },
      minutes: { type: "string" },
      only: { type: "string", default: "" },
      list: { type: "boolean" },
      help: { type: "boolean", short: "h" },
    },
  });
  /** @type {(text: string) => void} */
  const print = (text) => void process.stdout.write(text);
  if (values.help || values.list) {
    print(values.help ? USAGE : (await jobsNamed(values.only)).map(({ name }) => `${name}\n`).join(""));
    return 0;
  }
  if (!/^\d+$/.test(values.from) || Number(values.from) > SEED_MAX)
    throw new Error(`--from must be a whole number from 0 to ${SEED_MAX}; got "${values.from}"\n\n${USAGE}`);
  const minutes = values.minutes === undefined ? undefined : Number(values.minutes);
  if (minutes !== undefined && !(minutes > 0))
    throw new Error(`--minutes must be a number above 0; got "${values.minutes}"`);
  const jobs = await jobsNamed(values.only);
  // Otherwise each of the first jobs would build it.
  await cachedCliBundle();
  const concurrency = availableParallelism();
  return runSoak(jobs, {
    from: Number(values.from),
    minutes,
    concurrency,
    nowMs: () => performance.now(),
    print,
  });
}

/** @type {(text: string) => Promise<import("./soak-runner.mjs").Job[]>} */
async function jobsNamed(text) {
  await ensureInstalled();
  const { soakJobs } = await import("./soak-jobs.mjs");
  const matching = (await soakJobs()).filter(({ name }) => name.includes(text));
  if (matching.length === 0) throw new Error(`No job's name contains "${text}"; --list prints them.`);
  const exact = matching.filter(({ name }) => name === text);
  return exact.length > 0 ? exact : matching;
}
