// Measures the processor time of the traders example for each virtual second, as a ratio to that of the landing page's run.
// The exit code is 1 when a ratio misses its goal.
import { readFileSync } from "node:fs";
import { Run } from "#analysis/run/run.ts";
import { openScenario, settingsOf } from "#api/options.ts";
import { scenarioOfElixir } from "#api/user-code/elixir/load-elixir.ts";
import { loadCode } from "#api/user-code/load.ts";
import { SUMMARIES } from "#catalog/summaries.ts";
import { loadSimd } from "#worker/load-simd.ts";
import { printTable } from "../../commands/measuring/table.ts";

/** The span of virtual time that is measured. It leaves out the cluster's start, and the traders trade throughout it. */
const [FROM_US, UNTIL_US] = [2_000_000, 18_000_000];
const PASSES = 3;
const TEAMS = [
  { agents: 10, nodes: 5, goal: 0.5 },
  { agents: 100, nodes: 10, goal: 1 },
];

/**
 * Prepares a run with its invariants checked, as the page plays it.
 *
 * @param {Parameters<typeof openScenario>[0]} scenario
 * @param {Record<string, string | number | boolean>} parameters
 * @returns {Promise<() => number>} a function that runs it once, and gives the ms for each virtual second
 */
async function timerOf(scenario, parameters) {
  const settings = settingsOf(await openScenario(scenario, parameters), { parameters });
  return () => {
    const run = new Run({ ...settings, isLean: false });
    run.advance(FROM_US, Number.POSITIVE_INFINITY);
    const before = process.cpuUsage();
    run.advance(UNTIL_US, Number.POSITIVE_INFINITY);
    const { user, system } = process.cpuUsage(before);
    if (run.stopped) throw new Error(run.checks.firstViolation?.text);
    return (1_000 * (user + system)) / (UNTIL_US - FROM_US);
  };
}

/**
 * @param {string} fileName
 * @param {number} agents
 */
async function tradersOf(fileName, agents) {
  const example = readFileSync(`examples/agents/${fileName}`, "utf8");
  if (!example.includes("count: 10,")) throw new Error(`${fileName} no longer has "count: 10,"`);
  const code = { fileName, text: example.replace("count: 10,", `count: ${agents},`) };
  return fileName.endsWith(".ex") ? await scenarioOfElixir(code) : loadCode(code);
}

await loadSimd();
const landing = await timerOf("platform", SUMMARIES.find(({ id }) => id === "platform")?.preset ?? {});
const cases = [{ name: "landing run", goal: 1, time: landing }];
for (const file of ["traders.ex", "traders.ts"])
  for (const { agents, nodes, goal } of TEAMS)
    cases.push({
      name: `${file}, ${agents} agents`,
      goal,
      time: await timerOf(await tradersOf(file, agents), { nodes }),
    });

// The cases take turns, so that a slow minute affects them all. The first pass warms the code up.
const passes = Array.from({ length: PASSES + 1 }, () => cases.map(({ time }) => time())).slice(1);
const medians = cases.map(
  (_, at) => passes.map((pass) => pass[at] ?? 0).sort((a, b) => a - b)[PASSES >> 1] ?? 0,
);
const rows = cases.map(({ name, goal }, at) => {
  const ms = medians[at] ?? 0;
  const ratio = ms / (medians[0] ?? 1);
  if (ratio > goal) process.exitCode = 1;
  return { name, "ms per virtual s": Math.round(ms), ratio: Number(ratio.toFixed(2)), "at most": goal };
});
printTable(rows);
