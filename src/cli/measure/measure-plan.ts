/** Turns the options of `measure` into a sweep. Every usage error of the command comes from here, before any run. */

import { availableParallelism } from "node:os";
import { readFactors } from "#analysis/experiments/factors.ts";
import { METRICS } from "#analysis/experiments/metric-list.ts";
import {
  planSweep,
  SEPARATOR_HINT,
  SWEEP_RUNS_MAX,
  type Sweep,
  type SweepPlan,
} from "#analysis/experiments/sweep.ts";
import { pointText } from "#analysis/experiments/sweep-text.ts";
import { MEASUREMENT_FAMILY, readResults } from "#analysis/run/results.ts";
import { outputPath } from "#api/node/files.ts";
import { NATS_OPTIONS, type NatsServer, natsServerOf } from "#api/node/nats-options.ts";
import { readResources } from "#api/node/resources.ts";
import type { RunPlan } from "#api/node/run-options.ts";
import { type OptionSpec, type ParsedOptions, wholeNumbers } from "#api/node/subcommand.ts";
import { err, listed, ok, type Result } from "#beam/base/index.ts";
import { SEED_MAX } from "#beam/world/journal.ts";
import { ownTeamOf } from "#mabeam/platform/index.ts";
import { openPlan, planOf, planOptions, withProjectHere } from "../run-plan.ts";
import { checkParameters } from "../settings.ts";

export const DEFAULT_SEEDS = 3;
const THREADS_MAX = 1_024;

export const OPTIONS: OptionSpec = {
  ...planOptions({
    values: ["seeds", "result", "csv", "threads", ...NATS_OPTIONS],
    flags: ["json", "search"],
  }),
  repeated: ["vary"],
};

/** What a sweep and a search have in common. */
export interface MeasureOptions {
  /** The run that is repeated, on the first seed. */
  readonly run: RunPlan;
  readonly seedCount: number;
  /** Where the jobs run: on this many local threads, or on the workers behind a NATS server. */
  readonly where: number | NatsServer;
  readonly csvPath: string | undefined;
}

export interface MeasurePlan extends MeasureOptions {
  readonly sweep: SweepPlan;
  readonly resultId: string | undefined;
}

export async function readMeasureOptions(options: ParsedOptions): Promise<Result<MeasureOptions>> {
  const { values } = options;
  const numbers = wholeNumbers(values, {
    seeds: { initial: DEFAULT_SEEDS, min: 1, max: SWEEP_RUNS_MAX },
    threads: { initial: availableParallelism(), min: 1, max: THREADS_MAX },
  });
  if (!numbers.ok) return numbers;
  const server = natsServerOf(values);
  if (!server.ok) return server;
  const csvPath = outputPath("csv", values.get("csv"));
  if (!csvPath.ok) return csvPath;
  const run = await planOf(withProjectHere({ ...options, values: new Map([["seed", "1"], ...values]) }));
  if (!run.ok) return run;
  const where = server.value ?? numbers.value.threads;
  return ok({ run: run.value, seedCount: numbers.value.seeds, where, csvPath: csvPath.value });
}

export async function measurePlanOf(options: ParsedOptions): Promise<Result<MeasurePlan>> {
  const { values } = options;
  const vary = parseVary(values.get("vary"));
  if (!vary.ok) return vary;
  const shared = await readMeasureOptions(options);
  if (!shared.ok) return shared;
  const { run, seedCount } = shared.value;
  const sweep = sweepOf(run, vary.value, seedCount);
  if (!sweep.ok) return sweep;
  const resultId = values.get("result");
  const problem = resultId === undefined ? undefined : whyNoResult(run, resultId);
  if (problem !== undefined) return err(problem);
  return ok({ ...shared.value, sweep: sweep.value, resultId });
}

function parseVary(text: string | undefined): Result<Sweep["vary"]> {
  const vary: Sweep["vary"][number][] = [];
  for (const option of text?.split("\n") ?? []) {
    const [, name, list] = /^([^=,]+)(?:=(.+))?$/.exec(option.trim()) ?? [];
    if (name === undefined) return err(`--vary takes NAME=A,B,C, as in batchSize=8,16,32; got "${option}"`);
    vary.push({ name: name.trim(), values: list?.split(",") });
  }
  return ok(vary);
}

/** Notes on numbers that `--vary` lists twice, which is how decimal commas look: `0,5,0,9`. */
export function describeRepeatedValues({ sweep, varied }: SweepPlan): readonly string[] {
  return varied.flatMap(({ factor, values }, at) => {
    const { name, values: given = values } = sweep.vary[at] as Sweep["vary"][number];
    if (given.length === values.length || typeof factor.current !== "number") return [];
    return `--vary ${name} repeats a value, and tries ${listed(values.map(String))}; ${SEPARATOR_HINT}, so write a half as 0.5`;
  });
}

function sweepOf(run: RunPlan, vary: Sweep["vary"], count: number): Result<SweepPlan> {
  const { scenario, parameters, defects, inputs, untilUs, seed } = run;
  if (seed + count - 1 > SEED_MAX)
    return err(`${count} seeds from ${seed} go beyond the last seed, ${SEED_MAX}`);
  const factors =
    vary.length === 0 ? ok([]) : readFactors(scenario, parameters, readResources(scenario, parameters));
  if (!factors.ok) return factors;
  const seeds = Array.from({ length: count }, (_, at) => seed + at);
  const sweep = { scenario: scenario.id, parameters, defects, inputs, untilUs, seeds, vary };
  const plan = planSweep(sweep, factors.value);
  if (!plan.ok) return plan;
  // Values that are each in range may still not go together, such as more attackers than agents.
  for (const { values, order } of plan.value.jobs.filter((job) => job.order.seed === seed)) {
    const checked = checkParameters(scenario, order.parameters);
    const varied = plan.value.varied.map(({ factor }) => factor);
    if (!checked.ok) return err(`with ${pointText(varied, values)}: ${checked.error}`);
  }
  return plan;
}

/**
 * Why `--result` names no result of the run, if so. The ids of charts' lines, measurements and agents' fields appear only during a
 * run, so only their prefix is checked.
 */
function whyNoResult(run: RunPlan, wanted: string): string | undefined {
  const { world } = openPlan(run, { checks: false, isLean: true });
  const charts = (world.scenario.charts ?? []).filter(({ hasNoResults }) => !hasNoResults);
  const families = [
    ...charts.map(({ id }) => id),
    ...(world.scenario.eventTotals ? [MEASUREMENT_FAMILY] : []),
    ...(ownTeamOf(world.nodes[0]) ? ["agents"] : []),
  ];
  const isInFamily = (id: string): boolean => families.some((family) => id.startsWith(`${family}/`));
  const ids = [...readResults(world), ...METRICS].map(({ id }) => id).filter((id) => !isInFamily(id));
  if (ids.includes(wanted) || isInFamily(wanted)) return undefined;
  const known = [...families.map((family) => `${family}/…`), ...ids];
  return `--result: the run has no result "${wanted}"; it has: ${known.join(", ")}`;
}
