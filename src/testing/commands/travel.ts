/**
 * `travel`: benchmarks time travel. It runs a scenario to its end, then times random seeks and single steps back, and checks that
 * every revisited moment has the same hash. With `--every-kind` it makes every kind of move and times nothing.
 */

import { Run } from "#analysis/run/run.ts";
import { BUDGET_BYTES } from "#analysis/timeline/recorder.ts";
import type { Target } from "#analysis/timeline/target.ts";
import { Timeline } from "#analysis/timeline/timeline.ts";
import { WANDER_KINDS, type WanderKind, type WanderReport, wander } from "#analysis/timeline/wander.ts";
import { startProgress } from "#api/node/progress.ts";
import { readResources } from "#api/node/resources.ts";
import type { Configured } from "#api/node/run-options.ts";
import {
  type CommandBody,
  durationOption,
  fail,
  noteUnused,
  parseOptions,
  wholeNumbers,
} from "#api/node/subcommand.ts";
import { openTemporaryFile } from "#api/node/temporary-file.ts";
import { createPrng } from "#beam/base/index.ts";
import { sum } from "#beam/numeric/index.ts";
import type { InputRecord } from "#beam/world/input.ts";
import { SEED_MAX } from "#beam/world/journal.ts";
import { findScenario } from "#catalog/scenarios.ts";
import { isCodeFile, isProjectPath, scenarioOfFile } from "#cli/code-file.ts";
import { configure, impliedScenario } from "#cli/settings.ts";
import { DiskCache } from "#worker/checkpoint-cache/disk-cache.ts";
import { highestOf, medianOf, quantileOf } from "./measuring/statistics.ts";

const USAGE = `usage: mabeam travel SCENARIO [options]

  --seed N      default 42
  --preset      start from the gallery's parameters
  --with A,B    add features to the platform
  --set K=V     a parameter of the scenario
  --until TIME  how far to run first (default 600s)
  --events N    run at least N events first, however long that takes
  --moves N     random moves (default 400): half seeks, half single steps back
  --budget MB   memory budget for checkpoints (default 64; 128 for platform)
  --no-disk     keep all checkpoints in memory, as for your own code; otherwise most go to a temporary file
  --every-kind  not timed: seek, step, step back, act, fork, undo, redo and branch switch at random, 200 moves per
                seed from --seed on; every revisited point must have the same hash (--until defaults to 3s)
  --json        one JSON object

Exit code 0 when the hash after all moves is unchanged, 1 otherwise.`;

const OPTIONS = {
  values: ["seed", "until", "events", "moves", "budget"],
  lists: ["with", "set"],
  flags: ["preset", "json", "every-kind", "no-disk"],
  takesScenario: true,
  takesSeveral: isProjectPath,
};
/** Work between two checkpoints, the same as in the page. */
const CHECKPOINT_EVERY_MS = 40;
const EVENTS_PER_SLICE = 256;

const clock = (): number => performance.now();

interface Plan extends Configured {
  readonly seed: number;
  readonly untilUs: number;
  readonly events: number;
  readonly moves: number;
  readonly budgetBytes: number;
  readonly cache: DiskCache | undefined;
}

export const travelCommand: CommandBody = {
  usage: USAGE,
  async run(args) {
    const parsed = parseOptions(args, OPTIONS);
    if (!parsed.ok) return fail(parsed.error);
    const { values, flags, positional } = parsed.value;
    const [id = impliedScenario(values) ?? "learning-cluster", ...others] = positional;
    const found = isCodeFile(id) ? await scenarioOfFile([id, ...others], values) : findScenario(id);
    const configured = found.ok ? await configure(found.value, parsed.value) : found;
    if (!configured.ok) return fail(configured.error);
    const { scenario } = configured.value;
    const until = durationOption(values, "until", flags.has("every-kind") ? "3s" : "600s", 1);
    if (!until.ok) return fail(until.error);
    const counts = wholeNumbers(values, {
      seed: { initial: 42, min: 0, max: SEED_MAX },
      events: { initial: 0, min: 0 },
      moves: { initial: 400, min: 0 },
      budget: { initial: (scenario.checkpointBudgetBytes ?? BUDGET_BYTES) / 1024 / 1024, min: 0 },
    });
    if (!counts.ok) return fail(counts.error);
    const { seed, events, moves, budget } = counts.value;
    const budgetBytes = budget * 1024 * 1024;
    // Users' code may recognise its constants by identity, which a copy from disk does not have.
    const openCache = (isUnpaced: boolean): DiskCache | undefined =>
      isCodeFile(id) || flags.has("no-disk")
        ? undefined
        : new DiskCache({ open: openTemporaryFile, clock, isUnpaced });
    if (flags.has("every-kind")) {
      noteUnused(parsed.value, ["events"], "with --every-kind");
      const all = travelEverywhere({
        scenario: scenario.id,
        open: (seedNow) => (inputs) => openRun(configured.value, seedNow, inputs),
        firstSeed: seed,
        moves,
        untilUs: until.value,
        budgetBytes,
        openCache: () => openCache(true),
      });
      process.stdout.write(flags.has("json") ? `${JSON.stringify(all)}\n` : everywhereText(all));
      return all.differing.length === 0 ? 0 : 1;
    }
    const cache = openCache(false);
    const result = travel({
      ...configured.value,
      seed,
      untilUs: until.value,
      events,
      moves,
      budgetBytes,
      cache,
    });
    cache?.close();
    process.stdout.write(flags.has("json") ? `${JSON.stringify(result)}\n` : report(result));
    return result.isSame ? 0 : 1;
  },
};

