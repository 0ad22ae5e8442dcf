/** Plans the jobs that criteria need, and turns their readings into verdicts. */

import { mean, median, sum } from "#beam/numeric/index.ts";
import type { Combination, Configuration, Criterion, Readings, Target } from "../criteria/criterion.ts";
import { parametersOf } from "./configuration.ts";
import type { Job } from "./job.ts";

/** Readings by `jobKey`. */
export type Results = ReadonlyMap<string, Readings>;

export interface Verdict {
  readonly samples: number;
  /** Null when a seed has no value. */
  readonly value: number | null;
  readonly met: boolean;
  /** In the order of the criterion's details. */
  readonly details: readonly (number | null)[];
}

export function jobKey({ experiment, seed, configuration }: Job): string {
  return JSON.stringify([experiment, seed, parametersOf(configuration), ...(configuration.defects ?? [])]);
}

/** For each sample, the job that is measured and its baseline, which has no seeded bug. Seeds count from 1. */
function pairsOf(criterion: Criterion, configuration: Configuration, seeds: number): (readonly [Job, Job])[] {
  const { experiment, baselineStage: stage, kind } = criterion;
  return Array.from({ length: kind === "static" ? 1 : seeds }, (_, index) => {
    const job = { experiment: experiment.id, seed: index + 1, configuration };
    return [job, stage === undefined ? job : { ...job, configuration: { stage, flags: {} } }];
  });
}

/** Each job once, however many criteria share it. */
export function planJobs(criteria: readonly Criterion[], configuration: Configuration, seeds: number): Job[] {
  const jobs = criteria.flatMap((criterion) => pairsOf(criterion, configuration, seeds).flat());
  return [...new Map(jobs.map((job) => [jobKey(job), job])).values()];
}

/** Undefined while a job of the criterion has no result. */
export function evaluate(
  criterion: Criterion,
  configuration: Configuration,
  seeds: number,
  results: Results,
): Verdict | undefined {
  const measured: Readings[] = [];
  const samples: (number | null)[] = [];
  for (const pair of pairsOf(criterion, configuration, seeds)) {
    const [readings, baseline] = pair.map((job) => results.get(jobKey(job)));
    if (readings === undefined || baseline === undefined) return undefined;
    measured.push(readings);
    samples.push(criterion.sample(readings, baseline));
  }
  const value = samples.every(isNumber) ? combine(criterion.combine, samples) : null;
  const details = (criterion.details ?? []).map(({ reading, combine: how = "mean" }) =>
    combine(how, measured.map((readings) => readings[reading]).filter(isNumber)),
  );
  return { samples: samples.length, value, met: value !== null && meets(value, criterion.target), details };
}

function isNumber(value: number | null | undefined): value is number {
  return Number.isFinite(value);
}

function combine(how: Combination, values: readonly number[]): number | null {
  if (values.length === 0) return null;
  if (how === "median") return median(values);
  if (how === "min") return Math.min(...values);
  if (how === "max") return Math.max(...values);
  return how === "sum" ? sum(values) : mean(values);
}

export function meets(value: number, { comparison, value: limit }: Target): boolean {
  if (value === limit) return comparison.includes("=");
  return comparison.startsWith(value < limit ? "<" : ">");
}
