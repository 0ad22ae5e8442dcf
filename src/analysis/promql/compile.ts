/** Turns a PromQL expression into a function of the stored series and a time. What is not supported is refused by name. */

import type { SyntaxNode } from "@lezer/common";
import { parser } from "@prometheus-io/lezer-promql";
import { AGGREGATIONS, ELEMENT_FUNCTIONS, histogramQuantile, RANGE_FUNCTIONS } from "./functions.ts";
import { groupBy, NAME, RuleError, type Vector, without } from "./labels.ts";
import { numberOf } from "./literals.ts";
import {
  ARITHMETIC,
  applyToNumbers,
  applyToVectors,
  applyWithScalar,
  COMPARISONS,
  type Grouping,
  groupLabels,
  type Operation,
  SET_OPERATORS,
} from "./operators.ts";
import {
  childrenOf,
  type Selector,
  type Source,
  selectorOf,
  takeOffsets,
  textOf,
  unsupported,
} from "./selector.ts";
import { pointsBetween, type SeriesStore, valueAt } from "./series-store.ts";

type Evaluate<T> = (store: SeriesStore, atMs: number) => T;

type Compiled =
  | { readonly type: "scalar"; readonly at: Evaluate<number> }
  | { readonly type: "instant vector"; readonly at: Evaluate<Vector>; readonly selector?: Selector }
  | { readonly type: "range vector"; readonly selector: Selector };

export interface Query {
  readonly evaluate: Evaluate<Vector>;
  /** The names that it selects. */
  readonly metrics: readonly string[];
}

const LENGTH_MAX = 4_000;
const DEPTH_MAX = 100;

const scalar = (at: Evaluate<number>): Compiled => ({ type: "scalar", at });
const vector = (at: Evaluate<Vector>): Compiled => ({ type: "instant vector", at });

/** Throws a `RuleError`. */
export function compileQuery(text: string): Query {
  if (text.length > LENGTH_MAX) throw new RuleError(`the expression has more than ${LENGTH_MAX} characters`);
  const tree = parser.parse(text);
  let depth = 0;
  tree.iterate({
    enter({ type, from }) {
      if (type.isError) throw new RuleError(syntaxError(text, from));
      if (++depth > DEPTH_MAX) throw new RuleError(`the expression is nested more than ${DEPTH_MAX} deep`);
    },
    leave: () => void depth--,
  });
  const source = takeOffsets(text, tree);
  const [top] = childrenOf(parser.parse(source.text).topNode);
  if (top === undefined) throw new RuleError("the expression is empty");
  const compiled = compile(source, top);
  if (source.offsetsMs.size > 0) throw new RuleError("an offset must directly follow a metric or its range");
  const evaluate: Evaluate<Vector> =
    compiled.type === "scalar"
      ? (store, atMs) => [{ labels: {}, value: compiled.at(store, atMs) }]
      : typed(compiled, "instant vector", "a rule").at;
  return { evaluate, metrics: [...source.metrics] };
}

function syntaxError(text: string, at: number): string {
  const name = /(\w+)\s*$/.exec(text.slice(0, at))?.[1];
  const rest = text.slice(at).trim();
  if (name !== undefined && rest.startsWith("(")) return `there is no function ${name}`;
  return rest === ""
    ? "the expression is incomplete"
    : `syntax error at ${JSON.stringify(rest.slice(0, 24))}`;
}

function typed<T extends Compiled["type"]>(
  given: Compiled | undefined,
  type: T,
  user: string,
): Compiled & { type: T } {
  if (given?.type === type) return given as Compiled & { type: T };
  throw new RuleError(`${user} needs a value of type ${type}; got ${given?.type ?? "none"}`);
}