function travel(plan: Plan) {
  const { scenario, seed, budgetBytes } = plan;
  const run = openRun(plan, seed, []);
  const timeline = new Timeline({
    run,
    meter: clock,
    interval: CHECKPOINT_EVERY_MS,
    budgetBytes,
    trimsTrace: true,
  });
  if (plan.cache !== undefined) timeline.attachCache(plan.cache);
  const startMs = clock();
  const progress = startProgress(plan.untilUs / 1e6, "virtual s");
  run.onDomainEvent = ({ atUs }) => progress.update(Math.min(atUs, plan.untilUs) / 1e6);
  while (timeline.advance(plan.untilUs, EVENTS_PER_SLICE) === EVENTS_PER_SLICE);
  run.onDomainEvent = undefined;
  progress.clear();
  while (run.world.events < plan.events && !run.stopped && Number.isFinite(run.world.nextTimeUs()))
    timeline.advance(run.world.nowUs + 1_000_000, Number.POSITIVE_INFINITY);
  const runMs = clock() - startMs;
  const endUs = run.world.nowUs;
  const hash = run.world.hash();
  const { seeks, steps, differing } = move(timeline, plan, endUs);
  const recording = timeline.recording();
  go(timeline, { kind: "time", us: endUs });
  return {
    scenario: scenario.id,
    seed,
    events: run.world.events,
    virtualS: endUs / 1e6,
    runMs: Math.round(runMs),
    checkpoints: recording.checkpoints,
    checkpointMb: round1(recording.bytes / 1024 / 1024),
    thinned: recording.thinned,
    diskCheckpoints: recording.disk?.checkpoints ?? 0,
    diskMb: round1((recording.disk?.bytes ?? 0) / 1024 / 1024),
    writtenMb: round1((recording.disk?.writtenBytes ?? 0) / 1024 / 1024),
    diskProblem: recording.disk?.problem ?? null,
    seekMs: quantiles(seeks),
    stepBackMs: quantiles(steps),
    differing,
    isSame: run.world.hash() === hash && differing === 0,
  };
}

function openRun({ scenario, parameters }: Configured, seed: number, inputs: readonly InputRecord[]): Run {
  return new Run({ scenario, seed, parameters, inputs, resources: readResources(scenario, parameters) });
}

/** Makes random moves, and checks that a revisited moment has the same hash. */
function move(timeline: Timeline, { seed, moves }: Plan, endUs: number) {
  const chance = createPrng(seed, 0, "travel", 0);
  const seen = new Map<number, string>();
  const seeks: number[] = [];
  const steps: number[] = [];
  let differing = 0;
  const progress = startProgress(moves, "moves");
  for (let i = 0; i < moves / 2; i++) {
    progress.update(2 * i);
    // Seek to multiples of 100 ms, so that moments are revisited.
    const us = chance.nextBelow(Math.max(1, Math.floor(endUs / 100_000))) * 100_000 + 1;
    seeks.push(timed(() => go(timeline, { kind: "time", us })));
    const hash = timeline.run.world.hash();
    if ((seen.get(us) ?? hash) !== hash) differing++;
    seen.set(us, hash);
    steps.push(timed(() => timeline.stepBack()));
  }
  progress.clear();
  return { seeks, steps, differing };
}

function go(timeline: Timeline, target: Target): void {
  timeline.seek(target);
  while (!timeline.goTowards(target, EVENTS_PER_SLICE) && !timeline.run.stopped);
}

function timed(work: () => unknown): number {
  const startMs = performance.now();
  work();
  return performance.now() - startMs;
}

