/**
 * The host inside a pool worker: computes one request at a time and reports progress. Between requests it caches only data files
 * and code, so any worker can take any request, and a dead worker loses only its own.
 */

import type { ExperimentOrder, ExperimentOutcome, JobOrder } from "#analysis/experiments/order.ts";
import { searchSeed } from "#analysis/experiments/seed-search.ts";
import { openTrial, type Trial } from "#analysis/experiments/trial.ts";
import { describeError, err, type Result } from "#beam/base/index.ts";
import { resourceNamesOf } from "#beam/world/attachments.ts";
import { type Parameters, type Resources, resolveParameters, type Scenario } from "#beam/world/scenario.ts";
import { JOB_RUNNER_LOADERS } from "#catalog/generated/job-runners.ts";
import { loadScenario } from "#catalog/load-scenario.ts";
import { loadCode } from "./load-code.ts";
import { prepareInputs } from "./load-console.ts";
import { bugProblem } from "./variations.ts";

export interface Progress {
  /** How much of the order is done, 0 to 1. */
  readonly share: number;
  readonly events: number;
  /** What a scenario folder's job is doing. */
  readonly text?: string;
}

export interface ExperimentHost {
  /** It fails if the run does not exist or hits a programmer error. The worker stays usable. */
  run(order: ExperimentOrder): Promise<Computed>;
}

export interface ExperimentHostOptions {
  readonly report: (progress: Progress) => void;
  readonly loadResource: (name: string) => Promise<Uint8Array>;
  /** Wall clock in milliseconds; only the rate of progress messages reads it. */
  readonly nowMs: () => number;
}

type Computed = Result<ExperimentOutcome>;

/** The data files a worker has fetched. */
const PROGRESS_EVERY_MS = 100;

export function createExperimentHost(options: ExperimentHostOptions): ExperimentHost {
  const loaded = new Map<string, Promise<Uint8Array>>();
  const prepared = new Map<string, Resources>();
  const load = (name: string): Promise<Uint8Array> => {
    const known = loaded.get(name);
    if (known !== undefined) return known;
    const loading = options.loadResource(name);
    loaded.set(name, loading);
    loading.catch(() => loaded.delete(name));
    return loading;
  };
  /** Returns one object per set of files, because the simulation caches the code it builds by that object's identity. */
  const resourcesOf = async (names: readonly string[]): Promise<Resources> => {
    const id = names.join();
    const known = prepared.get(id);
    if (known !== undefined) return known;
    const files = await Promise.all(names.map(async (name) => [name, await load(name)] as const));
    const resources: Resources = Object.fromEntries(files);
    prepared.set(id, resources);
    return resources;
  };
  return {
    run: (order) => compute(order, options, resourcesOf).catch((error: unknown) => err(describeError(error))),
  };
}

async function compute(
  order: ExperimentOrder,
  options: ExperimentHostOptions,
  resourcesOf: (names: readonly string[]) => Promise<Resources>,
): Promise<Computed> {
  const scenario = await loadScenario(order.scenario, order.parameters);
  if (!scenario.ok) return scenario;
  if (order.kind === "job") {
    const resources = await resourcesOf(resourceNamesOf(scenario.value, order.parameters ?? {}));
    return runFolderJob(order, scenario.value, resources, options);
  }
  const resources = await resourcesOf(resourceNamesOf(scenario.value, order.parameters));
  const unknown = bugProblem(order.defects);
  if (unknown !== undefined) return { ok: false, error: unknown };
  const prepared = await prepareInputs(order.kind === "seed" ? (order.faults ?? []) : order.inputs);
  if (!prepared.ok) return prepared;
  if (order.kind === "seed") return searchSeed(scenario.value, order, resources);
  const problem = whyNotOpenable(scenario.value, order.parameters, resources);
  if (problem !== undefined) return err(problem);
  const trial = openTrial(scenario.value, order, resources);
  return trial.ok ? runTrial(trial.value, options) : trial;
}

/** A sweep can combine values that are valid one by one, but that the page would refuse together. */
function whyNotOpenable(scenario: Scenario, given: Parameters, resources: Resources): string | undefined {
  const parameters = resolveParameters(scenario, given);
  return parameters.ok ? scenario.checkFiles?.(parameters.value, resources) : parameters.error;
}

async function runFolderJob(
  { feature, job }: JobOrder,
  scenario: Scenario,
  resources: Resources,
  { report, nowMs }: ExperimentHostOptions,
): Promise<Computed> {
  const runner = await loadCode(async () => JOB_RUNNER_LOADERS[feature]?.());
  if (runner === undefined) return { ok: false, error: `the feature "${feature}" has no jobs` };
  const startedMs = nowMs();
  let saidAtMs = Number.NEGATIVE_INFINITY;
  const reportShare = (share: number, text: string): void => {
    if (nowMs() - saidAtMs < PROGRESS_EVERY_MS) return;
    saidAtMs = nowMs();
    report({ share, events: 0, text });
  };
  const result = runner.run(job, { scenario, resources, report: reportShare });
  return { ok: true, value: { kind: "job", result, ms: nowMs() - startedMs } };
}

function runTrial(trial: Trial, { report, nowMs }: ExperimentHostOptions): Computed {
  let saidAtMs = nowMs();
  while (trial.advance()) {
    if (nowMs() - saidAtMs < PROGRESS_EVERY_MS) continue;
    saidAtMs = nowMs();
    report({ share: trial.share, events: trial.events });
  }
  return { ok: true, value: trial.outcome() };
}
