/**
 * The training of the Model tab. It runs in a worker of its own, and goes on while the dialog is closed.
 *
 * Invariant: the last model stays until another training has succeeded.
 */

import { create } from "zustand";
import type { JobOutcome, RunOrder } from "#analysis/experiments/order.ts";
import type { Result } from "#beam/base/index.ts";
import { givenNameOf } from "#beam/world/attachments.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { DEFAULT_SEED } from "#dashboard/state/session-address.ts";
import type { PlatformParameters } from "#mabeam/platform/index.ts";
import { createExperimentPool } from "#worker/experiment-pool.ts";
import { startExperimentWorker } from "#worker/start-experiment-worker.ts";
import { CANCELLED } from "#worker/worker-pool.ts";
import type { Trained } from "../../jobs.ts";
import type { TrainingResult } from "../../model-file/of-run.ts";
import { TRAIN_SETTINGS } from "../../train-settings.ts";
import { openModel } from "./prediction-store.ts";

export interface TrainedModel {
  /** Of the table. */
  readonly name: string;
  /** The run that trained it. */
  readonly order: RunOrder;
  readonly result: TrainingResult;
  readonly json: Blob;
}

interface TrainingState {
  readonly progress: { readonly text: string; readonly share: number | undefined } | null;
  readonly trained: TrainedModel | null;
  readonly problem: string | null;
}

export const useTraining = create<TrainingState>(() => ({ progress: null, trained: null, problem: null }));

const pool = createExperimentPool(startExperimentWorker, 1);

export function cancelTraining(): void {
  pool.rest();
  useTraining.setState({ progress: null });
}

export async function train(table: Parameters): Promise<void> {
  pool.rest();
  const name = givenNameOf(String(table["data" satisfies keyof PlatformParameters]));
  const parameters = { ...TRAIN_SETTINGS, ...table };
  const order: RunOrder = { scenario: "boosting", seed: DEFAULT_SEED, parameters, defects: [] };
  const show = (text: string, share?: number): void =>
    useTraining.setState({ progress: { text: `Training on ${name}: ${text}`, share }, problem: null });
  show("reading the file");
  const reply = await pool.run(
    { kind: "job", feature: "boosting", scenario: order.scenario, parameters, job: order },
    ({ share, text = "" }) => show(text, share),
  );
  if (!reply.ok && reply.error === CANCELLED) return;
  // The worker holds the table.
  pool.rest();
  const outcome = reply.ok ? ((reply.value as JobOutcome).result as Result<Trained>) : reply;
  if (!outcome.ok)
    return useTraining.setState({ progress: null, problem: `Training on ${name} failed: ${outcome.error}` });
  const json = new Blob([outcome.value.json], { type: "application/json" });
  useTraining.setState({ progress: null, trained: { name, order, result: outcome.value.result, json } });
  await openModel(json, `trained on ${name}`);
}
