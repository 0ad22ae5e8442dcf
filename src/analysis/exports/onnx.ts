/**
 * An ONNX file has the preprocessing inside its graph: raw columns go in, and labels or values come out.
 *
 * | tensor | type and shape | meaning |
 * |---|---|---|
 * | input `pixels`, for the digits | float `[batch, 64]` | 8 × 8 values from 0 to 16, row by row, as in scikit-learn's `load_digits` |
 * | an input for each used column, by its name | double `[batch]`; string for categories with text or codes | missing is NaN, an infinity, an empty string or a marker such as `?` |
 * | an input for each part of a date, such as `day: weekday` | double `[batch]` | see below |
 * | output `label` | string `[batch]`; int64 for the digits | the predicted class |
 * | output `probabilities` | float `[batch, classes]` | in the order of the metadata entry `classes`; a ridge classifier has none |
 * | output `value` | double `[batch]` | a regression, in the target's units |
 *
 * An output gets a trailing `_` if a column has its name. The parts of a date are `year`, `month` and `day` from 1,
 * `weekday` from 0 on Monday, `hour`, `minute`, `second of day` (with its fraction),
 * `day number` (days since 1970-01-01, with the time as a fraction) and
 * `time` (that fraction alone). Time zones are ignored.
 *
 * The metadata entry `columns` has each input's decimal separator, categories, `date` and `unit`. A number goes in as
 * a multiple of that unit: 110.3 for `110.3 m2`, and 95,500,000 for `€95.5M`, whose unit is empty.
 *
 * Text categories match whatever their padding and letter case, unless they have over 500 characters. Unknown text is
 * an unseen category, without a warning. A model with text categories uses opset 20 (ONNX Runtime 1.18 or later), and
 * any other opset 13.
 *
 * In onnxruntime-web the predictions equal the simulator's within 1e-5 × max(1, |value|), and within 1e-7 for boosted
 * trees. A k-NN model may choose differently among equally distant rows.
 *
 * @format ONNX
 */

import {
  type CategoryColumn,
  type CategoryPattern,
  type ColumnRule,
  DIGITS_SHAPE,
  type FrameTask,
  type InputColumn,
  MAGNITUDE_MAX,
  type NumberColumn,
  PIXEL_MAX,
  type Preprocessing,
  type TrainedModel,
} from "#ml/learning/index.ts";
import { OnnxGraph, scalar, secondAxis, TYPE } from "./onnx-graph.ts";
import { addLayer } from "./onnx-layers.ts";
import type { Bytes } from "./protobuf.ts";

export function writeOnnx(model: TrainedModel, metadata: Readonly<Record<string, string>>): Bytes {
  const { layers, target } = model;
  const graph = new OnnxGraph();
  const isSingle = layers.every((layer) => layer.kind === "dense" && layer.weights instanceof Float32Array);
  // Undoing the target's scaling multiplies rounding errors by its deviation, which single precision cannot afford.
  const type = isSingle && target?.kind !== "regression" ? TYPE.float : TYPE.double;
  const { features, rules } = addInputs(graph, model);
  let values = features;
  if (type === TYPE.double) values = graph.node("Cast", [values], { to: type });
  for (const layer of layers) values = addLayer(graph, values, layer, type);
  const classes = addOutputs(graph, values, model);
  return graph.toModel(`Predicts ${target?.name ?? "a handwritten digit"}. From ${model.source}.`, {
    ...metadata,
    ...(classes && { classes: JSON.stringify(classes) }),
    ...(rules && { columns: JSON.stringify(rules) }),
  });
}

/** Returns the classes in the order of `probabilities`. */
function addOutputs(
  graph: OnnxGraph,
  outputs: string,
  { target, classScores }: TrainedModel,
): readonly string[] | undefined {
  if (target?.kind === "regression") {
    const scaled = graph.node("Mul", [outputs, scalar(graph, target.deviation)]);
    const value = graph.node("Add", [scaled, scalar(graph, target.mean)]);
    graph.output("value", graph.node("Squeeze", [value, secondAxis(graph)]), TYPE.double);
    return undefined;
  }
  const classes = target?.classes ?? Array.from({ length: DIGITS_SHAPE.outputs }, (_, digit) => `${digit}`);
  const best = graph.node("ArgMax", [outputs], { axis: 1, keepdims: 0 });
  if (target === undefined) graph.output("label", best, TYPE.int64);
  else graph.output("label", graph.node("Gather", [graph.texts(classes), best]), TYPE.string);
  if (classScores === "scores") return classes;
  const probabilities = classScores === "logits" ? graph.node("Softmax", [outputs], { axis: 1 }) : outputs;
  graph.output("probabilities", graph.node("Cast", [probabilities], { to: TYPE.float }), TYPE.float, [
    classes.length,
  ]);
  return classes;
}

