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

import { DIGITS_SHAPE, type TrainedModel } from "../../platform/mabeam/learning/index.ts";
import { OnnxGraph, scalar, secondAxis, TYPE } from "./onnx-graph.ts";
import { addInputs } from "./onnx-inputs.ts";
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
