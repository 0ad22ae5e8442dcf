/**
 * With `linearFallback`, ridge or logistic regression is kept unless the trees' squared error (for classes, the Brier
 * score) is lower by a standard error on the validation rows. With class weights the trees are always kept. The choice
 * reads no test row.
 *
 * A class is rare if the largest has four times its rows, and fewer than 30 of them validate. Both models are then
 * cross-validated, in five folds that keep copies and groups together, or in four that follow the time. The trees can
 * then also win by an AUC on the rare classes that is higher by a standard error, unless their Brier score is higher
 * by two.
 *
 * Where rows repeat, new rows will repeat known ones too, which the validation rows cannot show. So for the share of
 * the training rows that have a copy, the choice counts the errors on those rows. The reported scores never do.
 *
 * @reference parameters Training: choice of model
 */

import { sum } from "#beam/numeric/index.ts";
import type { Frame, FrameTask } from "#ml/learning/index.ts";
import { sampleOf } from "../model/training-data.ts";
import { type Predictor, predictBatch, widthOf } from "./predictor.ts";

/** In standard errors. Tuning and early stopping have fitted the trees to the validation rows, so a tie goes to the linear model. */
const LEAD_MIN = 1;
const ROWS_MAX = 10_000;
/** A class is rare if the largest has so many times its rows, and so few of them validate that a handful would decide. */
const RARE = { ratioMin: 4, validationRowsBelow: 30 };
/** A smaller class has too few rows for any estimate. */
const RANKED_ROWS_MIN = 5;
/** In standard errors: how much larger the trees' squared error may be, if they rank the rare classes better. */
const LAG_MAX = 2;

/**
 * Compares squared errors, of the value or of the probabilities (the Brier score), row by row. They are far less noisy than accuracy.
 *
 * Copies of a row stay in one split, so the validation rows stand only for new rows that have no copy in the file. New rows have
 * one about as often as the file's own rows do, and for that share the errors on the copied training rows count.
 *
 * A cross-validation takes the place of the validation rows. The squared error hardly sees a rare class, so the trees then also
 * win by ranking its rows better, unless their error is clearly larger.
 */
export function prefersTrees(
  task: FrameTask,
  trees: Predictor,
  linear: Predictor,
  folds?: CrossValidation,
): boolean {
  const { frame, train, validation, copied = new Uint32Array() } = task;
  const leadOn = (rows: Uint32Array): Mean => {
    const step = Math.ceil(rows.length / ROWS_MAX);
    const sample = rows.filter((_, at) => at % step === 0);
    const ofTrees = errorsOf(frame, sample, trees);
    return meanOf(errorsOf(frame, sample, linear).map((error, at) => error - (ofTrees[at] as number)));
  };
  const share = copied.length / train.length;
  const { mean, standardError } = folds?.errorLead ?? leadOn(validation);
  const ranksBetter = folds !== undefined && folds.aucLead.mean > LEAD_MIN * folds.aucLead.standardError;
  const needed = (ranksBetter ? -LAG_MAX : LEAD_MIN) * standardError;
  return (1 - share) * (mean - needed) + share * leadOn(copied).mean > 0;
}

/** Their indices. Empty for a regression. */
export function rareClassesOf({ frame: { target, y }, train, validation }: FrameTask): readonly number[] {
  if (target.kind === "regression") return [];
  const countsIn = (rows: Uint32Array): readonly number[] => {
    const counts = target.classes.map(() => 0);
    for (const row of rows) (counts[y[row] as number] as number)++;
    return counts;
  };
  const [trained, validated] = [countsIn(train), countsIn(validation)];
  const largest = Math.max(...trained);
  return [...trained.keys()].filter((k) => {
    const [learnt = 0, held = 0] = [trained[k], validated[k]];
    return (
      RARE.ratioMin * learnt <= largest && held < RARE.validationRowsBelow && learnt + held >= RANKED_ROWS_MIN
    );
  });
}

/** The trees' leads over the linear model: in the squared error of all rows, and in the AUC of the rare classes. */
interface CrossValidation {
  readonly errorLead: Mean;
  readonly aucLead: Mean;
  readonly note: string;
}

type Fitters = Readonly<Record<"trees" | "linear", (rows: Uint32Array) => Predictor>>;

