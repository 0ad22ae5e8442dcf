/** A trained model as ONNX, with its preprocessing inside the graph: raw columns in, labels or values out. */

import {
  type CategoryColumn,
  DIGITS_SHAPE,
  type InputColumn,
  MAGNITUDE_MAX,
  type NumberColumn,
  PIXEL_MAX,
  type Preprocessing,
  type TrainedModel,
} from "../../platform/mabeam/learning/index.ts";
import { OnnxGraph, TYPE } from "./onnx-graph.ts";
import { addLayer, scalar, secondAxis } from "./onnx-layers.ts";
import type { Bytes } from "./protobuf.ts";

/** Stands for a missing numeric category, since NaN equals nothing. No cell of a table is this large. */
const MISSING_KEY = Number.MAX_VALUE;

export function writeOnnx(model: TrainedModel, metadata: Readonly<Record<string, string>>): Bytes {
  const { layers, preprocessing, target } = model;
  const graph = new OnnxGraph();
  const isSingle = layers.every((layer) => layer.kind === "dense" && layer.weights instanceof Float32Array);
  // Undoing the target's scaling multiplies rounding errors by its deviation, which single precision cannot afford.
  const type = isSingle && target?.kind !== "regression" ? TYPE.float : TYPE.double;
  let values = preprocessing === undefined ? pixelFeatures(graph) : tableFeatures(graph, preprocessing);
  if (type === TYPE.double) values = graph.node("Cast", [values], { to: type });
  for (const layer of layers) values = addLayer(graph, values, layer, type);
  const classes = addOutputs(graph, values, model);
  return graph.toModel(`Predicts ${target?.name ?? "a handwritten digit"}. From ${model.source}.`, {
    ...metadata,
    ...(classes && { classes: JSON.stringify(classes) }),
    ...(preprocessing && { columns: columnRules(preprocessing) }),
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

function pixelFeatures(graph: OnnxGraph): string {
  const pixels = graph.input("pixels", TYPE.float, [DIGITS_SHAPE.inputs]);
  return graph.node("Div", [pixels, scalar(graph, PIXEL_MAX, TYPE.float)]);
}

/** Computed in double precision and then rounded, as the training rows were. */
function tableFeatures(graph: OnnxGraph, { columns, clip, scale }: Preprocessing): string {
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
  return graph.node("Cast", [scaled], { to: TYPE.float });
}

function standardise(graph: OnnxGraph, values: string, column: NumberColumn, clip: number): string[] {
  const isMissing = graph.node("Not", [isPresent(graph, values)]);
  const mean = scalar(graph, column.mean);
  const centred = graph.node("Sub", [graph.node("Where", [isMissing, mean, values]), mean]);
  const score = graph.node("Div", [centred, scalar(graph, column.deviation)]);
  const clipped = graph.node("Clip", [score, scalar(graph, -clip), scalar(graph, clip)]);
  return column.hasIndicator ? [clipped, graph.node("Cast", [isMissing], { to: TYPE.double })] : [clipped];
}

function oneHot(graph: OnnxGraph, values: string, column: CategoryColumn): string[] {
  const hits = graph.node("Cast", [matchCategories(graph, values, column)], { to: TYPE.double });
  if (!column.hasOther) return [hits];
  return [hits, graph.node("Sub", [scalar(graph, 1), graph.node("ReduceSum", [hits, secondAxis(graph)])])];
}

function matchCategories(graph: OnnxGraph, values: string, { categories, patterns }: CategoryColumn): string {
  if (patterns !== undefined) {
    const hits = patterns.map(({ pattern, longTexts }) =>
      longTexts.reduce(
        (hit, text) => graph.node("Or", [hit, graph.node("Equal", [values, graph.texts([text])])]),
        graph.node("RegexFullMatch", [values], { pattern }),
      ),
    );
    return graph.node("Concat", hits, { axis: 1 });
  }
  const key = graph.node("Where", [isPresent(graph, values), values, scalar(graph, MISSING_KEY)]);
  const keys = categories.map((category) => (category === null ? MISSING_KEY : Number(category)));
  return graph.node("Equal", [key, graph.numbers(TYPE.double, keys)]);
}

/** False for NaN and the infinities, which training read as missing. */
function isPresent(graph: OnnxGraph, values: string): string {
  return graph.node("LessOrEqual", [graph.node("Abs", [values]), scalar(graph, MAGNITUDE_MAX)]);
}

/** What a caller needs to turn the text of a file into the inputs, by input name. The MLflow loader reads it. */
function columnRules({ columns }: Preprocessing): string {
  const rules = columns.map((column) => {
    const { name, decimal, textIsMissing, hasOnlyThousandsPoints } = column;
    const known = column.kind === "category" && { categories: column.categories, hasOther: column.hasOther };
    return [name, { decimal, textIsMissing, hasOnlyThousandsPoints, ...known }];
  });
  return JSON.stringify(Object.fromEntries(rules));
}
