// `npm run bench -- measure [SECONDS]`: compares the time of one `mabeam measure` with that of the same 16 runs as successive
// `mabeam run` commands, and checks that its peak memory does not grow with the number of runs. SECONDS shortens the runs, to try
// the benchmark. The exit code is 1 if a goal is missed.
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { cachedCliBundle } from "../../../tools/build/node-bundle.mjs";
import { root } from "../../../tools/project.mjs";
import { printTable } from "../commands/measuring/table.ts";

const goals = { timeRatio: 0.7, memoryRatio: 1.15 };
const seconds = Number(process.argv[2] ?? 20);
const SIZES = [2, 4, 8, 12, 16, 24, 32];
const SEEDS = [1, 2];
/**
 * The seed counts of the two sweeps whose peak memory is compared. Even the smaller is long enough for the heaps to reach their
 * working size.
 */
const MEMORY_SEEDS = [8, 32];
const MEMORY_UNTIL = "2s";
const SURGE = "at 10 s: generate 1000 inference requests per second\n";
/** On Linux, `maxRSS` starts at the size of the parent, which is large after it has built the bundle. `VmHWM` does not. */
const PRINT_PEAK = `import { readFileSync } from "node:fs";
import { isMainThread } from "node:worker_threads";
const readPeakKb = () =>
  process.platform === "linux"
    ? parseInt(readFileSync("/proc/self/status", "utf8").split("VmHWM:")[1])
    : process.resourceUsage().maxRSS;
if (isMainThread) process.on("exit", () => console.error("peak", String(readPeakKb())));`;

const folder = mkdtempSync(join(tmpdir(), "mabeam-measure-"));
// MABEAM_BUNDLE saves each command from hashing the sources to find its bundle, which an installed package does not do either.
const env = { ...process.env, MABEAM_BUNDLE: await cachedCliBundle() };

/**
 * Runs a subcommand on the landing preset.
 *
 * @param {string} command
 * @param {string} plan
 * @param {string} options
 */
function mabeam(command, plan, options) {
  writeFileSync(join(folder, "plan.txt"), plan);
  const line = `${command} platform --preset --faults plan.txt --json ${options}`;
  const preload = `data:text/javascript,${encodeURIComponent(PRINT_PEAK)}`;
  const args = ["--import", preload, join(root, "tools/cli.mjs"), ...line.split(" ")];
  const startedMs = performance.now();
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: folder,
    env,
    encoding: "utf8",
  });
  const wallS = (performance.now() - startedMs) / 1_000;
  if (status !== 0) throw new Error(`mabeam ${line} ended with ${status}: ${stderr}`);
  return { wallS, peakMb: Number(/^peak (\d+)$/m.exec(stderr)?.[1]) / 1_024, output: JSON.parse(stdout) };
}

try {
  const vary = `--vary serving.batch_size=${SIZES.join()}`;
  const sweep = mabeam("measure", SURGE, `${vary} --seeds ${SEEDS.length} --until ${seconds}s`);
  const singles = [...SIZES, null].flatMap((size) =>
    SEEDS.map((seed) => {
      const hold = size === null ? "" : `at 1 s: configure serving.batch_size = ${size}\n`;
      const tuning = size === null ? "on" : "off";
      return mabeam("run", hold + SURGE, `--set tuning=${tuning} --seed ${seed} --until ${seconds}s`);
    }),
  );
  if (singles.some(({ output }, at) => output.hash !== sweep.output.runs[at].hash))
    throw new Error("the runs of measure and of run have different hashes");
  const inTurnS = singles.reduce((sum, { wallS }) => sum + wallS, 0);
  const [few, many] = MEMORY_SEEDS.map((seeds) =>
    mabeam("measure", "", `${vary} --seeds ${seeds} --until ${MEMORY_UNTIL}`),
  );
  if (few === undefined || many === undefined) throw new Error("the memory needs two sweeps");
  const ratios = { timeRatio: sweep.wallS / inTurnS, memoryRatio: many.peakMb / few.peakMb };
  printTable([
    {
      figure: `${singles.length} runs of ${seconds} s on ${availableParallelism()} cores`,
      measure: `${sweep.wallS.toFixed(1)} s`,
      against: `${inTurnS.toFixed(1)} s as commands in turn`,
      ratio: ratios.timeRatio.toFixed(2),
      goal: goals.timeRatio,
    },
    {
      figure: `peak memory with ${many.output.runs.length} runs of ${MEMORY_UNTIL}`,
      measure: `${many.peakMb.toFixed(0)} MB`,
      against: `${few.peakMb.toFixed(0)} MB with ${few.output.runs.length} runs`,
      ratio: ratios.memoryRatio.toFixed(2),
      goal: goals.memoryRatio,
    },
  ]);
  process.exitCode = ratios.timeRatio <= goals.timeRatio && ratios.memoryRatio <= goals.memoryRatio ? 0 : 1;
} finally {
  rmSync(folder, { recursive: true, force: true });
}
