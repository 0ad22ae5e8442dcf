/** `experiments`: benchmarks the page's worker pool: the speed-up from a second worker, and the size and speed of shrinking. */

import { formatSeconds } from "#analysis/figures/numbers.ts";
import type { SeededBug } from "#analysis/seeded-bug.ts";
import { withElapsedTime } from "#api/node/progress.ts";
import {
  type CommandBody,
  durationOption,
  fail,
  noteUnused,
  type ParsedOptions,
  parseOptions,
  wholeNumbers,
} from "#api/node/subcommand.ts";
import { unknownSeededBug } from "#api/run-setup.ts";
import { err, ok, type Result } from "#beam/base/index.ts";
import { overridesIn } from "#beam/world/parameter-defaults.ts";
import { findScenario } from "#catalog/scenarios.ts";
import { findSeededBug, SEEDED_BUGS } from "#catalog/seeded-bugs.ts";
import { askInPage } from "#cli/browser/workers-in-page.ts";
import { startExperimentThread } from "#cli/experiments/threads.ts";
import { configure, impliedScenario } from "#cli/settings.ts";
import { isCalm, watchNeighbours } from "../bench/neighbours.ts";
import type { PoolAnswer, PoolOrder } from "./pool.worker.ts";
import { measurePool, type PoolPlan, type PoolRound, type PoolSpeed, type Taken } from "./pool-speed.ts";
import { INPUTS_MAX, type ShrunkBug, shrinkSeededBugs } from "./shrink-seeded-bugs.ts";

const USAGE = `usage: mabeam experiments [options]

  --scenario ID  the scenario (default learning-cluster)
  --preset       start from the gallery's parameters
  --set K=V      a parameter of the scenario
  --with A,B     add features to the platform
  --seeds N      seeds per experiment (default 30)
  --until TIME   virtual time of each run (default 10s); seed searches use their own phases
  --hunt         time a seed search that finds nothing, instead of a multi-seed run
  --workers K    compare a pool of K workers with a single worker (default 2)
  --rounds N     alternating repetitions of the experiment, after one warm-up (default 7)
  --shrink NAME  instead: search for this seeded bug and shrink the failing run; all: every bug in docs/reference/seeded-bugs.md
  --browser      in Chromium, with the dashboard's workers (needs the development tools)
  --json         one JSON object (with --shrink: one per bug)

Node threads run the same code as the dashboard's workers. Exit code 0 when outcomes do not depend on the pool; with --shrink
when every bug was found and shrunk to at most ten inputs in under a minute.`;

const OPTIONS = {
  values: ["scenario", "seeds", "until", "workers", "rounds", "shrink"],
  lists: ["with", "set"],
  flags: ["preset", "hunt", "browser", "json"],
};

const WORKERS_MAX = 64;
const SEEDS_MAX = 1_000_000;
const SHRINK_MS_MAX = 60_000;

export const experimentsCommand: CommandBody = {
  usage: USAGE,
  async run(args) {
    const parsed = parseOptions(args, OPTIONS);
    if (!parsed.ok) return fail(parsed.error);
    const { values } = parsed.value;
    const counts = wholeNumbers(values, {
      workers: { initial: 2, min: 1, max: WORKERS_MAX },
      seeds: { initial: 30, min: 1, max: SEEDS_MAX },
      rounds: { initial: 7, min: 1 },
    });
    if (!counts.ok) return fail(counts.error);
    const plant = values.get("shrink");
    if (plant === undefined) return speed(parsed.value, counts.value);
    noteUnused(
      parsed.value,
      ["scenario", "preset", "set", "with", "seeds", "until", "rounds", "hunt", "browser"],
      "with --shrink",
    );
    return shrink(parsed.value, plant, counts.value.workers);
  },
};

