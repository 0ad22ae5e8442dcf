/** The jobs: their kinds, their sizes, when they arrive, and the computation behind each. */

import { createPrng } from "#beam/base/index.ts";
import type { Context } from "#beam/kernel/index.ts";
import { cos, nextIndex } from "#beam/numeric/index.ts";
import { currentRows, getDataset, optionsOf } from "#mabeam/agents/core/index.ts";
import type { AgentState } from "#mabeam/platform/index.ts";
import { type Dataset, evaluate, takeRows, trainOnRows } from "#ml/learning/index.ts";
import type { Capability } from "./agent-types.ts";

export type JobKind = "training" | "evaluation" | "trial";
/** `size` is 1, 2 or 3. */
export type Job = { readonly kind: JobKind; readonly size: number };

/** A trial trains a copy of the model and then evaluates it. */
export const NEEDS: Readonly<Record<JobKind, readonly Capability[]>> = {
  training: ["training"],
  evaluation: ["evaluation"],
  trial: ["training", "evaluation"],
};

const SIZES = [1, 2, 3];
const BATCH_SIZE = 32;
/** Per unit of size. Durations are fixed, so that the load does not depend on the width of the user's table. */
const WORK: Readonly<Record<Capability, { readonly rows: number; readonly us: number }>> = {
  training: { rows: 2 * BATCH_SIZE, us: 60_000 },
  evaluation: { rows: 100, us: 45_000 },
};

/** Drawn uniformly. Trials are rare and small, because only the slow generalists can run them. */
const JOB_MIX: readonly Job[] = [
  ...[...SIZES, ...SIZES].flatMap((size): Job[] => [
    { kind: "training", size },
    { kind: "evaluation", size },
  ]),
  { kind: "trial", size: 1 },
];

export function jobOf(draw: number): Job {
  return JOB_MIX[draw % JOB_MIX.length] as Job;
}

export function rowsOf({ kind, size }: Job): number {
  return size * NEEDS[kind].reduce((sum, need) => sum + WORK[need].rows, 0);
}

export const LONGEST_JOB: Job = JOB_MIX.reduce((a, b) => (nominalUs(b) > nominalUs(a) ? b : a));

export function nominalUs({ kind, size }: Job): number {
  return size * NEEDS[kind].reduce((sum, need) => sum + WORK[need].us, 0);
}

const WAVE_US = 30_000_000;

/** The multiple of the mean arrival rate at this time. A run begins in the trough. */
export function waveAt(nowUs: number, swingPercent: number): number {
  return 1 - (swingPercent / 100) * cos((2 * Math.PI * (nowUs % WAVE_US)) / WAVE_US);
}

/** The validation rows of each size of job. A small table repeats its rows. */
export function evaluationSets(heldOut: Dataset): readonly Dataset[] {
  return SIZES.map((size) =>
    takeRows(
      heldOut,
      Array.from({ length: size * WORK.evaluation.rows }, (_, row) => row % heldOut.rows),
    ),
  );
}

/** The loss that the job measured; null if training diverged. It works on a copy, so the agent's model stays comparable with its control. */
export function runJob(ctx: Context, agent: AgentState, job: Job, sets: readonly Dataset[]): number | null {
  const { spec, learnt } = agent;
  const evaluationSet = currentRows(ctx, sets[job.size - 1] as Dataset);
  if (job.kind === "evaluation") return evaluate(learnt.model, evaluationSet).loss;
  const shard = getDataset(ctx, spec.config.dataset);
  const random = createPrng("job", ctx.draw(`jobs:${spec.id}`));
  const rows = Uint32Array.from({ length: job.size * WORK.training.rows }, () =>
    nextIndex(random, shard.rows),
  );
  const options = { ...(optionsOf(agent) ?? spec.initial), batchSize: BATCH_SIZE };
  const trained = trainOnRows(learnt.model, shard, rows, options);
  if (trained.diverged) return null;
  return job.kind === "training" ? trained.lossMean : evaluate(trained.model, evaluationSet).loss;
}
