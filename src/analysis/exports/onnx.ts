/** A trained model as ONNX, with its preprocessing inside the graph: raw columns in, labels or values out. */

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
