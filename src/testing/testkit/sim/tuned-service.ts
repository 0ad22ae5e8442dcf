/** Runs a service of `fixtures/tuning/services` as a user's file, and scores it over the whole run. */

import { readFileSync } from "node:fs";
import { Run } from "#analysis/run/run.ts";
import { openScenario, settingsOf } from "#api/options.ts";
import { loadCode } from "#api/user-code/load.ts";
import { SECOND_US } from "#beam/base/index.ts";
import {
  EMPTY_HISTOGRAM,
  type Histogram,
  mergeHistograms,
  quantileOfHistogram,
  subtractHistogram,
  sumBy,
} from "#beam/numeric/index.ts";
import type { Parameters, Scenario } from "#beam/world/scenario.ts";
import { type MetricReading, readMetrics } from "#foundation/telemetry/index.ts";
import { readTuning, summarizePlatform } from "#mabeam/platform/index.ts";
import type { Trial, Values } from "#mabeam/tuning/model/index.ts";

/** The digits are beside the point here, so the agents train little. */
export const LITTLE_TRAINING = { examplesPerTask: 16, trialEveryTasks: 1_000, taskEveryMs: 1_000 } as const;
const LAST_S = 10;

interface ServiceOptions {
  readonly service: string;
  readonly seed: number;
  readonly seconds: number;
  readonly tuning?: "on" | "off";
  readonly checks?: boolean;
  /** Replaces the parameters that keep the training small. */
  readonly parameters?: Readonly<Record<string, number>>;
  /** Changes the file's text, for a variant of the service. */
  readonly edit?: (text: string) => string;
}

export interface ServiceScore {
  readonly lateOrFailed: number;
  /** Whether the service's own objectives are met at the end. */
  readonly isMet: boolean;
  readonly values: Values;
  readonly pastLimit: readonly string[];
  /** Of all requests in the last ten seconds, from the nodes' telemetry; 0 for a service without that metric. */
  readonly p99Ms: number;
  readonly trials: readonly Trial[];
  readonly violation: string | undefined;
}

function seriesOf({ world }: Run, metric: string): readonly MetricReading[] {
  return world.nodes.flatMap(readMetrics).filter(({ id }) => id === metric);
}

function latenciesOf(run: Run): Histogram {
  return seriesOf(run, "app.latency_ms")
    .flatMap(({ histogram }) => histogram ?? [])
    .reduce(mergeHistograms, EMPTY_HISTOGRAM);
}

export function openService(
  service: string,
  parameters: Parameters,
  edit: (text: string) => string = String,
): Promise<Scenario> {
  const text = edit(readFileSync(`fixtures/tuning/services/${service}.ts`, "utf8"));
  return openScenario(loadCode({ fileName: `${service}.ts`, text }), parameters);
}

export async function scoreService(options: ServiceOptions): Promise<ServiceScore> {
  const { service, seed, seconds, tuning = "on", checks = true, edit = String } = options;
  const parameters = { ...(options.parameters ?? LITTLE_TRAINING), tuning };
  const scenario = await openService(service, parameters, edit);
  const run = new Run({ ...settingsOf(scenario, { seed, parameters }), checks, isLean: true });
  run.advance((seconds - LAST_S) * SECOND_US, Infinity);
  const earlier = latenciesOf(run);
  run.advance(seconds * SECOND_US, Infinity);
  const { objectives = [] } = summarizePlatform(run.world.nodes);
  const { trials, studies, interests } = readTuning(run.world.nodes);
  return {
    lateOrFailed: sumBy(seriesOf(run, "app.bad"), ({ value }) => value),
    isMet: objectives.every(
      ({ id, status }) => status === "met" || ["accuracy", "training_progress"].includes(id),
    ),
    values: Object.assign({}, ...Object.values(studies).map(({ memory }) => memory?.values)),
    pastLimit: interests?.pastLimit ?? [],
    p99Ms: quantileOfHistogram(subtractHistogram(latenciesOf(run), earlier), 0.99),
    trials: trials.filter(({ source }) => source === "live"),
    violation: run.checks.firstViolation?.text,
  };
}