/**
 * Fits both models on the folds of the training and validation rows, so that every row of a rare class counts.
 * Undefined if no fold can be scored.
 */
export function crossValidate(
  task: FrameTask,
  rare: readonly number[],
  fitters: Fitters,
  rowsMax: number,
): CrossValidation | undefined {
  const { frame, train, validation } = task;
  const known = Uint32Array.from([...train, ...validation]).sort();
  const isRare = (row: number): boolean => rare.includes(frame.y[row] as number);
  const common = known.filter((row) => !isRare(row));
  // All the folds' fits together cost about as much as one on `rowsMax` rows.
  const rows = Uint32Array.from([
    ...known.filter(isRare),
    ...sampleOf(common, Math.ceil(rowsMax / 4)),
  ]).sort();
  const folds = task.folds?.(rows) ?? [];
  const scoredBy = (fitOn: Fitters["trees"]): Scored => {
    const parts = folds.map(({ train, heldOut }) => ({
      heldOut,
      outputs: outputsOf(frame, heldOut, fitOn(train)),
    }));
    return {
      errors: parts.flatMap(({ heldOut, outputs }) => [...squaredErrors(frame, heldOut, outputs)]),
      ranks: parts.flatMap(({ heldOut, outputs }) =>
        rare.flatMap((k) => ranksOf(frame, heldOut, outputs, k)),
      ),
    };
  };
  const [trees, linear] = [scoredBy(fitters.trees), scoredBy(fitters.linear)];
  if (trees.ranks.length === 0) return undefined;
  const errorLead = meanOf(Float64Array.from(linear.errors, (one, at) => one - (trees.errors[at] as number)));
  const aucLead = meanOf(Float64Array.from(trees.ranks, (one, at) => one - (linear.ranks[at] as number)));
  const [own, other] = [trees, linear].map(({ ranks }) => meanOf(Float64Array.from(ranks)).mean.toFixed(3));
  return {
    errorLead,
    aucLead,
    note: `With a rare class, the model is chosen by ${folds.length}-fold cross-validation. It compares the Brier score of all rows, and the ranking of rare classes: on the ${trees.ranks.length} rows of those, the trees have an AUC of ${own} and the linear baseline ${other}.`,
  };
}

type Scored = Readonly<Record<"errors" | "ranks", readonly number[]>>;

/** For each row of class `k`, the share of the other rows that get a lower probability of it. Their mean is the AUC. */
function ranksOf(
  { y }: Frame,
  rows: Uint32Array,
  outputs: readonly Float64Array[],
  k: number,
): readonly number[] {
  const scoresOf = (isOwn: boolean): readonly number[] =>
    outputs.flatMap((out, at) => ((y[rows[at] as number] === k) === isOwn ? (out[k] as number) : []));
  const others = scoresOf(false);
  if (others.length === 0) return [];
  return scoresOf(true).map(
    (own) => others.reduce((sum, other) => sum + (Math.sign(own - other) + 1) / 2, 0) / others.length,
  );
}

function outputsOf({ columns }: Frame, rows: Uint32Array, predictor: Predictor): readonly Float64Array[] {
  const values = new Float32Array(columns.length);
  return Array.from(rows, (row) => {
    const out = new Float64Array(widthOf(predictor.output));
    for (const [at, column] of columns.entries()) values[at] = column.values[row] as number;
    predictBatch(predictor, values, 1, out);
    return out;
  });
}

function errorsOf(frame: Frame, rows: Uint32Array, predictor: Predictor): Float64Array {
  return squaredErrors(frame, rows, outputsOf(frame, rows, predictor));
}

function squaredErrors({ y }: Frame, rows: Uint32Array, outputs: readonly Float64Array[]): Float64Array {
  return Float64Array.from(outputs, (out, at) => {
    const actual = y[rows[at] as number] as number;
    return out.reduce((sum, predicted, k) => {
      const error = predicted - (out.length === 1 ? actual : Number(k === actual));
      return sum + error * error;
    }, 0);
  });
}

interface Mean {
  readonly mean: number;
  readonly standardError: number;
}

function meanOf(values: Float64Array): Mean {
  const count = Math.max(1, values.length);
  const mean = sum(values) / count;
  const squares = values.reduce((sum, value) => sum + (value - mean) * (value - mean), 0);
  return { mean, standardError: Math.sqrt(squares) / count };
}
