/**
 * The rows of a run, and what is derived from them. All of it is part of the nodes' code, as datasets are: per-row data never
 * enters a process's state, a hash or a checkpoint. Every method is a pure function of its arguments.
 */

import { mistake } from "#beam/base/index.ts";
import type { Context, Module } from "#beam/kernel/index.ts";
import { type Hyperparameters, prepareTraining, ShardWorkspace, type Training } from "#ml/boosting/index.ts";
import type { FrameTask, ReaderVersion } from "#ml/learning/index.ts";
import { type BoostingParameters, limitedFor } from "./parameters.ts";
import { Recent } from "./recent.ts";
import { rowsBetween } from "./task.ts";

/** What decides a model. A refit learns from all rows, and has no validation rows. */
export type FitSpec = { readonly hyperparameters: Hyperparameters; readonly isRefit: boolean };

/** `learn` has the training and validation rows, `sample` the training rows of the loss curve, and `test` the test rows. */
type Purpose = "learn" | "sample" | "test";

export type ShardId = { readonly shard: number; readonly shards: number };

const MODULE = "boosting_data";
/** The training loss is only drawn, so it is not worth a pass over all rows. */
const LOSS_SAMPLE_ROWS = 2_000;
export const NO_ROWS = new Uint32Array(0);

interface Prepared {
  readonly training: Training;
  shards: number;
  readonly workspaces: Map<string, ShardWorkspace>;
}

/** Hyperparameters as cache keys. Making one for every request would cost more than a small shard's histograms. */
const texts = new WeakMap<Hyperparameters, string>();

export class TrainingData {
  readonly task: FrameTask;
  readonly parameters: BoostingParameters;
  /** The rules by which the table was taken from its file. */
  readonly reader: ReaderVersion;
  /** Two, because a late request of the fit may arrive during the refit. */
  readonly #prepared = new Recent<Prepared>(2);
  #allRows: Uint32Array | undefined;

  constructor(task: FrameTask, parameters: BoostingParameters, reader: ReaderVersion) {
    this.reader = reader;
    this.task = task;
    this.parameters = limitedFor(parameters, task.frame.target);
  }

  rowsOf({ isRefit }: Pick<FitSpec, "isRefit">): Uint32Array {
    if (!isRefit) return this.task.train;
    this.#allRows ??= rowsBetween(0, this.task.frame.rows);
    return this.#allRows;
  }

  trainingOf(spec: FitSpec): Training {
    return this.#preparedFor(spec).training;
  }

  workspaceOf(spec: FitSpec, purpose: Purpose, id: ShardId): ShardWorkspace {
    const prepared = this.#preparedFor(spec);
    const { training, workspaces } = prepared;
    if (prepared.shards !== id.shards) workspaces.clear();
    prepared.shards = id.shards;
    const key = `${purpose}/${id.shard}`;
    const known = workspaces.get(key);
    if (known !== undefined) return known;
    const [learned, scored] = this.#rowsFor(spec, purpose);
    const workspace = new ShardWorkspace(training, shardOf(learned, id), shardOf(scored, id));
    workspaces.set(key, workspace);
    return workspace;
  }

  #rowsFor(spec: FitSpec, purpose: Purpose): readonly [learned: Uint32Array, scored: Uint32Array] {
    const { train, validation, test } = this.task;
    if (purpose === "learn") return [this.rowsOf(spec), spec.isRefit ? NO_ROWS : validation];
    return [NO_ROWS, purpose === "test" ? test : sampleOf(train, LOSS_SAMPLE_ROWS)];
  }

  #preparedFor(spec: FitSpec): Prepared {
    const { hyperparameters } = spec;
    const text = texts.get(hyperparameters) ?? String(Object.entries(hyperparameters).sort());
    texts.set(hyperparameters, text);
    return this.#prepared.get(spec.isRefit ? `refit ${text}` : text, () => ({
      training: prepareTraining(this.task.frame, this.rowsOf(spec), spec.hyperparameters),
      shards: 0,
      workspaces: new Map(),
    }));
  }
}

/** Shards are consecutive ranges of nearly equal size. With more shards than rows, some are empty. */
export function shardOf(rows: Uint32Array, { shard, shards }: ShardId): Uint32Array {
  const startOf = (index: number): number => Math.ceil((index * rows.length) / shards);
  return rows.subarray(startOf(shard), startOf(shard + 1));
}

/** At most `count` rows, one from each of so many equal ranges. The offsets vary, so that a periodic file is not aliased. */
export function sampleOf(rows: Uint32Array, count: number): Uint32Array {
  if (rows.length <= count) return rows;
  return new Uint32Array(count).map((_, at) => {
    const range = shardOf(rows, { shard: at, shards: count });
    return range[(Math.imul(at, 0x9e3779b1) >>> 8) % range.length] as number;
  });
}

export function dataModule(data: TrainingData): Module {
  return { name: MODULE, callbacks: data };
}

/** Takes a process's context, or any platform node. */
export function dataOf(where: Pick<Context, "code">): TrainingData {
  const data = where.code.get(MODULE)?.callbacks as TrainingData | undefined;
  return data ?? mistake("only a run with the feature boosting has its training data");
}