function quantiles(values: readonly number[]) {
  if (values.length === 0) return { p50: 0, p95: 0, max: 0 };
  return {
    p50: round1(medianOf(values)),
    p95: round1(quantileOf(values, 0.95)),
    max: round1(highestOf(values)),
  };
}

function round1(value: number): number {
  return Math.round(10 * value) / 10;
}

function report(result: ReturnType<typeof travel>): string {
  const { seekMs, stepBackMs } = result;
  return [
    `${result.scenario}, seed ${result.seed}: ${result.events} events in ${result.virtualS} s, run in ${result.runMs} ms`,
    `checkpoints  ${result.checkpoints}, ${result.checkpointMb} MB, ${result.thinned} thinned`,
    result.diskProblem === null
      ? `on disk      ${result.diskCheckpoints}, ${result.diskMb} MB, ${result.writtenMb} MB written`
      : `on disk      none (temporary file: ${result.diskProblem})`,
    `seek         median ${seekMs.p50} ms, p95 ${seekMs.p95} ms, longest ${seekMs.max} ms`,
    `step back    median ${stepBackMs.p50} ms, p95 ${stepBackMs.p95} ms, longest ${stepBackMs.max} ms`,
    result.isSame
      ? "the hash is the same after all moves"
      : `DIFFERENT after the moves (${result.differing} on the way)`,
    "",
  ].join("\n");
}

// `travel --every-kind`: makes random timeline moves of every kind, seed after seed, and checks that each moment always has the
// same hash.

/** Opens the run of a seed with inputs. */
type OpenSeed = (seed: number) => Parameters<typeof wander>[0]["open"];

interface EverywherePlan {
  readonly scenario: string;
  readonly open: OpenSeed;
  readonly firstSeed: number;
  readonly moves: number;
  readonly untilUs: number;
  readonly budgetBytes: number;
  readonly openCache: () => DiskCache | undefined;
}

/** Moves per seed, limited so that branches and memory stay small. */
const MOVES_PER_SEED = 200;
const CHECKPOINT_EVERY_EVENTS = 1_000;
const TOLD_MAX = 5;

interface EverywhereResult {
  readonly scenario: string;
  readonly seeds: number;
  readonly moves: number;
  readonly made: Readonly<Record<WanderKind, number>>;
  readonly compared: number;
  readonly fresh: number;
  readonly branches: number;
  readonly wallS: number;
  readonly differing: readonly string[];
}

function travelEverywhere(plan: EverywherePlan): EverywhereResult {
  const startMs = performance.now();
  const reports: WanderReport[] = [];
  const differing: string[] = [];
  let moves = 0;
  // Impossible moves are not counted, so reaching the total may take a few extra seeds.
  for (let seed = plan.firstSeed; moves < plan.moves; seed++) {
    const cache = plan.openCache();
    const report = wander({
      open: plan.open(seed),
      seed,
      moves: MOVES_PER_SEED,
      untilUs: plan.untilUs,
      interval: CHECKPOINT_EVERY_EVENTS,
      budgetBytes: plan.budgetBytes,
      cache,
    });
    cache?.close();
    reports.push(report);
    moves += sum(WANDER_KINDS.map((kind) => report.made[kind]));
    differing.push(...report.differing.map((text) => `seed ${seed}: ${text}`));
  }
  const total = (read: (report: WanderReport) => number): number => sum(reports.map(read));
  return {
    scenario: plan.scenario,
    seeds: reports.length,
    moves,
    made: Object.fromEntries(
      WANDER_KINDS.map((kind) => [kind, total(({ made }) => made[kind])]),
    ) as unknown as WanderReport["made"],
    compared: total(({ compared }) => compared),
    fresh: total(({ fresh }) => fresh),
    branches: total(({ branches }) => branches),
    wallS: Math.round((performance.now() - startMs) / 100) / 10,
    differing,
  };
}

function everywhereText(result: EverywhereResult): string {
  const { scenario, seeds, moves, made, compared, fresh, branches, wallS, differing } = result;
  const kinds = WANDER_KINDS.map((kind) => `${made[kind]} ${kind}`).join(", ");
  return [
    `${scenario}: ${moves} moves in ${seeds} runs, ${branches} branches, ${wallS} s`,
    `moves        ${kinds}`,
    `compared     ${compared} revisited points, ${fresh} points replayed from the start`,
    differing.length === 0
      ? "every revisited point has the same hash"
      : `DIFFERENT ${differing.length} times`,
    ...differing.slice(0, TOLD_MAX),
    "",
  ].join("\n");
}
