/**
 * A PromQL expression is compiled to a function of the stored series and a time. What is not supported is refused by name.
 *
 * | | supported | refused by name |
 * |---|---|---|
 * | file | `groups`, or a Kubernetes `PrometheusRule` | |
 * | group | `name`, `rules`, `labels`, `interval` in whole seconds (default 1 min) | `limit`, `query_offset` |
 * | rule | `alert`, `record`, `expr`, `for`, `keep_firing_for`, `labels`, `annotations` | any other field |
 * | templates | `{{ $labels.name }}`, `{{ $value }}` | others in a label; in an annotation they stay as written |
 * | selectors | a metric name; `=`, `!=`, `=~`, `!~`; `[range]`; subqueries, `[range:step]`, with a default step of 1 min; `offset` | no metric name, `@`, negative offsets |
 * | operators | `+ - * / %`, comparisons, `bool`, `and`, `or`, `unless`, `on`, `ignoring`, `group_left`, `group_right` | `^`, `atan2` |
 * | aggregations | `sum`, `avg`, `min`, `max`, `count`, with `by` or `without` | all others |
 * | functions | `rate`, `irate`, `increase`, `delta`, `deriv`, `predict_linear`, `changes`, `resets`; `sum_`, `avg_`, `min_`, `max_`, `count_` and `last_over_time`; `histogram_quantile`, `label_replace`, `absent`, `abs`, `ceil`, `floor`, `clamp_min`, `clamp_max`, `scalar`, `vector`, `time` | all others |
 * | regular expressions | RE2, as in Prometheus, matched in linear time by re2js | |
 *
 * @format PromQL
 */

import type { SyntaxNode } from "@lezer/common";
import { parser } from "@prometheus-io/lezer-promql";
import { pluralize } from "#beam/base/index.ts";
import { type Compiled, type Evaluate, SAMPLES_MAX, scalar, spend, typed, vector } from "./compiled.ts";
import { AGGREGATIONS, ELEMENT_FUNCTIONS, RANGE_FUNCTIONS } from "./functions.ts";
import { histogramQuantile } from "./histogram-quantile.ts";
import {
  distinct,
  groupBy,
  LimitError,
  labelOf,
  RuleError,
  type Vector,
  withLabels,
  withoutNames,
} from "./labels.ts";
import { numberOf, stringOf } from "./literals.ts";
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
import { regexOf, replaceMatch } from "./regex.ts";
import { type BucketMatcher, select } from "./selector.ts";
import { EVALUATION_MS, type SeriesStore } from "./series-store.ts";
import { subquery } from "./subquery.ts";
import {
  childrenOf,
  contains,
  nameOf,
  offsetOf,
  type Source,
  spanOf,
  takeOffsets,
  textOf,
  unsupported,
} from "./syntax.ts";
import type { PrometheusVersion } from "./version.ts";

export interface Query {
  readonly evaluate: (store: SeriesStore, atMs: number) => Vector;
  /** The names that it selects. */
  readonly metrics: readonly string[];
  readonly buckets: readonly BucketMatcher[];
}

/**
 * Characters in one expression.
 *
 * @limit Alert rules
 */
const LENGTH_MAX = 4_000;
const DEPTH_MAX = 100;

/** Throws a `RuleError`. */
export function compileQuery(text: string, version: PrometheusVersion): Query {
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
  const source: Source = { ...takeOffsets(text, tree), version, metrics: new Set(), buckets: [] };
  const [top] = childrenOf(parser.parse(source.text).topNode);
  if (top === undefined) throw new RuleError("the expression is empty");
  const compiled = compile(source, top);
  if (source.offsetsMs.size > 0)
    throw new RuleError("an offset must directly follow a metric, its range or a subquery");
  const at: Evaluate<Vector> =
    compiled.type === "scalar"
      ? (evaluation, atMs) => [{ labels: {}, value: compiled.at(evaluation, atMs) }]
      : typed(compiled, "instant vector", "a rule").at;
  // Only subqueries multiply the work, and only label_replace lets a recording rule multiply its own series.
  const samplesLeft = contains(top, "SubqueryExpr", "LabelReplace") ? SAMPLES_MAX : Number.POSITIVE_INFINITY;
  return {
    evaluate: (store, atMs) => at({ store, samplesLeft }, atMs),
    metrics: [...source.metrics],
    buckets: source.buckets,
  };
}

