/** Public API: measuring a scenario over many seeds. */

import { withSharedCode } from "../analysis/campaign/shared-code.ts";
import { medianInterval } from "../analysis/experiments/median.ts";
import { MetricReader } from "../analysis/experiments/metrics.ts";
import { Run } from "../analysis/run/run.ts";
import { prepareInputs } from "../host/load-console.ts";
import { refuseUnknown, wholeNumber } from "./arguments.ts";
import { type Cluster, clusterOf } from "./define-checker.ts";
import type { Scenario } from "./define-scenario.ts";
import { firstOfSeeds, openScenario, orThrow, settingsOf } from "./options.ts";
import { reportOf } from "./run-report.ts";
import type { RunOptions, RunReport } from "./run-scenario.ts";

/** The most values that `medianInterval` takes. */
const SEEDS_MAX = 1_000;
const LOOK_EVERY_US = 100_000;
const OPTIONS = ["seeds", "firstSeed", "until", "parameters", "faults", "defects", "metrics"];

interface MeasureOptions extends Omit<RunOptions, "seed"> {
  /** How many seeds to run, at most 1000. Default 20. */
  readonly seeds?: number | undefined;
  /** Default 1. */
  readonly firstSeed?: number | undefined;
  /** Your own metrics, by name. Each reads the final state of a run; undefined means no value. */
  readonly metrics?: Readonly<Record<string, (cluster: Cluster) => number | undefined>> | undefined;
}

interface MetricSummary {
  readonly median: number;
  /** The 95% confidence interval of the median; null with fewer than six values. */
  readonly low: number | null;
  readonly high: number | null;
  readonly values: readonly { readonly seed: number; readonly value: number }[];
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
  /** The report of each seed. */
  readonly runs: readonly RunReport[];
  /** Each metric that had a value in some run. A run that violated an invariant contributes no values. */
  readonly metrics: Readonly<Record<string, MetricSummary>>;
}

/**
 * Runs a scenario with many seeds and gives the median of each metric, with its confidence interval.
 * It always measures `events`, `restarts`, `processes` and `waiting` (messages in mailboxes). Where they apply, it adds `sent`
 * and `lost` (messages between nodes), `elections`, `leaders`, `first_leader` (ms), `committed`, `activated`, `tasks` and
 * `accuracy` (%).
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
  const count = wholeNumber("seeds", options.seeds ?? 20, 1, SEEDS_MAX);
  const first = firstOfSeeds(options.firstSeed ?? 1, count);
  const settings = settingsOf(withSharedCode(await openScenario(scenario, options.parameters)), {
    ...options,
    seed: first,
  });
  orThrow(await prepareInputs(settings.inputs));
  const runs: RunReport[] = [];
  const samples = new Map<string, MetricSummary["values"]>();
  for (let seed = first; seed < first + count; seed++) {
    const run = new Run({ ...settings, seed });
    const reader = new MetricReader(run);
    while (run.world.nowUs < settings.untilUs && !run.stopped) {
      run.advance(Math.min(settings.untilUs, run.world.nowUs + LOOK_EVERY_US), Number.POSITIVE_INFINITY);
      reader.look();
    }
    runs.push(reportOf(run, settings));
    if (run.stopped) continue;
    for (const [name, value] of Object.entries({ ...reader.figures(), ...ownMetrics(run, options) }))
      if (value !== null) samples.set(name, [...(samples.get(name) ?? []), { seed, value }]);
  }
  return { runs, metrics: Object.fromEntries([...samples].map(([name, all]) => [name, summaryOf(all)])) };
}

function ownMetrics({ world, domain }: Run, { metrics = {} }: MeasureOptions): Record<string, number | null> {
  const cluster = clusterOf(world, domain);
  return Object.fromEntries(
    Object.entries(metrics).map(([name, read]) => {
      const value = read(cluster) ?? null;
      if (value === null || Number.isFinite(value)) return [name, value];
      throw new Error(`the metric ${name} must be a finite number; seed ${world.seed} gave ${String(value)}`);
    }),
  );
}

function summaryOf(values: MetricSummary["values"]): MetricSummary {
  const { median, low, high } = medianInterval(values.map(({ value }) => value));
  return { median, low, high, values };
}
