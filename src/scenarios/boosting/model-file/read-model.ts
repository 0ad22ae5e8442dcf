/** Reads a model file. Prediction checks nothing, so every index that it follows is checked here. */

import * as v from "valibot";
import { decodeFile, err, ok, parseJson, pluralize, type Result } from "#beam/base/index.ts";
import { type BoostedModel, LEAF, type Tree } from "#ml/boosting/index.ts";
import type { ColumnRule } from "#ml/learning/index.ts";
import type { LinearModel } from "#ml/scoring/index.ts";
import { MODEL_FORMAT, MODEL_VERSION, type ModelFile } from "./model-file.ts";
import { widthOf } from "./predictor.ts";

const NOT_A_MODEL = "this is not a model file from a training";
const MESSAGE_LENGTH_MAX = 120;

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

/** The shape of a model file. Unknown fields are ignored, so that a version can gain fields that prediction does not need. */
const MODEL_FILE: v.GenericSchema<unknown, ModelFile> = v.object({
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

export function readModelFile(bytes: Uint8Array): Result<ModelFile> {
  const decoded = decodeFile(bytes);
  if (!decoded.ok) return err(`${NOT_A_MODEL}: ${decoded.error}`);
  const text = decoded.value.trim();
  if (text === "") return err("the file is empty");
  if (!text.startsWith("{")) return err(`${NOT_A_MODEL}: it is no JSON object`);
  const json = parseJson(text);
  if (!json.ok) return err(`the model file is cut off or is not valid JSON (${json.error})`);
  const { format, version } = json.value as { readonly format?: unknown; readonly version?: unknown };
  if (format !== MODEL_FORMAT) return err(`${NOT_A_MODEL}: its "format" is not "${MODEL_FORMAT}"`);
  if (typeof version === "number" && version > MODEL_VERSION)
    return err(
      `the model file has version ${version}, and this release reads only version ${MODEL_VERSION}; update mabeam, or train again`,
    );
  const file = v.safeParse(MODEL_FILE, json.value, { abortEarly: true });
  if (!file.success) return damaged(issueText(file.issues[0]));
  const problem = problemIn(file.output);
  return problem === undefined ? ok(file.output) : damaged(problem);
}

function damaged(problem: string): Result<never> {
  return err(`the model file is damaged: ${problem}`);
}

function issueText(issue: v.BaseIssue<unknown>): string {
  const path = v.getDotPath(issue);
  if (issue.input === undefined) return `${path} is missing`;
  return `${path}: ${issue.message.slice(0, MESSAGE_LENGTH_MAX).replace(/\p{Cc}/gu, " ")}`;
}

function problemIn({ schema, output, model }: ModelFile): string | undefined {
  const isTrees = model.kind === "boosted-trees";
  const [kind, scores, columns] = isTrees
    ? [["regression", "binary", "multiclass"].indexOf(model.objective), model.base, model.columns]
    : [["identity", "logistic", "softmax"].indexOf(model.link), model.intercepts, model.terms.length];
  const width = widthOf(output);
  // The kinds are in the order of their outputs: one, two, and more.
  if (kind !== Math.min(width, 3) - 1 || scores.length !== (width > 2 ? width : 1))
    return `model does not have the ${width === 1 ? "one value" : `${width} classes`} of output`;
  if (columns !== schema.columns.length)
    return `model has ${pluralize(columns, "column")}, but schema has ${schema.columns.length}`;
  const kinds = new Map(schema.columns.map((rule) => [rule.source, rule.kind]));
  const mixed = schema.columns.findIndex((rule) => kinds.get(rule.source) !== rule.kind);
  if (mixed >= 0) return `schema.columns.${mixed} is of another kind than a later column of its source`;
  return isTrees ? problemInTrees(model, schema.columns) : problemInTerms(model, schema.columns);
}

function problemInTrees({ trees, base }: BoostedModel, rules: readonly ColumnRule[]): string | undefined {
  if (trees.length % base.length !== 0) return "the last round of model.trees lacks a tree";
  for (const [index, tree] of trees.entries()) {
    const nodes = tree.column.length;
    if (nodes === 0 || Object.values(tree).some(({ length }) => length !== nodes))
      return `the lists of model.trees.${index} are empty or differ in length`;
    for (let node = 0; node < nodes; node++) {
      const problem = problemInNode(tree, node, rules);
      if (problem !== undefined) return `node ${node} of model.trees.${index} ${problem}`;
    }
  }
  return undefined;
}

function problemInNode(tree: Tree, node: number, rules: readonly ColumnRule[]): string | undefined {
  const [column, left, categories] = [
    tree.column[node] as number,
    tree.left[node] as number,
    tree.categories[node],
  ];
  if (column === LEAF) return categories ? "is a leaf with categories" : undefined;
  const rule = rules[column];
  if (rule === undefined) return `tests column ${column}, which schema does not have`;
  // Children follow their parent, so no path has a cycle.
  if (left <= node || left + 1 >= tree.column.length)
    return "has children that are not among the nodes after it";
  if (!categories) return undefined;
  const last = rule.kind === "category" ? rule.categories.length : -1;
  const isListed = categories.every((one, at) => one <= last && one > (categories[at - 1] ?? -1));
  return isListed ? undefined : `has categories that do not ascend, or that column ${column} does not have`;
}

function problemInTerms(
  { terms, intercepts }: LinearModel,
  rules: readonly ColumnRule[],
): string | undefined {
  const isWhole = ({ length }: readonly number[]): boolean => length === 0 || length === intercepts.length;
  const wrong = terms.findIndex((term, column) =>
    term.kind === "number"
      ? rules[column]?.kind === "category" || !isWhole(term.weights)
      : !isWhole(term.missing) || !term.weights.every(isWhole),
  );
  return wrong < 0
    ? undefined
    : `model.terms.${wrong} does not fit its column, or lacks a weight for each intercept`;
}