function compile(source: Source, node: SyntaxNode): Compiled {
  const children = childrenOf(node);
  const last = children.at(-1) as SyntaxNode;
  switch (node.name) {
    case "NumberDurationLiteral": {
      const value = numberOf(textOf(source, node));
      return scalar(() => value);
    }
    case "ParenExpr":
      return compile(source, last);
    case "UnaryExpr": {
      const factor = textOf(source, node).startsWith("-") ? -1 : 1;
      const times: Operation = { operator: "*", isBool: false, matching: { keeps: false, names: [] } };
      return operate(
        times,
        compile(source, last),
        scalar(() => factor),
      );
    }
    case "VectorSelector":
    case "MatrixSelector":
      return select(selectorOf(source, node));
    case "BinaryExpr":
      return operate(
        operationOf(source, node),
        compile(source, children[0] as SyntaxNode),
        compile(source, last),
      );
    case "AggregateExpr":
      return aggregate(source, node);
    case "FunctionCall":
      return call(textOf(source, children[0] as SyntaxNode), () =>
        childrenOf(last).map((one) => compile(source, one)),
      );
    default:
      throw unsupported(source, node);
  }
}

function select(selector: Selector): Compiled {
  if (selector.rangeMs !== undefined) return { type: "range vector", selector };
  const at: Evaluate<Vector> = (store, atMs) =>
    selector.select(store).flatMap((series) => {
      const value = valueAt(series, atMs - selector.offsetMs);
      return value === undefined ? [] : [{ labels: series.labels, value }];
    });
  return { type: "instant vector", at, selector };
}

function groupingOf(source: Source, clause: SyntaxNode | null): Grouping {
  const list = clause?.getChild("GroupingLabels");
  const names = (list ? childrenOf(list) : []).map((name) => {
    if (name.name !== "LabelName") throw unsupported(source, name);
    return textOf(source, name);
  });
  return { keeps: ["By", "On"].includes(clause?.firstChild?.name ?? ""), names };
}

function operationOf(source: Source, node: SyntaxNode): Operation {
  const [, sign, ...modifiers] = childrenOf(node).slice(0, -1) as [SyntaxNode, SyntaxNode, ...SyntaxNode[]];
  const operator = textOf(source, sign).toLowerCase();
  if (!ARITHMETIC.has(operator) && !COMPARISONS.has(operator) && !SET_OPERATORS.includes(operator))
    throw new RuleError(`the operator ${operator} is not supported`);
  const clause = node.getChild("MatchingModifierClause");
  const other =
    clause?.getChild("GroupLeft") ??
    clause?.getChild("GroupRight") ??
    modifiers.find(({ name }) => !["BoolModifier", "MatchingModifierClause"].includes(name));
  if (other) throw unsupported(source, other);
  const isBool = node.getChild("BoolModifier") !== null;
  if (isBool && !COMPARISONS.has(operator)) throw new RuleError("bool goes only with a comparison");
  return { operator, isBool, matching: groupingOf(source, clause) };
}

function operate(operation: Operation, left: Compiled, right: Compiled): Compiled {
  const { operator, isBool, matching } = operation;
  const of = (side: Compiled): Evaluate<Vector> =>
    typed(side, "instant vector", `the operator ${operator}`).at;
  const needsVectors = SET_OPERATORS.includes(operator) || matching.names.length > 0;
  if (left.type === "scalar" && right.type === "scalar" && !needsVectors) {
    if (COMPARISONS.has(operator) && !isBool) throw new RuleError("a comparison of two scalars needs bool");
    return scalar((store, atMs) => applyToNumbers(operation, left.at(store, atMs), right.at(store, atMs)));
  }
  const [number, other] = left.type === "scalar" ? [left, right] : [right, left];
  if (number.type === "scalar" && !needsVectors) {
    const elements = of(other);
    return vector((store, atMs) =>
      applyWithScalar(operation, elements(store, atMs), number.at(store, atMs), number === left),
    );
  }
  const [a, b] = [of(left), of(right)];
  return vector((store, atMs) => applyToVectors(operation, a(store, atMs), b(store, atMs)));
}

