/** The shape of a model file. Unknown fields are ignored, so that a version can gain fields that prediction does not need. */

import * as v from "valibot";
import { MODEL_FORMAT, MODEL_VERSION, type ModelFile } from "./model-file.ts";

const number = v.pipe(v.number(), v.finite());
const index = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const numbers = v.array(number);

const RULE = { name: v.string(), source: v.string(), decimal: v.picklist(["point", "comma"]) };

const SCHEMA = v.object({
  columns: v.pipe(
    v.array(
      v.variant("kind", [
        v.object({ ...RULE, kind: v.literal("number"), unit: v.exactOptional(v.string()) }),
        v.object({
          ...RULE,
          kind: v.literal("date"),
          part: v.picklist([
            "year",
            "month",
            "day",
            "weekday",
            "hour",
            "minute",
            "second of day",
            "day number",
          ]),
          order: v.picklist(["dmy", "mdy", "unknown"]),
        }),
        v.object({
          ...RULE,
          kind: v.literal("category"),
          categories: v.array(v.union([v.string(), number])),
          hasOther: v.boolean(),
        }),
      ]),
    ),
    v.minLength(1),
  ),
  target: v.string(),
  fileColumns: v.array(v.string()),
  hasHeader: v.boolean(),
  delimiter: v.picklist([",", ";", "\t", "|"]),
});

const TREE = v.object({
  column: v.array(v.pipe(v.number(), v.safeInteger())),
  left: v.array(index),
  threshold: numbers,
  missingLeft: v.array(v.picklist([0, 1])),
  categories: v.array(v.nullable(v.array(index))),
  value: numbers,
  gain: numbers,
  rows: numbers,
});

const BOOSTED = v.object({
  kind: v.literal("boosted-trees"),
  objective: v.picklist(["regression", "binary", "multiclass"]),
  columns: index,
  base: numbers,
  trees: v.array(TREE),
});

const LINEAR = v.object({
  kind: v.literal("linear"),
  link: v.picklist(["identity", "logistic", "softmax"]),
  intercepts: numbers,
  terms: v.array(
    v.variant("kind", [
      v.object({ kind: v.literal("number"), mean: number, low: number, high: number, weights: numbers }),
      v.object({ kind: v.literal("category"), weights: v.array(numbers), missing: numbers }),
    ]),
  ),
  rows: index,
});

export const MODEL_FILE: v.GenericSchema<unknown, ModelFile> = v.object({
  format: v.literal(MODEL_FORMAT),
  version: v.literal(MODEL_VERSION),
  training: v.object({
    rows: index,
    metric: v.picklist(["accuracy", "r2"]),
    validation: number,
    test: number,
    warning: v.optional(v.string()),
  }),
  output: v.variant("task", [
    v.object({ task: v.literal("classification"), classes: v.pipe(v.array(v.string()), v.minLength(2)) }),
    v.object({ task: v.literal("regression"), isNonNegative: v.boolean() }),
  ]),
  schema: SCHEMA,
  ranges: v.optional(
    v.array(v.object({ column: v.string(), low: number, high: number, isPercent: v.boolean() })),
  ),
  reader: v.optional(v.picklist([1, 2, 3])),
  model: v.variant("kind", [BOOSTED, LINEAR]),
});
