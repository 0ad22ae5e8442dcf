/**
 * The host inside a pool worker: computes one request at a time and reports progress. Between requests it caches only data files
 * and code, so any worker can take any request, and a dead worker loses only its own.
 */

import type { ExperimentOrder, ExperimentOutcome, JobOrder } from "../analysis/experiments/order.ts";
import { searchSeed } from "../analysis/experiments/seed-search.ts";
import { openTrial, type Trial } from "../analysis/experiments/trial.ts";
import { JOB_RUNNER_LOADERS } from "../catalog/generated/job-runners.ts";
import { loadScenario } from "../catalog/load-scenario.ts";
import { resourceNamesOf } from "../engine/world/attachments.ts";
import type { Resources, Scenario } from "../engine/world/scenario.ts";
import { loadCode } from "./load-code.ts";
import { prepareInputs } from "./load-console.ts";
import { bugProblem } from "./variations.ts";

/** A request to the worker. Every reply about it carries the same `id`. */
export interface ExperimentCall {
  readonly id: number;
  readonly order: ExperimentOrder;
}

export interface Progress {
  /** How much of the order is done, 0 to 1. */
  readonly share: number;
  readonly events: number;
  /** What a feature's job is doing. */
  readonly text?: string;
}

export type ExperimentAnswer =
  | ({ readonly kind: "progress"; readonly id: number } & Progress)
  | { readonly kind: "done"; readonly id: number; readonly outcome: ExperimentOutcome }
  /** The run does not exist or hit a programmer error. The worker stays usable. */
  | { readonly kind: "failed"; readonly id: number; readonly error: string };

export interface ExperimentHostOptions {
  readonly post: (answer: ExperimentAnswer) => void;
  readonly loadResource: (name: string) => Promise<Uint8Array>;
  /** Wall clock in milliseconds; only the rate of progress messages reads it. */
  readonly nowMs: () => number;
}

type Computed = { readonly ok: true; readonly value: ExperimentOutcome } | Refused;
type Refused = { readonly ok: false; readonly error: string };

/** The data files a worker has fetched. */
interface Data {
  readonly load: (name: string) => Promise<Uint8Array>;
  readonly resourcesOf: (names: readonly string[]) => Promise<Resources>;
}

const PROGRESS_EVERY_MS = 100;

/** Creates the worker's message handler. */
export function serveExperiments(options: ExperimentHostOptions): (call: ExperimentCall) => Promise<void> {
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
  return async (call) => {
    const { id } = call;
    try {
      const done = await compute(call, options, { load, resourcesOf });
      if (done.ok) options.post({ kind: "done", id, outcome: done.value });
      else options.post({ kind: "failed", id, error: done.error });
    } catch (error) {
      options.post({ kind: "failed", id, error: error instanceof Error ? error.message : String(error) });
    }
  };
}

async function compute(
  { id, order }: ExperimentCall,
  options: ExperimentHostOptions,
  { load, resourcesOf }: Data,
): Promise<Computed> {
  if (order.kind === "lesson")
    return (await loadCode(() => import("../teaching/lessons/host/lesson-trial.ts"))).measureOrder(
      order,
      load,
    );
  const scenario = await loadScenario(order.scenario, order.parameters);
  if (!scenario.ok) return scenario;
  if (order.kind === "job") {
    const resources = await resourcesOf(resourceNamesOf(scenario.value, order.parameters ?? {}));
    return runFeatureJob({ id, ...order }, scenario.value, resources, options);
  }
  const unknown = bugProblem(order.defects);
  if (unknown !== undefined) return { ok: false, error: unknown };
  const resources = await resourcesOf(resourceNamesOf(scenario.value, order.parameters));
  const prepared = await prepareInputs(order.kind === "seed" ? (order.faults ?? []) : order.inputs);
  if (!prepared.ok) return prepared;
  if (order.kind === "seed") return searchSeed(scenario.value, order, resources);
  const trial = openTrial(scenario.value, order, resources);
  return trial.ok ? runTrial(id, trial.value, options) : trial;
}

async function runFeatureJob(
  { id, feature, job }: JobOrder & Pick<ExperimentCall, "id">,
  scenario: Scenario,
  resources: Resources,
  { post, nowMs }: ExperimentHostOptions,
): Promise<Computed> {
  const runner = await loadCode(async () => JOB_RUNNER_LOADERS[feature]?.());
  if (runner === undefined) return { ok: false, error: `the feature "${feature}" has no jobs` };
  const startedMs = nowMs();
  let saidAtMs = Number.NEGATIVE_INFINITY;
  const report = (share: number, text: string): void => {
    if (nowMs() - saidAtMs < PROGRESS_EVERY_MS) return;
    saidAtMs = nowMs();
    post({ kind: "progress", id, share, events: 0, text });
  };
  const result = runner.run(job, { scenario, resources, report });
  return { ok: true, value: { kind: "job", result, ms: nowMs() - startedMs } };
}

function runTrial(id: number, trial: Trial, { post, nowMs }: ExperimentHostOptions): Computed {
  let saidAtMs = nowMs();
  while (trial.advance()) {
    if (nowMs() - saidAtMs < PROGRESS_EVERY_MS) continue;
    saidAtMs = nowMs();
    post({ kind: "progress", id, share: trial.share, events: trial.events });
  }
  return { ok: true, value: trial.outcome() };
}