// The inputs of an ONNX model, and the nodes that make of them what its first layer takes.

/** Stands for a missing numeric category, since NaN equals nothing. No cell of a table is this large. */
const MISSING_KEY = Number.MAX_VALUE;
const SINGLE_MAX = 3.4028234663852886e38;

interface Inputs {
  /** In single precision. */
  readonly features: string;
  /** What a caller needs to turn the text of a file into the inputs, by input name. The MLflow loader reads it. */
  readonly rules?: Readonly<Record<string, object>>;
}

function addInputs(graph: OnnxGraph, { preprocessing, frameTask }: TrainedModel): Inputs {
  if (preprocessing === undefined) return { features: pixelFeatures(graph) };
  return frameTask === undefined
    ? tableInputs(graph, preprocessing)
    : frameInputs(graph, frameTask, preprocessing);
}

function pixelFeatures(graph: OnnxGraph): string {
  const pixels = graph.input("pixels", TYPE.float, [DIGITS_SHAPE.inputs]);
  return graph.node("Div", [pixels, scalar(graph, PIXEL_MAX, TYPE.float)]);
}

/** Computed in double precision and then rounded, as the training rows were. */
function tableInputs(graph: OnnxGraph, { columns, clip, scale }: Preprocessing): Inputs {
  const isText = (column: InputColumn): boolean =>
    column.kind === "category" && column.patterns !== undefined;
  const inputs = columns.map((column) =>
    graph.input(column.name, isText(column) ? TYPE.string : TYPE.double),
  );
  const parts = columns.flatMap((column, index) => {
    const values = graph.node("Unsqueeze", [inputs[index] as string, secondAxis(graph)]);
    return column.kind === "number"
      ? standardise(graph, values, column, clip)
      : oneHot(graph, values, column);
  });
  const scaled = graph.node("Mul", [graph.node("Concat", parts, { axis: 1 }), scalar(graph, scale)]);
  const rules = columns.map((column, index) => {
    const { decimal, textIsMissing, hasOnlyThousandsPoints, unit, date } = column;
    const known = column.kind === "category" && { categories: column.categories, hasOther: column.hasOther };
    return [inputs[index], { decimal, textIsMissing, hasOnlyThousandsPoints, unit, date, ...known }];
  });
  return { features: graph.node("Cast", [scaled], { to: TYPE.float }), rules: Object.fromEntries(rules) };
}

function standardise(graph: OnnxGraph, values: string, column: NumberColumn, clip: number): string[] {
  const isMissing = graph.node("Not", [isPresent(graph, values)]);
  const mean = scalar(graph, column.mean);
  const centred = graph.node("Sub", [
    graph.node("Where", [isMissing, mean, compressTail(graph, values, column)]),
    mean,
  ]);
  const score = graph.node("Div", [centred, scalar(graph, column.deviation)]);
  const clipped = graph.node("Clip", [score, scalar(graph, -clip), scalar(graph, clip)]);
  return column.hasIndicator ? [clipped, graph.node("Cast", [isMissing], { to: TYPE.double })] : [clipped];
}

function compressTail(graph: OnnxGraph, values: string, { logScale }: NumberColumn): string {
  if (logScale === undefined) return values;
  const ratio = graph.node("Div", [graph.node("Abs", [values]), scalar(graph, logScale)]);
  const magnitude = graph.node("Log", [graph.node("Add", [ratio, scalar(graph, 1)])]);
  return graph.node("Mul", [graph.node("Sign", [values]), magnitude]);
}

function oneHot(graph: OnnxGraph, values: string, column: CategoryColumn): string[] {
  const hits = graph.node("Cast", [matchCategories(graph, values, column)], { to: TYPE.double });
  if (!column.hasOther) return [hits];
  return [hits, graph.node("Sub", [scalar(graph, 1), graph.node("ReduceSum", [hits, secondAxis(graph)])])];
}