function syntaxError(text: string, at: number): string {
  const name = /(\w+)\s*$/.exec(text.slice(0, at))?.[1];
  const rest = text.slice(at).trim();
  if (name !== undefined && rest.startsWith("(")) return `there is no function ${name}`;
  return rest === ""
    ? "the expression is incomplete"
    : `syntax error at ${JSON.stringify(rest.slice(0, 24))}`;
}

function compile(source: Source, node: SyntaxNode): Compiled {
  const children = childrenOf(node);
  const last = children.at(-1) as SyntaxNode;
  switch (node.name) {
    case "NumberDurationLiteral": {
      const value = numberOf(textOf(source, node));
      return scalar(() => value);
    }
    case "StringLiteral":
      return { type: "string", text: stringOf(textOf(source, node)) };
    case "ParenExpr":
      return compile(source, last);
    case "UnaryExpr":
      return signed(textOf(source, node).startsWith("-"), compile(source, last));
    case "VectorSelector":
    case "MatrixSelector":
      return select(source, node);
    case "SubqueryExpr":
      return subqueryOf(source, node);
    case "BinaryExpr":
      return operate(
        operationOf(source, node),
        compile(source, children[0] as SyntaxNode),
        compile(source, last),
      );
    case "AggregateExpr":
      return aggregate(source, node);
    case "FunctionCall":
      return call(
        textOf(source, children[0] as SyntaxNode),
        () => childrenOf(last).map((one) => compile(source, one)),
        source.version,
      );
    default:
      throw unsupported(source, node);
  }
}

function signed(isNegative: boolean, operand: Compiled): Compiled {
  if (!isNegative)
    return operand.type === "scalar" ? operand : vector(typed(operand, "instant vector", "+").at);
  const times: Operation = { operator: "*", isBool: false, matching: { keeps: false, names: [] } };
  return operate(
    times,
    operand,
    scalar(() => -1),
  );
}

function subqueryOf(source: Source, node: SyntaxNode): Compiled {
  const [inner, range, step] = childrenOf(node) as [SyntaxNode, SyntaxNode, SyntaxNode?];
  // The grammar reads `a + b[5m:]` as `(a + b)[5m:]`. Prometheus gives the range to `b`, and refuses the sum.
  if (inner.name === "BinaryExpr" || inner.name === "UnaryExpr")
    throw new RuleError("a subquery of an operation needs parentheses, as in (a + b)[5m:]");
  // Before the run there are no series, and only `vector` and `absent` make an element out of nothing.
  const variesBeforeRun = contains(inner, "Vector", "Absent") && contains(inner, "Time", "SubqueryExpr");
  const query = {
    inner: typed(compile(source, inner), "instant vector", "a subquery").at,
    rangeMs: spanOf(source, range),
    stepMs: step === undefined ? EVALUATION_MS : spanOf(source, step),
    offsetMs: offsetOf(source, node),
    isConstantBeforeRun: !variesBeforeRun,
  };
  return subquery(query, source.version);
}

function namesOf(source: Source, list: SyntaxNode | undefined): readonly string[] {
  return (list === undefined ? [] : childrenOf(list)).map((name) => nameOf(source, name));
}

function groupingOf(source: Source, clause: SyntaxNode | null): Grouping {
  const names = namesOf(source, clause?.getChildren("GroupingLabels")[0]);
  return { keeps: ["By", "On"].includes(clause?.firstChild?.name ?? ""), names };
}

