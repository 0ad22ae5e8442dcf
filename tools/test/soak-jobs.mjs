// What the soak runs. Jobs are found in the source, so a new scenario or test needs no entry here.
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../project.mjs";
import { runCommand } from "./commands.mjs";

/** @typedef {import("./soak-runner.mjs").Job} Job */

const CAMPAIGN_SEEDS = 5;

/** @returns {Promise<Job[]>} each uses one core */
export async function soakJobs() {
  const { SUMMARIES } = await import("../../src/catalog/summaries.ts");
  const campaigns = SUMMARIES.flatMap(({ id, preset }) => [
    campaignJob(`campaign/${id}`, id),
    ...(preset === undefined ? [] : [campaignJob(`campaign/${id}/preset`, `${id} --preset`)]),
  ]);
  return [...campaigns, ...testJobs()];
}

/** @type {(name: string, args: string) => Job} */
function campaignJob(name, args) {
  const command = `node tools/cli.mjs campaign ${args} --threads=1 --seeds=${CAMPAIGN_SEEDS}`;
  return { name, run: (seed) => runJob(`${command} --first=${seed}`, {}) };
}

/**
 * Each `*.soak.test.ts` whole, the tests about seeds in each file that calls `testSeeds`, and the property tests.
 *
 * @returns {Job[]}
 */
function testJobs() {
  const files = globSync("src/**/*.test.{ts,tsx}", { cwd: root }).map((file) => file.replaceAll("\\", "/"));
  const jobs = [];
  const properties = [];
  for (const file of files.sort()) {
    const text = readFileSync(join(root, file), "utf8");
    const takesSeeds = text.includes('testkit/seeds.ts"');
    if (file.includes(".soak.test.")) jobs.push({ ...testJob(file, file), isFixed: !takesSeeds });
    else if (takesSeeds) jobs.push(testJob(file, `${file} -t seed`));
    else if (text.includes('"fast-check"') && !file.includes(".long.test.")) properties.push(file);
    else if (text.includes("fc.assert(")) jobs.push(testJob(file, file));
  }
  return [...jobs, testJob("properties", properties.join(" "))];
}

/** @type {(name: string, args: string) => Job} */
function testJob(name, args) {
  const command = `vitest run ${args} --no-file-parallelism`;
  return {
    name,
    run: (seed) => runJob(command, { MABEAM_SOAK_SEED: `${seed}`, FAST_CHECK_SEED: `${seed}` }),
  };
}

/** @type {(command: string, env: Record<string, string>) => Promise<import("./soak-runner.mjs").JobResult>} */
async function runJob(command, env) {
  const { failed, output } = await runCommand(command, { captures: true, env });
  return { passed: failed === 0, output };
}
