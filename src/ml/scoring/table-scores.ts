/** Baselines and reports for the models that take a table's encoded inputs: the agents' network and AutoML's pipelines. */

import { mistake } from "#beam/base/index.ts";
import {
  applyLayers,
  type Dataset,
  type Frame,
  type FrameColumn,
  flopsOfLayers,
  type InputColumn,
  metricOf,
  type Predictor,
  type Preprocessing,
  softmax,
} from "../learning/index.ts";
import { fitLinear } from "./fit-linear.ts";
import type { Baselines, ModelReport } from "./model-report.ts";
import type { Predict } from "./predictions.ts";
import { measureBaselines, reportOf, type Split } from "./report.ts";

interface EncodedTable {
  readonly train: Dataset;
  readonly heldOut: Dataset;
  readonly preprocessing: Preprocessing;
}

export interface TableBaselines extends Baselines, Pick<ModelReport, "metric"> {}

export type ReportSubject = Predictor & Pick<ModelReport, "model" | "split" | "notes">;

export const TABLE_SCORER = { baselinesOf, reportOn };

/** The inputs that one of the table's columns became. */
interface Placed {
  readonly column: InputColumn;
  readonly first: number;
  readonly width: number;
}

function placesOf({ columns }: Preprocessing): readonly Placed[] {
  let next = 0;
  return columns.map((column) => {
    const width =
      column.kind === "number"
        ? 1 + Number(column.hasIndicator)
        : column.categories.length + Number(column.hasOther);
    next += width;
    return { column, first: next - width, width };
  });
}

/** One value stands for a column's inputs: its number, or the index of its one-hot input. `encode` is the inverse. */
function decode({ column, first, width }: Placed, features: Float32Array, from: number): number {
  const at = from + first;
  if (column.kind === "number")
    return width > 1 && features[at + 1] !== 0 ? Number.NaN : (features[at] as number);
  for (let i = 0; i < width; i++) if (features[at + i] !== 0) return i;
  return Number.NaN;
}

function encode(
  { column, first, width }: Placed,
  value: number,
  scale: number,
  features: Float32Array,
): void {
  if (!Number.isNaN(value)) {
    if (column.kind === "number") features[first] = value;
    else features[first + value] = scale;
  } else if (column.kind === "number" && width > 1) features[first + 1] = scale;
}

/** The training rows, and then the held-out ones. */
function splitOf({ train, heldOut, preprocessing }: EncodedTable): Split {
  const target = train.target ?? mistake("a table has a target");
  const rows = train.rows + heldOut.rows;
  const join = <A extends Float32Array | Float64Array>(
    into: A,
    read: (from: Dataset, row: number) => number,
  ): A => {
    for (let row = 0; row < rows; row++)
      into[row] = row < train.rows ? read(train, row) : read(heldOut, row - train.rows);
    return into;
  };
  const columns = placesOf(preprocessing).map((placed): FrameColumn => {
    const { name, kind, date } = placed.column;
    return {
      name,
      source: date?.source ?? name,
      kind,
      values: join(new Float32Array(rows), (from, row) =>
        decode(placed, from.features, row * from.featureCount),
      ),
      ...(kind === "category" && { categories: Array.from({ length: placed.width }, (_, i) => `${i}`) }),
    };
  });
  const y = join(new Float64Array(rows), ({ labels, targets }, row) =>
    target.kind === "regression"
      ? target.mean + target.deviation * (targets?.[row] as number)
      : (labels[row] as number),
  );
  const all = Uint32Array.from(y.keys());
  const frame: Frame = { rows, columns, target, y };
  return { frame, train: all.subarray(0, train.rows), heldOut: all.subarray(train.rows) };
}

/** Both are keyed by the training inputs, which every world of a run shares. */
const linearModels = new WeakMap<Float32Array, ReturnType<typeof fitLinear>>();
const baselines = new WeakMap<Float32Array, WeakMap<Dataset, TableBaselines>>();

function splitWithLinear(table: EncodedTable): Split {
  const split = splitOf(table);
  const linear = linearModels.get(table.train.features) ?? fitLinear(split.frame, split.train);
  linearModels.set(table.train.features, linear);
  return { ...split, linear };
}

function baselinesOf(table: EncodedTable): TableBaselines {
  const known = baselines.get(table.train.features) ?? new WeakMap<Dataset, TableBaselines>();
  baselines.set(table.train.features, known);
  const kept = known.get(table.heldOut);
  if (kept !== undefined) return kept;
  const { dummy, linear } = measureBaselines(splitWithLinear(table));
  const made = { metric: metricOf(table.train), dummy: dummy.score, linear: linear.score };
  known.set(table.heldOut, made);
  return made;
}

function reportOn(table: EncodedTable, subject: ReportSubject): ModelReport {
  const { layers, classScores, model, split, notes } = subject;
  const { target, featureCount } = table.train;
  const places = placesOf(table.preprocessing);
  const features = new Float32Array(featureCount);
  const predict: Predict = (row, out) => {
    features.fill(0);
    for (const [c, placed] of places.entries())
      encode(placed, row[c] as number, table.preprocessing.scale, features);
    const outputs = applyLayers(layers, features);
    if (target?.kind === "regression") out[0] = target.mean + target.deviation * (outputs[0] as number);
    else out.set(classScores === "logits" ? softmax(outputs) : outputs);
  };
  return reportOf({
    ...splitWithLinear(table),
    ...{ model, split, notes, predict },
    operationsPerRow: flopsOfLayers(layers) + 20 * featureCount,
    hasProbabilities: classScores !== "scores",
  });
}