function matchCategories(graph: OnnxGraph, values: string, { categories, patterns }: CategoryColumn): string {
  if (patterns !== undefined) {
    const hits = patterns.map((pattern) => matchText(graph, values, pattern));
    return graph.node("Concat", hits, { axis: 1 });
  }
  const key = graph.node("Where", [isPresent(graph, values), values, scalar(graph, MISSING_KEY)]);
  const keys = categories.map((category) => (category === null ? MISSING_KEY : Number(category)));
  return graph.node("Equal", [key, graph.numbers(TYPE.double, keys)]);
}

function matchText(graph: OnnxGraph, values: string, { pattern, longTexts }: CategoryPattern): string {
  return longTexts.reduce(
    (hit, text) => graph.node("Or", [hit, graph.node("Equal", [values, graph.texts([text])])]),
    graph.node("RegexFullMatch", [values], { pattern }),
  );
}

/** False for NaN and the infinities, which training read as missing. */
function isPresent(graph: OnnxGraph, values: string): string {
  return graph.node("LessOrEqual", [graph.node("Abs", [values]), scalar(graph, MAGNITUDE_MAX)]);
}

/** The columns of a frame that list one column's categories share an input. Each part of a date has its own. */
function frameInputs(graph: OnnxGraph, task: FrameTask, { columns }: Preprocessing): Inputs {
  const nameOf = ({ kind, name, source }: ColumnRule): string => (kind === "date" ? name : source);
  const patterns = task.schema.columns.map((_, index) => task.patternsOf(index));
  const inputs = new Map<string, string>();
  const rules = new Map<string, object>();
  const keys = task.schema.columns.map((rule, index) => {
    const key = JSON.stringify([rule.source, nameOf(rule)]);
    if (inputs.has(key)) return key;
    const input = graph.input(nameOf(rule), patterns[index] === undefined ? TYPE.double : TYPE.string);
    inputs.set(key, input);
    const hasOnlyThousandsPoints = columns.some((one) => one.name === input && one.hasOnlyThousandsPoints);
    rules.set(input, {
      decimal: rule.decimal,
      textIsMissing: true,
      hasOnlyThousandsPoints,
      ...meaningOf(rule, task),
    });
    return key;
  });
  const parts = task.schema.columns.map((rule, index) => {
    const values = graph.node("Unsqueeze", [inputs.get(keys[index] as string) as string, secondAxis(graph)]);
    if (rule.kind === "category") return categoryIndex(graph, values, rule, patterns[index]);
    const clipped = graph.node("Clip", [values, scalar(graph, -SINGLE_MAX), scalar(graph, SINGLE_MAX)]);
    return graph.node("Where", [isPresent(graph, values), clipped, scalar(graph, Number.NaN)]);
  });
  const features = graph.node("Cast", [graph.node("Concat", parts, { axis: 1 })], { to: TYPE.float });
  return { features, rules: Object.fromEntries(rules) };
}

function meaningOf(rule: ColumnRule, { schema }: FrameTask): object {
  if (rule.kind === "number") return { unit: rule.unit ?? "" };
  if (rule.kind === "date") return { date: { source: rule.source, part: rule.part, order: rule.order } };
  const listed = schema.columns.flatMap((one) =>
    one.kind === "category" && one.source === rule.source ? one.categories : [],
  );
  return { categories: [...listed, null], hasOther: rule.hasOther };
}

/** One comparison after another, so that memory does not grow with the number of categories. */
function categoryIndex(
  graph: OnnxGraph,
  values: string,
  { categories, hasOther }: Extract<ColumnRule, { kind: "category" }>,
  patterns: readonly CategoryPattern[] | undefined,
): string {
  const isCategory = (index: number): string => {
    const [pattern, category] = [patterns?.[index], categories[index]];
    if (pattern !== undefined) return matchText(graph, values, pattern);
    return category === undefined
      ? graph.node("Not", [isPresent(graph, values)])
      : graph.node("Equal", [values, scalar(graph, Number(category))]);
  };
  return [...categories.keys(), Number.NaN].reduce(
    (others, value, index) => graph.node("Where", [isCategory(index), scalar(graph, value), others]),
    scalar(graph, hasOther ? categories.length : Number.NaN),
  );
}
