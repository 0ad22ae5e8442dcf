/** `workers`: checks that sharding a world keeps its hash, and measures the speed-up and the break-even load. */

import { availableParallelism } from "node:os";
import { withSharedCode } from "../../../analysis/campaign/shared-code.ts";
import { findScenario, SCENARIOS } from "../../../catalog/scenarios.ts";
import { askInPage } from "../../../cli/browser/workers-in-page.ts";
import { ok, type Result } from "../../../engine/base/index.ts";
import { SEED_MAX } from "../../../engine/world/journal.ts";
import { resolveParameters, type Scenario } from "../../../engine/world/scenario.ts";
import { startProgress, withElapsedTime } from "../../../host/node/progress.ts";
import { readResources } from "../../../host/node/resources.ts";
import { parseSettings } from "../../../host/node/run-options.ts";
import {
  type CommandBody,
  durationOption,
  fail,
  noteUnused,
  type ParsedOptions,
  parseOptions,
  wholeNumbers,
} from "../../../host/node/subcommand.ts";
import { compareSeed, runWhole, type SeedVerdict, SHARD_COUNTS } from "./equal-hashes.ts";
import type { LegSample } from "./measure.ts";
import type { ProofAnswer, ProofOrder } from "./proof.worker.ts";
import {
  type BreakEven,
  type Leg,
  measureBreakEven,
  measureSpeed,
  type SpeedFigures,
  type SpeedPlan,
} from "./speed.ts";

const USAGE = `usage: mabeam workers [options]

  --seeds N         compare hashes on 1, 2, 4 and 8 shards with one worker's, under random faults: N seeds of each
                    scenario (default 20)
  --first N         first seed (default 1)
  --scenario ID     only this scenario
  --faults TIME     length of the phase with faults (default 2s)
  --speed           instead: time the large cluster (thousand-nodes) on one worker and on several
  --browser         instead: run the large cluster on 1, 2 and 4 workers in Chromium, on a page without isolation headers,
                    and compare with Node (needs the development tools)
  --break-even      instead: find the events per window at which several workers become faster
  --shards K        number of workers to compare with one (default 2)
  --nodes N         nodes of the large cluster (default 1000)
  --set NAME=VALUE  its parameters: processes (per node), farPercent, wakeEveryMs; may be repeated
  --until TIME      virtual time to measure (default 1s)
  --json            one JSON object

Windows are as long as the smallest delay between nodes. Shards exchange messages and share no memory. Exit code 0 when all
hashes are equal, 1 when not, 2 for a usage error.`;

const OPTIONS = {
  values: ["seeds", "first", "scenario", "faults", "shards", "nodes", "until"],
  lists: ["set"],
  flags: ["speed", "break-even", "browser", "json"],
};

/** The most that the kernel can address. */
const NODES_MAX = 8_191;
const SHARDS_MAX = 64;
const SEEDS_MAX = 1_000_000;

export const workersCommand: CommandBody = {
  usage: USAGE,
  async run(args) {
    const parsed = parseOptions(args, OPTIONS);
    if (!parsed.ok) return fail(parsed.error);
    const { flags } = parsed.value;
    const [mode, other] = ["browser", "break-even", "speed"].filter((name) => flags.has(name));
    if (mode === undefined) {
      noteUnused(
        parsed.value,
        ["shards", "nodes", "set", "until"],
        "without --speed, --break-even or --browser",
      );
      return compare(parsed.value);
    }
    noteUnused(
      parsed.value,
      ["seeds", "first", "scenario", "faults", ...(other ? [other] : [])],
      `with --${mode}`,
    );
    return mode === "browser" ? prove(parsed.value) : time(parsed.value);
  },
};

function compare(options: ParsedOptions): number {
  const counts = wholeNumbers(options.values, {
    seeds: { initial: 20, min: 1, max: SEEDS_MAX },
    first: { initial: 1, min: 0, max: SEED_MAX },
  });
  if (!counts.ok) return fail(counts.error);
  const { seeds, first } = counts.value;
  if (first + seeds - 1 > SEED_MAX) return fail(`--first and --seeds go past the last seed, ${SEED_MAX}`);
  const faults = durationOption(options.values, "faults", "2s");
  if (!faults.ok) return fail(faults.error);
  const scenarios = scenariosOf(options.values.get("scenario"));
  if (!scenarios.ok) return fail(scenarios.error);
  const isJson = options.flags.has("json");
  const verdicts: SeedVerdict[] = [];
  for (const scenario of scenarios.value) {
    const own = compareScenario(scenario, { first, count: seeds, faultsUs: faults.value });
    verdicts.push(...own);
    if (!isJson) process.stdout.write(asLine(scenario.id, own));
  }
  const different = verdicts.filter(({ differing }) => differing.length > 0);
  if (isJson) process.stdout.write(`${JSON.stringify({ version: 1, shards: SHARD_COUNTS, verdicts })}\n`);
  else if (different.length === 0) {
    const runs = verdicts.length * SHARD_COUNTS.length;
    process.stdout.write(`${verdicts.length} seeds, ${runs} sharded runs: every hash equals one worker's\n`);
  }
  return different.length === 0 ? 0 : 1;
}