function operationOf(source: Source, node: SyntaxNode): Operation {
  const [, sign, ...modifiers] = childrenOf(node).slice(0, -1) as [SyntaxNode, SyntaxNode, ...SyntaxNode[]];
  const operator = textOf(source, sign).toLowerCase();
  if (!ARITHMETIC.has(operator) && !COMPARISONS.has(operator) && !SET_OPERATORS.includes(operator))
    throw new RuleError(`the operator ${operator} is not supported`);
  const clause = node.getChild("MatchingModifierClause");
  const other = modifiers.find(({ name }) => !["BoolModifier", "MatchingModifierClause"].includes(name));
  if (other) throw unsupported(source, other);
  const isBool = node.getChild("BoolModifier") !== null;
  if (isBool && !COMPARISONS.has(operator)) throw new RuleError("bool goes only with a comparison");
  const matching = groupingOf(source, clause);
  const many = clause?.getChild("GroupLeft") ? "left" : clause?.getChild("GroupRight") ? "right" : undefined;
  if (many === undefined) return { operator, isBool, matching };
  if (SET_OPERATORS.includes(operator)) throw new RuleError(`group_${many} does not go with ${operator}`);
  const copied = namesOf(source, clause?.getChildren("GroupingLabels")[1]);
  const repeated = copied.find((name) => matching.keeps && matching.names.includes(name));
  if (repeated !== undefined)
    throw new RuleError(`the label ${repeated} must not be in both on and group_${many}`);
  return { operator, isBool, matching, group: { many, copied } };
}

function operate(operation: Operation, left: Compiled, right: Compiled): Compiled {
  const { operator, isBool, matching } = operation;
  const of = (side: Compiled): Evaluate<Vector> =>
    typed(side, "instant vector", `the operator ${operator}`).at;
  const needsVectors = SET_OPERATORS.includes(operator) || matching.names.length > 0;
  if (left.type === "scalar" && right.type === "scalar" && !needsVectors) {
    if (COMPARISONS.has(operator) && !isBool) throw new RuleError("a comparison of two scalars needs bool");
    return scalar((evaluation, atMs) =>
      applyToNumbers(operation, left.at(evaluation, atMs), right.at(evaluation, atMs)),
    );
  }
  const [number, other] = left.type === "scalar" ? [left, right] : [right, left];
  if (number.type === "scalar" && !needsVectors) {
    const elements = of(other);
    return vector((evaluation, atMs) =>
      applyWithScalar(operation, elements(evaluation, atMs), number.at(evaluation, atMs), number === left),
    );
  }
  const [a, b] = [of(left), of(right)];
  return vector((evaluation, atMs) => applyToVectors(operation, a(evaluation, atMs), b(evaluation, atMs)));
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
  return vector((evaluation, atMs) =>
    groupBy(at(evaluation, atMs), (labels) => groupLabels(grouping, labels)).map(([labels, group]) => ({
      labels,
      value: reduce(
        group.map(({ value }) => value),
        source.version,
      ),
    })),
  );
}

// Type-checks a function call and compiles it.

const OTHER_FUNCTIONS = ["absent", "histogram_quantile", "label_replace", "scalar", "vector", "time"];

export const FUNCTION_NAMES: readonly string[] = [
  ...RANGE_FUNCTIONS.keys(),
  ...ELEMENT_FUNCTIONS.keys(),
  ...OTHER_FUNCTIONS,
];

/** The others take one. */
const ARGUMENT_COUNTS: Readonly<Record<string, number>> = {
  time: 0,
  clamp_min: 2,
  clamp_max: 2,
  histogram_quantile: 2,
  predict_linear: 2,
  label_replace: 5,
};

/**
 * Characters in a value that `label_replace` makes. Nested or recorded replacements could otherwise double it without end.
 *
 * @limit Alert rules
 */
const LABEL_LENGTH_MAX = 4_000;
const REPLACEMENTS_KEPT = 10_000;

