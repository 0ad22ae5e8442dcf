/** Public API: measuring a scenario over many seeds, and over the values of its parameters, settings and variables. */

import { readFactors } from "#analysis/experiments/factors.ts";
import { summarise } from "#analysis/experiments/summary.ts";
import { planSweep, SWEEP_RUNS_MAX, type SweepJob, type SweepPlan } from "#analysis/experiments/sweep.ts";
import { type AnsweredPoint, answerSweep } from "#analysis/experiments/sweep-answer.ts";
import { marksOf, markText, type SweepRun } from "#analysis/experiments/sweep-runs.ts";
import { answerText } from "#analysis/experiments/sweep-text.ts";
import { openTrial, type Trial } from "#analysis/experiments/trial.ts";
import type { Run } from "#analysis/run/run.ts";
import { describeError } from "#beam/base/index.ts";
import type { RunResult } from "#beam/world/run-result.ts";
import { runRefinedSweep } from "#worker/experiments.ts";
import { prepareInputs } from "#worker/load-console.ts";
import { refuseUnknown, wholeNumber } from "./arguments.ts";
import { type Cluster, clusterOf } from "./define-checker.ts";
import type { Scenario } from "./define-scenario.ts";
import { firstOfSeeds, openScenario, orThrow, type Settings, settingsOf } from "./options.ts";
import { reportOf } from "./run-report.ts";
import type { RunOptions, RunReport } from "./run-scenario.ts";

const OPTIONS = [
  "seeds",
  "firstSeed",
  "until",
  "parameters",
  "faults",
  "defects",
  "metrics",
  "vary",
  "compareBy",
];
const DEFAULT_SEEDS = { alone: 20, withValues: 3 } as const;

type Value = number | string | boolean;

interface MeasureOptions extends Omit<RunOptions, "seed"> {
  /** How many seeds to run, at most 1000. Default 20, or 3 with `vary`. */
  readonly seeds?: number | undefined;
  /** Default 1. */
  readonly firstSeed?: number | undefined;
  /** Your own metrics, by name. Each reads the final state of a run; undefined means no value. */
  readonly metrics?: Readonly<Record<string, (cluster: Cluster) => number | undefined>> | undefined;
  /**
   * The values to try, by the name of a parameter, a setting or a variable. "auto" chooses round ones, and refines
   * around the best. Several names give all combinations, up to 1000 runs in all.
   */
  readonly vary?: Readonly<Record<string, readonly Value[] | "auto">> | undefined;
  /** The metric that values are compared by. Default: the first of the scenario's own that tells them apart. */
  readonly compareBy?: string | undefined;
}

interface MetricSummary {
  readonly median: number;
  /** The 95% confidence interval of the median; null with fewer than six values. */
  readonly low: number | null;
  readonly high: number | null;
  readonly values: readonly { readonly seed: number; readonly value: number }[];
}

interface MeasuredValues {
  /** By the names in `vary`. A variable that was left to the agents is null. */
  readonly values: Readonly<Record<string, Value | null>>;
  readonly metrics: Readonly<Record<string, MetricSummary>>;
  /** On which seeds it met all objectives and constraints, if there are any. `unknown`: some seed has no usable run. */
  readonly verdict: "every_seed" | "some_seeds" | "no_seed" | "unknown";
  /** No other values that met the limits did better on any seed. */
  readonly isBest: boolean;
  /** The runs that failed, violated an invariant, lost a fixed value or skipped an action. */
  readonly marked: readonly { readonly seed: number; readonly why: string }[];
}

/**
 * The result of `measureScenario`.
 *
 * @example
 * const { runs, metrics }: Measurement = await measureScenario("consensus-five", { seeds: 2, until: "1s" });
 * runs.map(({ seed }) => seed); // => [1, 2]
 * metrics["events"]?.values.length; // => 2
 */
export interface Measurement {
  /** The report of each run that did not fail: value by value, and seed by seed. */
  readonly runs: readonly RunReport[];
  /** Each metric that had a value in some run. A run that violated an invariant contributes no values. Empty with `vary`. */
  readonly metrics: Readonly<Record<string, MetricSummary>>;
  /** Present with `vary`. */
  readonly sweep?: {
    /** The answer in one sentence, and further sentences about the agents, missed limits and marked runs. */
    readonly answer: string;
    readonly detail: string;
    readonly points: readonly MeasuredValues[];
    /** The same runs with the varied variables left to the agents. */
    readonly agents: readonly MeasuredValues[];
  };
}

/**
 * Runs a scenario with many seeds and gives the median of each metric, with its confidence interval.
 * It always measures `events`, `restarts`, `processes` and `waiting` (messages in mailboxes). Where they apply, it adds `sent`
 * and `lost` (messages between nodes), `elections`, `leaders`, `first_leader` (ms), `committed`, `activated`, `tasks` and
 * `accuracy` (%). The scenario's own results, such as `late_or_failed`, come first.
 * With `vary` it [compares values](docs/measure.md).
 *
 * @example
 * const scenario = defineScenario({ id: "demo", modules: [counter], children: [serverChild(counter, 5)] });
 * const { metrics } = await measureScenario(scenario, {
 *   seeds: 10,
 *   faults: "at 1 s: kill n1:counter",
 *   metrics: { count: (cluster) => cluster.statesOf<number>("counter")[0] },
 * });
 * metrics["restarts"]?.median; // => 1
 * metrics["count"]?.median; // => 5
 */