function scenariosOf(id: string | undefined): Result<readonly Scenario[]> {
  if (id !== undefined) {
    const found = findScenario(id, SMALL_NODES);
    return found.ok ? ok([found.value]) : found;
  }
  const small = findScenario("thousand-nodes", SMALL_NODES);
  return small.ok ? ok([...SCENARIOS.filter(({ nodes }) => nodes > 1), small.value]) : small;
}

/** Node count of the large world when comparing hashes. Faults need few nodes, and each seed must run quickly. */
const SMALL_NODES = 12;

function compareScenario(
  scenario: Scenario,
  { first, count, faultsUs }: { readonly first: number; readonly count: number; readonly faultsUs: number },
): SeedVerdict[] {
  const parameters = resolveParameters(scenario, scenario.campaignParameters ?? {});
  if (!parameters.ok) throw new Error(parameters.error);
  const options = {
    scenario: withSharedCode(scenario),
    parameters: parameters.value,
    resources: readResources(scenario),
    defects: [],
    faultsUs,
    healthyUs: 600_000,
    meanGapUs: 100_000,
  };
  const progress = startProgress(count, `seeds of ${scenario.id}`);
  const verdicts = Array.from({ length: count }, (_, i) => {
    progress.update(i);
    return compareSeed({ ...options, seed: first + i });
  });
  progress.clear();
  return verdicts;
}

function asLine(id: string, verdicts: readonly SeedVerdict[]): string {
  const events = verdicts.reduce((sum, verdict) => sum + verdict.events, 0);
  const inputs = verdicts.reduce((sum, verdict) => sum + verdict.inputs, 0);
  const wrong = verdicts.filter(({ differing }) => differing.length > 0);
  const detail = wrong.map(
    ({ seed, differing }) => `  seed ${seed} DIFFERS on ${differing.join(", ")} shards\n`,
  );
  return `${id}: ${verdicts.length} seeds, ${events} events, ${inputs} inputs, ${wrong.length} different\n${detail.join("")}`;
}

async function prove(options: ParsedOptions): Promise<number> {
  const plan = planOf(options);
  if (!plan.ok) return fail(plan.error);
  const { nodes, parameters, untilUs } = plan.value;
  const found = findScenario("thousand-nodes", nodes);
  if (!found.ok) return fail(found.error);
  const world = {
    scenario: found.value.id,
    nodes,
    seed: 1,
    parameters,
    resources: {},
    defects: [],
    inputs: [],
  };
  const { hash } = runWhole({ ...world, scenario: found.value }, [], untilUs);
  const orders = [1, 2, 4].map((shards) => ({ world: { ...world, shards }, untilUs }));
  const answers = await askInPage<ProofOrder, ProofAnswer>(
    "src/dev/commands/workers/proof.worker.ts",
    orders,
  );
  const isEqual = answers.every((answer) => answer.hash === hash);
  if (options.flags.has("json"))
    process.stdout.write(`${JSON.stringify({ version: 1, hash, isEqual, answers })}\n`);
  else {
    const lines = answers.map(
      ({ shards, wallMs, events, rounds, isIsolated, ...answer }) =>
        `  Chromium, ${shards} workers, ${isIsolated ? "isolated" : "not isolated"}: hash ${answer.hash}, ${events} events in ${rounds} windows, ${Math.round(wallMs)} ms`,
    );
    process.stdout.write(
      `  Node, one worker: hash ${hash}\n${lines.join("\n")}\n${isEqual ? "equal" : "DIFFERENT"}\n`,
    );
  }
  return isEqual ? 0 : 1;
}