function call(
  name: string,
  compileArguments: () => readonly Compiled[],
  version: PrometheusVersion,
): Compiled {
  if (!FUNCTION_NAMES.includes(name)) throw new RuleError(`the function ${name} is not supported`);
  const given = compileArguments();
  const count = ARGUMENT_COUNTS[name] ?? 1;
  if (given.length !== count)
    throw new RuleError(`${name} takes ${pluralize(count, "argument")}; got ${given.length}`);
  const [first, second] = given;
  if (name === "time") return scalar((_evaluation, atMs) => atMs / 1_000);
  if (name === "label_replace") return labelReplace(given, version);
  if (RANGE_FUNCTIONS.has(name)) return overRange(name, given, version);
  if (name === "vector") {
    const { at } = typed(first, "scalar", name);
    return vector((evaluation, atMs) => [{ labels: {}, value: at(evaluation, atMs) }]);
  }
  if (name === "histogram_quantile") {
    const [share, buckets] = [typed(first, "scalar", name), typed(second, "instant vector", name)];
    return vector((evaluation, atMs) =>
      histogramQuantile(share.at(evaluation, atMs), buckets.at(evaluation, atMs), version),
    );
  }
  const { at, fixedLabels = {} } = typed(first, "instant vector", name);
  if (name === "absent")
    return vector((evaluation, atMs) =>
      at(evaluation, atMs).length > 0 ? [] : [{ labels: fixedLabels, value: 1 }],
    );
  if (name === "scalar")
    return scalar((evaluation, atMs) => {
      const [one, another] = at(evaluation, atMs);
      return one === undefined || another !== undefined ? Number.NaN : one.value;
    });
  const apply = ELEMENT_FUNCTIONS.get(name) as (value: number, limit: number) => number;
  const limit = second && typed(second, "scalar", name).at;
  return vector((evaluation, atMs) => {
    const bound = limit?.(evaluation, atMs) ?? 0;
    return withoutNames(
      at(evaluation, atMs).map(({ labels, value }) => ({ labels, value: apply(value, bound) })),
    );
  });
}

function overRange(name: string, [first, second]: readonly Compiled[], version: PrometheusVersion): Compiled {
  const { at } = typed(first, "range vector", name);
  const ahead = second && typed(second, "scalar", name).at;
  return vector((evaluation, atMs) => {
    const { series, startMs, endMs } = at(evaluation, atMs);
    const aheadS = ahead?.(evaluation, atMs) ?? 0;
    const result = series.flatMap(({ labels, points }) => {
      spend(evaluation, points.length);
      const value = RANGE_FUNCTIONS.get(name)?.({ points, startMs, endMs, atMs, version }, aheadS);
      return value === undefined ? [] : [{ labels, value }];
    });
    return name === "last_over_time" ? result : withoutNames(result);
  });
}

function labelReplace([first, ...strings]: readonly Compiled[], version: PrometheusVersion): Compiled {
  const { at } = typed(first, "instant vector", "label_replace");
  const [target = "", template = "", source = "", pattern = ""] = strings.map(
    (one) => typed(one, "string", "label_replace").text,
  );
  const regex = regexOf(pattern, version);
  if (version === 2 ? !/^[a-zA-Z_]\w*$/.test(target) : target === "")
    throw new RuleError(`${JSON.stringify(target)} is not a label name in Prometheus ${version}`);
  // The same values come back at every evaluation.
  const known = new Map<string, string | undefined>();
  const replace = (value: string): string | undefined => {
    if (known.size > REPLACEMENTS_KEPT) known.clear();
    if (!known.has(value)) known.set(value, replaceMatch(regex, value, template));
    return known.get(value);
  };
  return vector((evaluation, atMs) =>
    distinct(
      at(evaluation, atMs).map(({ labels, value }) => {
        const text = replace(labelOf(labels, source));
        if (text === undefined) return { labels, value };
        if (text.length > LABEL_LENGTH_MAX)
          throw new LimitError(`label_replace made a value of more than ${LABEL_LENGTH_MAX} characters`);
        return { labels: withLabels(labels, { [target]: text }), value };
      }),
    ),
  );
}
