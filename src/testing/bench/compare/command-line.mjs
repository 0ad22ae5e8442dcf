// The benchmarks of the installed `mabeam`. Each time is the wall time of the whole process.
import { execFileSync } from "node:child_process";
import { timeMs } from "../../commands/measuring/pairs.ts";
import { medianOf } from "../../commands/measuring/statistics.ts";

/** A start is so short that one side of a pair is the median of several. */
const STARTS = 5;

/** @type {(binary: string, command: string) => string} */
function mabeam(binary, command) {
  return execFileSync(process.execPath, [binary, ...command.split(" ")], {
    encoding: "utf8",
  });
}

/** @type {(binary: string, command: string) => Promise<number>} */
async function startMs(binary, command) {
  const timesMs = [];
  while (timesMs.length < STARTS) timesMs.push(await timeMs(() => mabeam(binary, command)));
  return medianOf(timesMs);
}

/** Virtual seconds per second. @type {(binary: string, command: string, seconds: number) => Promise<number>} */
async function speedOf(binary, command, seconds) {
  const untilMs = Math.round(1_000 * seconds);
  return untilMs / (await timeMs(() => mabeam(binary, `${command} --until ${untilMs}ms`)));
}

/** @type {readonly import("./report.mjs").Benchmark[]} */
export const COMMAND_LINE_BENCHMARKS = [
  {
    id: "cli",
    title: "start of the installed command",
    needs: "package",
    figures: [
      { key: "versionMs", title: "`--version`, ms", ratioMax: 1.05 },
      { key: "runMs", title: "`run platform --until 1ms`, ms", ratioMax: 1.05 },
    ],
    measure: async ({ binary }) => ({
      versionMs: await startMs(binary, "--version"),
      runMs: await startMs(binary, "run platform --until 1ms"),
    }),
  },
  {
    id: "throughput",
    title: "headless runs of the installed command",
    needs: "package",
    figures: [
      { key: "platform", title: "300 s of `platform`, × real time", ratioMin: 0.95 },
      { key: "agents", title: "20 s of 200 agents, × real time", ratioMin: 0.95 },
    ],
    measure: async ({ binary }, { length }) => ({
      platform: await speedOf(binary, "run platform", 300 * length),
      agents: await speedOf(binary, "run platform --set nodes=20,agentsPerNode=10", 20 * length),
    }),
  },
];
