/** What a run has trained: the chosen model, its report and its file. Reading never changes a run. */

import { err, ok, type Result } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { type BoostedModel, fitBoosting } from "#ml/boosting/index.ts";
import type { Frame, FrameTask, Metric } from "#ml/learning/index.ts";
import {
  type Baselines,
  fitLinear,
  LINEAR_BASELINE,
  type LinearModel,
  type ModelReport,
  metricText,
  type Predict,
  reportOf,
  scoreOf,
  withOtherSplits,
} from "#ml/scoring/index.ts";
import { dataOf, NO_ROWS, sampleOf } from "../model/training-data.ts";
import { type BoostingReading, readBoosting } from "../readings.ts";
import { crossValidate, prefersTrees, rareClassesOf } from "./choose-model.ts";
import { MODEL_FORMAT, MODEL_VERSION, type ModelFile, type Output, type StoredModel } from "./model-file.ts";
import { type Predictor, predictBatch } from "./predictor.ts";

/**
 * `mabeam train --json` prints this object, whose field names are a public format. A run of `boosting` has the same
 * fields in `summary.boosting` once the test is over.
 *
 * @format Training result
 */
export interface TrainingResult {
  /** `classification` or `regression`. */
  readonly task: ModelReport["task"];
  /** `accuracy`, or `r2`, which may be negative. */
  readonly metric: Metric;
  /** The score of the model as it was fitted on the training rows. */
  readonly validation: number;
  /**
   * The same on rows that no vote, early stop or choice of model has seen. Only column types and lists of categories
   * come from the whole file.
   */
  readonly test: number;
  /** `{ dummy, linear }`, on the test rows. */
  readonly baselines: Baselines<number>;
  /** The columns that are used. */
  readonly columns: readonly string[];
  /** Warnings, and what was left out. `train` adds how the file was read: its sheet, header and formats. */
  readonly notes: readonly string[];
  /** `boosted-trees` or `linear`. */
  readonly model: StoredModel["kind"];
  /** The [model report](docs/reference/formats.md#model-report). */
  readonly report: ModelReport;
  /** How the test rows were chosen: `random`, `time:COLUMN` or `group:COLUMN`. */
  readonly split: string;
}

/** Rows × columns × trees. It keeps the further fits of a report to some seconds on any table. */
const FURTHER_CELLS_MAX = 400_000_000;
const FURTHER_ROWS_MIN = 10_000;

interface Tested {
  readonly predictor: Predictor;
  readonly result: TrainingResult;
}

/** A report takes many predictions, and pages ask for it with every frame. */
const testedByModel = new WeakMap<BoostedModel, Tested>();
const linearByRows = new WeakMap<Uint32Array, LinearModel>();

/** Null until the test rows have been scored. */
export function trainingResult(nodes: readonly Node[]): TrainingResult | null {
  return testedIn(nodes, readBoosting(nodes))?.result ?? null;
}

export function modelFileOf(nodes: readonly Node[]): Result<ModelFile> {
  const reading = readBoosting(nodes);
  if (reading === null) return err("no Raft server is running, so the model cannot be read");
  const tested = reading.phase === "done" ? testedIn(nodes, reading) : undefined;
  if (tested === undefined)
    return err(`the training is still in its ${reading.phase} phase; let the run go on until it is done`);
  const { task, refitted } = reading;
  const { metric, validation, test, report } = tested.result;
  const rows = refitted === null ? task.train : dataOf(nodes[0] as Node).rowsOf({ isRefit: true });
  const isLinear = tested.predictor.model.kind === "linear";
  const { model, output } = isLinear
    ? linearPredictor(task.frame, rows)
    : refitted === null
      ? tested.predictor
      : treePredictor(task.frame, rows, refitted.model);
  const isMisleading = report.otherSplits?.some(({ outcome }) => outcome !== "holds");
  const warning = isMisleading || report.verdict.tone === "bad" ? { warning: report.verdict.text } : {};
  const training = { rows: rows.length, metric, validation, test, ...warning };
  const [schema, ranges] = [task.schema, task.ranges()];
  return ok({
    format: MODEL_FORMAT,
    version: MODEL_VERSION,
    training,
    output,
    schema,
    ranges,
    reader: dataOf(nodes[0] as Node).reader,
    model,
  });
}