async function time(options: ParsedOptions): Promise<number> {
  const plan = planOf(options);
  if (!plan.ok) return fail(plan.error);
  const isJson = options.flags.has("json");
  if (options.flags.has("break-even")) {
    const { shards } = plan.value;
    const found = await withElapsedTime(measureBreakEven(plan.value));
    process.stdout.write(
      isJson ? `${JSON.stringify({ version: 1, shards, ...found })}\n` : breakEvenText(shards, found),
    );
    return 0;
  }
  const figures = await withElapsedTime(measureSpeed(plan.value));
  process.stdout.write(
    isJson ? `${JSON.stringify({ version: 1, ...figures })}\n` : speedText(plan.value, figures),
  );
  return figures.isEqual ? 0 : 1;
}

function planOf(options: ParsedOptions): Result<SpeedPlan> {
  const counts = wholeNumbers(options.values, {
    shards: { initial: 2, min: 1, max: SHARDS_MAX },
    nodes: { initial: 1_000, min: 1, max: NODES_MAX },
  });
  if (!counts.ok) return counts;
  const until = durationOption(options.values, "until", "1s", 1);
  if (!until.ok) return until;
  const scenario = findScenario("thousand-nodes", counts.value.nodes);
  if (!scenario.ok) return scenario;
  const settings = parseSettings(options.values.get("set"));
  if (!settings.ok) return settings;
  const parameters = resolveParameters(scenario.value, settings.value);
  return parameters.ok
    ? ok({ ...counts.value, parameters: parameters.value, untilUs: until.value })
    : parameters;
}

function breakEvenText(shards: number, found: BreakEven): string {
  const { ladder, measuredEvents, expectedEvents, eventUs, exchangeUs } = found;
  const steps = ladder.map(
    ({ eventsPerWindow, wallRatio }) =>
      `  ${Math.round(eventsPerWindow).toString().padStart(5)} events per window: ${wallRatio.toFixed(2)} times as fast on ${shards} workers\n`,
  );
  const measured = measuredEvents === undefined ? "nowhere in this range" : `at ${Math.ceil(measuredEvents)}`;
  return `${steps.join("")}${shards} workers break even ${measured}; predicted at ${Math.ceil(expectedEvents)}, with ${eventUs.toFixed(1)} µs per event and ${exchangeUs.toFixed(0)} µs per exchange\n`;
}

function speedText({ nodes, parameters: { processes }, shards }: SpeedPlan, figures: SpeedFigures): string {
  const { legs, wallRatio, wallRange, cpuRatio, disturbed, isCalm, hash, isEqual } = figures;
  const total = (pick: (leg: Leg) => number): number => legs.reduce((sum, leg) => sum + pick(leg), 0);
  const events = total(({ alone }) => alone.events);
  const rounds = total(({ alone }) => alone.rounds);
  const exchanged = `${total(({ spread }) => spread.letters)} messages, ${Math.round(total(({ spread }) => spread.bytes) / 1_000)} kB exchanged`;
  const byCpu =
    cpuRatio === undefined ? "" : `, ${cpuRatio.toFixed(2)} by the CPU time of the busiest worker`;
  return [
    `thousand-nodes, ${nodes} nodes × ${processes} processes on ${availableParallelism()} cores: ${events} events in ${rounds} windows, ${Math.round(events / rounds)} each`,
    `  1 worker   ${timesText(legs.map(({ alone }) => alone))}`,
    `  ${shards} workers  ${timesText(legs.map(({ spread }) => spread))}; ${exchanged}`,
    `  ${wallRatio.toFixed(2)} times as fast by the wall clock (interquartile range ${wallRange.map((ratio) => ratio.toFixed(2)).join(" to ")})${byCpu}`,
    isCalm
      ? `  ${legs.length} intervals; ${disturbed} more excluded because of other load on the machine`
      : `  ${legs.length} intervals, ALL disturbed by other programs: wall-clock times are unreliable`,
    isEqual ? `  hash ${hash}, equal` : "  hashes DIFFER",
    "",
  ].join("\n");
}

function timesText(samples: readonly LegSample[]): string {
  const sum = (pick: (sample: LegSample) => number): number =>
    Math.round(samples.reduce((total, sample) => total + pick(sample), 0));
  const cpuMs = sum((sample) => sample.cpuMs ?? Number.NaN);
  return `${sum(({ wallMs }) => wallMs)} ms of wall time; the busiest worked ${sum(({ busyMs }) => busyMs)} ms${Number.isNaN(cpuMs) ? "" : `, ${cpuMs} ms of it CPU time`}`;
}