async function speed(
  { values, flags }: ParsedOptions,
  counts: Pick<PoolPlan, "workers" | "seeds" | "rounds">,
): Promise<number> {
  const scenario = findScenario(values.get("scenario") ?? impliedScenario(values) ?? "learning-cluster");
  if (!scenario.ok) return fail(scenario.error);
  const configured = await configure(scenario.value, { values, flags });
  if (!configured.ok) return fail(configured.error);
  const parameters = overridesIn(configured.value.scenario.parameters, configured.value.parameters);
  const added = Object.keys(parameters).length > 0 ? { parameters } : {};
  const until = durationOption(values, "until", "10s", 1);
  if (!until.ok) return fail(until.error);
  const isHunt = flags.has("hunt");
  const plan = { scenario: scenario.value.id, ...added, untilUs: until.value, isHunt, ...counts };
  const figures = flags.has("browser")
    ? (await askInPage<PoolOrder, PoolAnswer>("src/testing/commands/experiments/pool.worker.ts", [plan]))[0]
    : await withElapsedTime(measurePool(startExperimentThread, watchProcess, plan));
  if (figures === undefined) return fail("the browser returned no results");
  process.stdout.write(
    flags.has("json") ? `${JSON.stringify({ version: 1, ...plan, ...figures })}\n` : speedText(plan, figures),
  );
  return figures.isEqual ? 0 : 1;
}

function speedText({ scenario, seeds, isHunt, workers }: PoolPlan, figures: PoolSpeed): string {
  const { ratio, range, firstRatio, rounds, disturbed, isCalm, isEqual } = figures;
  const middle = range.map((one) => one.toFixed(2)).join(" to ");
  return [
    `${scenario}, ${isHunt ? "a seed search over" : "×"} ${seeds} seeds`,
    `  1 worker   ${timesText(rounds, ({ alone }) => alone)}`,
    `  ${workers} workers  ${timesText(rounds, ({ shared }) => shared)}`,
    `  ${ratio.toFixed(2)} times as fast (interquartile range ${middle}); ${firstRatio.toFixed(2)} on the first run, including worker startup`,
    isCalm
      ? `  ${disturbed} rounds excluded because of other load on the machine`
      : "  ALL rounds disturbed by other programs",
    isEqual ? "  the same outcomes" : "  outcomes DIFFER",
    "",
  ].join("\n");
}

function timesText(rounds: readonly PoolRound[], pick: (round: PoolRound) => Taken): string {
  const taken = rounds.map(pick);
  const list = (values: readonly (number | null)[]): string =>
    values.map((value) => Math.round(value ?? 0)).join(" ");
  const onProcessors = taken.some(({ cpuMs }) => cpuMs === null)
    ? ""
    : `; CPU time ${list(taken.map(({ cpuMs }) => cpuMs))} ms`;
  return `${list(taken.map(({ ms }) => ms))} ms${onProcessors}`;
}

async function shrink({ flags }: ParsedOptions, name: string, workers: number): Promise<number> {
  const defects = seededBugsOf(name);
  if (!defects.ok) return fail(defects.error);
  let isFine = true;
  for (const seededBug of defects.value) {
    const row = await withElapsedTime(shrinkSeededBugs(startExperimentThread, workers, seededBug));
    isFine &&= row.seed !== null && row.inputsShrunk <= INPUTS_MAX && row.shrinkMs < SHRINK_MS_MAX;
    process.stdout.write(flags.has("json") ? `${JSON.stringify(row)}\n` : shrinkText(row));
  }
  return isFine ? 0 : 1;
}

function seededBugsOf(name: string): Result<readonly SeededBug[]> {
  if (name === "all") return ok(SEEDED_BUGS);
  const found = findSeededBug(name);
  return found.ok ? ok([found.value]) : err(unknownSeededBug(name));
}

function shrinkText({ id, seed, huntMs, shrinkMs, inputs, inputsShrunk, tries }: ShrunkBug): string {
  const secondsOf = (ms: number): string => formatSeconds(ms / 1_000);
  if (seed === null) return `${id.padEnd(36)}NOT FOUND in ${secondsOf(huntMs)}\n`;
  const found = `seed ${seed} in ${secondsOf(huntMs)}`.padEnd(20);
  return `${id.padEnd(36)}${found}${inputs} inputs, ${inputsShrunk} after ${tries} runs in ${secondsOf(shrinkMs)}\n`;
}

function watchProcess(): () => Taken {
  const othersShare = watchNeighbours();
  const before = process.cpuUsage();
  const startedMs = performance.now();
  return () => {
    const ms = performance.now() - startedMs;
    const { user, system } = process.cpuUsage(before);
    return { ms, cpuMs: (user + system) / 1_000, isCalm: isCalm(othersShare()) };
  };
}