function testedIn(nodes: readonly Node[], reading: BoostingReading | null): Tested | undefined {
  if (reading?.tested == null) return undefined;
  const { model } = reading.tested;
  const { linearFallback, classWeights } = dataOf(nodes[0] as Node).parameters;
  // The linear model knows no class weights.
  const isWeighted = classWeights !== "none" && reading.task.frame.target.kind === "classification";
  const tested = testedByModel.get(model) ?? test(reading, model, linearFallback && !isWeighted);
  testedByModel.set(model, tested);
  return tested;
}

function test(
  { task, hyperparameters }: BoostingReading,
  boosted: BoostedModel,
  mayBeLinear: boolean,
): Tested {
  const { frame, train, columns } = task;
  const [trees, linear] = [treePredictor(frame, train, boosted), linearPredictor(frame, train)];
  const rounds = boosted.trees.length / boosted.base.length;
  const fitTrees = (rows: Uint32Array): Predictor =>
    treePredictor(frame, rows, fitBoosting(frame, rows, NO_ROWS, { ...hyperparameters, rounds }));
  const fitters = { trees: fitTrees, linear: (rows: Uint32Array) => linearPredictor(frame, rows) };
  const rowsMax = Math.max(
    FURTHER_ROWS_MIN,
    Math.floor(FURTHER_CELLS_MAX / (frame.columns.length * boosted.trees.length)),
  );
  const rare = mayBeLinear ? rareClassesOf(task) : [];
  const crossValidated = rare.length > 0 ? crossValidate(task, rare, fitters, rowsMax) : undefined;
  const isLinear = mayBeLinear && !prefersTrees(task, trees, linear, crossValidated);
  const predictor = isLinear ? linear : trees;
  const validation = validationScoreOf(task, predictor);
  const choiceNote = isLinear
    ? `${crossValidated ? `${crossValidated.note} The trees were not clearly better.` : validationNote(task, trees, validation)} ${KEEP_TREES}`
    : crossValidated?.note;
  const ofTestRows = reportOf({
    frame,
    train,
    heldOut: task.test,
    linear: linearOn(frame, train),
    predict: predictOf(predictor),
    operationsPerRow: isLinear ? frame.columns.length : boosted.trees.length * hyperparameters.depth,
    model: isLinear ? LINEAR_BASELINE : "boosted trees",
    split: "test",
    groupOf: task.groupOf,
    notes: choiceNote === undefined ? task.notes : [choiceNote, ...task.notes],
  });
  const report = withOtherSplits(ofTestRows, frame, task.otherSplits, (rows) =>
    predictOf(fitters[isLinear ? "linear" : "trees"](sampleOf(rows, rowsMax))),
  );
  const result: TrainingResult = {
    task: report.task,
    metric: report.metric,
    validation,
    test: report.score.value,
    baselines: { dummy: report.baselines.dummy.value, linear: report.baselines.linear.value },
    columns,
    notes: report.notes,
    model: predictor.model.kind,
    report,
    split: task.splitBy,
  };
  return { predictor, result };
}

const KEEP_TREES =
  'So the simpler model is kept. To keep the trees, use --set linearFallback=false, or "Keep the trees" in the data dialog.';

function validationNote(task: FrameTask, trees: Predictor, ofLinear: number): string {
  const metric = task.frame.target.kind === "regression" ? "r2" : "accuracy";
  const [own, other] = [ofLinear, validationScoreOf(task, trees)].map((score) => metricText(metric, score));
  return `The trees were not clearly better on the validation rows: ${metric === "r2" ? "R²" : metric} ${other} against the linear baseline's ${own}, and row by row any lead is within noise.`;
}

function validationScoreOf({ frame, validation }: FrameTask, predictor: Predictor): number {
  return scoreOf(frame, validation, predictOf(predictor));
}

function predictOf(predictor: Predictor): Predict {
  return (row, out) => predictBatch(predictor, row, 1, out);
}

export function treePredictor(frame: Frame, rows: Uint32Array, model: BoostedModel): Predictor {
  return { model: { kind: "boosted-trees", ...model }, output: outputOf(frame, rows) };
}

function linearPredictor(frame: Frame, rows: Uint32Array): Predictor {
  return { model: { kind: "linear", ...linearOn(frame, rows) }, output: outputOf(frame, rows) };
}

function linearOn(frame: Frame, rows: Uint32Array): LinearModel {
  const model = linearByRows.get(rows) ?? fitLinear(frame, rows);
  linearByRows.set(rows, model);
  return model;
}

function outputOf({ target, y }: Frame, rows: Uint32Array): Output {
  return target.kind === "classification"
    ? { task: target.kind, classes: target.classes }
    : { task: target.kind, isNonNegative: rows.every((row) => (y[row] as number) >= 0) };
}