function aggregate(source: Source, node: SyntaxNode): Compiled {
  const name = textOf(source, node.getChild("AggregateOp") as SyntaxNode).toLowerCase();
  const reduce = AGGREGATIONS.get(name);
  if (reduce === undefined) throw new RuleError(`the aggregation ${name} is not supported`);
  const given = childrenOf(node.getChild("FunctionCallBody") as SyntaxNode).map((one) =>
    compile(source, one),
  );
  if (given.length > 1) throw new RuleError(`${name} takes one argument`);
  const { at } = typed(given[0], "instant vector", name);
  const clause = node.getChild("AggregateModifier");
  const grouping = clause === null ? { keeps: true, names: [] } : groupingOf(source, clause);
  return vector((store, atMs) =>
    groupBy(at(store, atMs), (labels) => groupLabels(grouping, labels)).map(([labels, group]) => ({
      labels,
      value: reduce(group.map(({ value }) => value)),
    })),
  );
}

const OTHER_FUNCTIONS = ["absent", "histogram_quantile", "scalar", "vector", "time"];

export const FUNCTION_NAMES: readonly string[] = [
  ...RANGE_FUNCTIONS.keys(),
  ...ELEMENT_FUNCTIONS.keys(),
  ...OTHER_FUNCTIONS,
];

function call(name: string, compileArguments: () => readonly Compiled[]): Compiled {
  if (!FUNCTION_NAMES.includes(name)) throw new RuleError(`the function ${name} is not supported`);
  const given = compileArguments();
  const count = name === "time" ? 0 : /^clamp|^histogram/.test(name) ? 2 : 1;
  if (given.length !== count)
    throw new RuleError(`${name} takes ${count} argument${count === 1 ? "" : "s"}; got ${given.length}`);
  const [first, second] = given;
  if (name === "time") return scalar((_store, atMs) => atMs / 1_000);
  if (RANGE_FUNCTIONS.has(name)) return overRange(name, typed(first, "range vector", name).selector);
  if (name === "vector") {
    const { at } = typed(first, "scalar", name);
    return vector((store, atMs) => [{ labels: {}, value: at(store, atMs) }]);
  }
  if (name === "histogram_quantile") {
    const [share, buckets] = [typed(first, "scalar", name), typed(second, "instant vector", name)];
    return vector((store, atMs) => histogramQuantile(share.at(store, atMs), buckets.at(store, atMs)));
  }
  const { at, selector } = typed(first, "instant vector", name);
  if (name === "absent")
    return vector((store, atMs) =>
      at(store, atMs).length > 0 ? [] : [{ labels: selector?.fixedLabels ?? {}, value: 1 }],
    );
  if (name === "scalar")
    return scalar((store, atMs) => {
      const [one, another] = at(store, atMs);
      return one === undefined || another !== undefined ? Number.NaN : one.value;
    });
  const apply = ELEMENT_FUNCTIONS.get(name) as (value: number, limit: number) => number;
  const limit = second && typed(second, "scalar", name).at;
  return vector((store, atMs) => {
    const bound = limit?.(store, atMs) ?? 0;
    return at(store, atMs).map(({ labels, value }) => ({
      labels: without(labels, NAME),
      value: apply(value, bound),
    }));
  });
}

function overRange(name: string, { select: seriesOf, offsetMs, rangeMs = 0 }: Selector): Compiled {
  return vector((store, atMs) =>
    seriesOf(store).flatMap((series) => {
      const [startMs, endMs] = [atMs - offsetMs - rangeMs, atMs - offsetMs];
      const points = pointsBetween(series, startMs, endMs);
      const value = points.length === 0 ? undefined : RANGE_FUNCTIONS.get(name)?.({ points, startMs, endMs });
      const labels = name === "last_over_time" ? series.labels : without(series.labels, NAME);
      return value === undefined ? [] : [{ labels, value }];
    }),
  );
}
