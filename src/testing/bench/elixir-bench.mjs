// `npm run bench -- elixir`: the same script on the simulator and on the real BEAM with one scheduler, as ratios of wall time.
// The exit code is 1 when the two disagree about a result.
import { spawn } from "node:child_process";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";
import { referenceElixirFolder } from "../../../tools/programs/elixir.mjs";
import { root } from "../../../tools/project.mjs";
import { geometricMean } from "../commands/measuring/statistics.ts";
import { printTable } from "../commands/measuring/table.ts";

const script = join(root, "tools/beam/elixir_bench.exs");
const callCase = "gen_server_call";

/**
 * Each case's fastest pass, timed by the lines that the script prints.
 *
 * @param {string} command
 * @param {readonly string[]} args
 * @param {NodeJS.ProcessEnv} env
 * @returns {Promise<Map<string, { ms: number, result: string }>>}
 */
async function measure(command, args, env) {
  const { stdout } = spawn(command, args, { env, stdio: ["ignore", "pipe", "inherit"] });
  const cases = new Map();
  let before = 0;
  for await (const line of createInterface(stdout)) {
    const now = performance.now();
    const [name, result] = line.split(" ");
    if (result !== undefined)
      cases.set(name, { ms: Math.min(now - before, cases.get(name)?.ms ?? Infinity), result });
    before = now;
  }
  return cases;
}

const PATH = `${referenceElixirFolder()}${delimiter}${process.env["PATH"]}`;
const real = await measure("elixir", ["--erl", "+S 1", script], { ...process.env, PATH, LC_ALL: "C.UTF-8" });
const ours = await measure(process.execPath, [join(root, "tools/cli.mjs"), "elixir", script], process.env);

const rows = [...real].map(([name, beam]) => {
  const { ms = Number.NaN, result = "none" } = ours.get(name) ?? {};
  if (result !== beam.result) {
    console.error(`${name}: the simulator gives ${result}, and the BEAM ${beam.result}`);
    process.exitCode = 1;
  }
  return {
    name,
    "BEAM ms": Math.round(beam.ms),
    "simulator ms": Math.round(ms),
    ratio: Number((ms / beam.ms).toFixed(1)),
  };
});
printTable(rows);
const sequential = rows.filter(({ name }) => name !== callCase);
const mean = geometricMean(sequential.map(({ ratio }) => ratio));
console.log(`Sequential code, geometric mean: ${mean.toFixed(1)} times the BEAM's time (goal: at most 10)`);
console.log(`GenServer call: ${rows.find(({ name }) => name === callCase)?.ratio} times (goal: at most 2)`);