export async function measureScenario(
  scenario: Scenario | string,
  options: MeasureOptions = {},
): Promise<Measurement> {
  refuseUnknown("measureScenario", options, OPTIONS);
  const defaultSeeds = options.vary === undefined ? DEFAULT_SEEDS.alone : DEFAULT_SEEDS.withValues;
  const count = wholeNumber("seeds", options.seeds ?? defaultSeeds, 1, SWEEP_RUNS_MAX);
  const first = firstOfSeeds(options.firstSeed ?? 1, count);
  const settings = settingsOf(await openScenario(scenario, options.parameters), { ...options, seed: first });
  orThrow(await prepareInputs(settings.inputs));
  const planned = planOf(
    settings,
    options,
    Array.from({ length: count }, (_, i) => first + i),
  );
  const reports = new Map<SweepRun, RunReport | undefined>();
  const runAndKeepReport = (job: SweepJob): SweepRun => {
    const { run, report } = runJob(job, settings, options);
    reports.set(run, report);
    return run;
  };
  const { plan, runs: measured } = await runRefinedSweep(
    planned,
    (_plan, jobs) => Promise.resolve(jobs.map(runAndKeepReport)),
    options.compareBy,
  );
  const runs = measured.flatMap((run) => reports.get(run) ?? []);
  if (options.vary === undefined) return { runs, metrics: metricsOf(measured) };
  return { runs, metrics: {}, sweep: sweepOf(plan, measured, options) };
}

function planOf(
  settings: Settings,
  { vary, parameters = {} }: MeasureOptions,
  seeds: readonly number[],
): SweepPlan {
  const { scenario, resources = {}, defects = [], inputs, untilUs } = settings;
  const varied = Object.entries(vary ?? {}).map(([name, values]) => {
    if (values === "auto") return { name };
    if (Array.isArray(values)) return { name, values };
    throw new Error('vary gives each name a list of values or "auto", such as { nodes: [3, 5] }');
  });
  const factors = varied.length === 0 ? [] : orThrow(readFactors(scenario, parameters, resources));
  const sweep = { scenario: scenario.id, parameters, defects, inputs, untilUs, seeds, vary: varied };
  return orThrow(planSweep(sweep, factors), "vary: ");
}

/** In a sweep, a run that throws is marked, because the other values may work. */
function runJob(
  { values, order }: SweepJob,
  settings: Settings,
  options: MeasureOptions,
): { readonly run: SweepRun; readonly report?: RunReport } {
  const { seed } = order;
  let trial: Trial;
  try {
    trial = orThrow(openTrial(settings.scenario, order, settings.resources ?? {}, settings));
    while (trial.advance());
  } catch (error) {
    if (options.vary === undefined) throw error;
    return {
      run: { values, seed, outcome: null, error: describeError(error) },
    };
  }
  const outcome = trial.outcome();
  const own = trial.run.stopped ? [] : ownMetrics(trial.run, options);
  const results = [...own, ...outcome.results.filter(({ id }) => own.every((one) => one.id !== id))];
  return {
    run: { values, seed, outcome: { ...outcome, results }, error: null },
    report: reportOf(trial.run, order),
  };
}

function ownMetrics({ world, domain }: Run, { metrics = {} }: MeasureOptions): readonly RunResult[] {
  const cluster = clusterOf(world, domain);
  return Object.entries(metrics).map(([id, read]) => {
    const value = read(cluster) ?? null;
    if (value === null || Number.isFinite(value)) return { id, title: id, unit: "", kind: "final", value };
    throw new Error(`the metric ${id} must be a finite number; seed ${world.seed} gave ${String(value)}`);
  });
}

function metricsOf(runs: readonly SweepRun[]): Measurement["metrics"] {
  return Object.fromEntries(
    summarise(runs).map(({ spec, interval: { median, low, high }, values }) => [
      spec.id,
      { median, low, high, values },
    ]),
  );
}

function sweepOf(
  plan: SweepPlan,
  runs: readonly SweepRun[],
  { compareBy }: MeasureOptions,
): NonNullable<Measurement["sweep"]> {
  const answer = answerSweep(plan, runs, compareBy);
  const ids = answer.results.map(({ id }) => id);
  if (compareBy !== undefined && ids.length > 0 && !ids.includes(compareBy))
    throw new Error(`compareBy: no run has the metric "${compareBy}"; they have ${ids.join(", ")}`);
  const measuredAt = ({ values, verdict, isBest }: AnsweredPoint): MeasuredValues => {
    const own = runs.filter((run) => run.values === values);
    return {
      values: Object.fromEntries(plan.sweep.vary.map(({ name }, at) => [name, values[at] ?? null])),
      ...{ metrics: metricsOf(own), verdict, isBest },
      marked: own.flatMap((run) => marksOf(run).map((mark) => ({ seed: run.seed, why: markText(mark) }))),
    };
  };
  const { headline, detail } = answerText(answer);
  return {
    answer: headline,
    detail,
    points: answer.points.map(measuredAt),
    agents: answer.agents.map(measuredAt),
  };
}
