// @module-tag slow

import { describe, expect, it } from "vitest";
import { EMPTY_HISTOGRAM } from "#beam/numeric/index.ts";
import { bucketsOf } from "../exports/histogram-buckets.ts";
import { packNumbers } from "../exports/packed-numbers.ts";
import { RuleEvaluator } from "./evaluator.ts";
import { readRules as readRulesFor } from "./rules-file.ts";

const readRules = (text, version = 2) => readRulesFor(text, version);
const fileOf = (...rules) => JSON.stringify({ groups: [{ name: "g", interval: "1s", rules }] });

describe("a rules file", () => {
  it.each([
    ["topk(3, x)", "the aggregation topk is not supported"],
    ["sqrt(x) < 0", "the function sqrt is not supported"],
    ["nonsense(x)", "there is no function nonsense"],
    ["max_over_time(x + y[5m:])", "needs parentheses"],
    ["x @ 10", "the @ modifier is not supported"],
    ["x * on (a) group_left (a) y", "the label a must not be in both on and group_left"],
    ["x or on (a) group_right y", "group_right does not go with or"],
    ['label_replace(x, "a-b", "", "", "")', "not a label name in Prometheus 2"],
    ['{"x"}', "needs Prometheus 3"],
    ["sum(x) offset 1m", "an offset must directly follow"],
    ["x ^ 2", "the operator ^ is not supported"],
    ["x offset -1m", "the duration -1m is not supported"],
    ['{job="a"}', "a selector without a metric name"],
    ['x{a=~"(?=a)b"}', "not a valid regular expression: invalid or unsupported Perl syntax"],
    [`x{a=~"${"a{1000}".repeat(11)}"}`, "at most 10000 instructions"],
    ['x{a=~"a)|(b"}', "not a valid regular expression"],
    ["rate(x)", "rate needs a value of type range vector; got instant vector"],
    ["x[1m]", "a rule needs a value of type instant vector"],
    ["1 > 2", "needs bool"],
    ["x and 1", "got scalar"],
    ["abs()", "abs takes 1 argument"],
    ["x +", "incomplete"],
    [`${"(".repeat(150)}x${")".repeat(150)}`, "nested"],
  ])("refuses %s by name, and keeps the other rules", (expr, reason) => {
    const { rules, refused } = readRules(fileOf({ alert: "Bad", expr }, { alert: "Good", expr: "x" })).value;
    expect(refused).toMatchObject([{ name: "Bad", reason: expect.stringContaining(reason) }]);
    expect(rules.map(({ name }) => name)).toEqual(["Good"]);
  });

  it("refuses a misspelt field, and a rule that reads a refused one", () => {
    const { refused } = readRules(
      fileOf({ record: "a", expr: "x", fro: "1s" }, { alert: "B", expr: "a > 1" }),
    ).value;
    expect(refused.map(({ reason }) => reason)).toEqual([
      expect.stringContaining("field fro"),
      "it reads a, whose rule is refused",
    ]);
  });

  it.each([
    ["", "no rules"],
    ["groups:\n\t- name: a", "not valid YAML"],
    ["groups: *missing", "not valid YAML"],
    ["```yaml\ngroups: []\n```", "line 1 is a Markdown code fence"],
    ["groups:\n- name: a\n\u00a0 rules: []", "line 3 has a no-break space"],
    ["rules: []", 'starts with "groups:"'],
    ["groups:\n  - rules: []", "group 1 has no name"],
    [" ".repeat(200_001), "at most 200 kB"],
  ])("names what is wrong with file %#", (text, cause) => {
    expect(readRules(text).error).toContain(cause);
  });

  it("reads a PrometheusRule with numbers as text", () => {
    const text =
      "---\nkind: PrometheusRule\nspec:\n  groups:\n  - name: 1\n    rules:\n    - {alert: A, expr: 1, labels: {level: 2}}\n---\n";
    expect(readRules(text).value.rules).toMatchObject([{ group: "1", expr: "1", labels: { level: "2" } }]);
  });
});

describe("the evaluator", () => {
  function evaluate(text: string, values: number[][], version = 2) {
    const evaluator = new RuleEvaluator(readRules(text, version).value);
    for (const [second, row] of values.entries()) {
      const metrics = row.map((_, i) => ({
        name: "x",
        help: "",
        type: "gauge",
        labels: [["node", `n${i + 1}`]],
      }));
      evaluator.step(second * 1_000, { metrics, values: packNumbers(row) });
    }
    return evaluator;
  }

  it("fires after `for`, fills templates, and resolves when the series goes", () => {
    const rule = {
      alert: "High",
      expr: "x > 1",
      for: "2s",
      annotations: { summary: "{{ $labels.node }} has {{$value}}" },
    };
    expect(evaluate(fileOf(rule), [[2], [0], [2], [2], [3], [3], []]).history).toMatchObject([
      {
        labels: { node: "n1" },
        annotations: { summary: "n1 has 3" },
        pendingAtS: 2,
        firedAtS: 4,
        resolvedAtS: 6,
      },
    ]);
  });

  it("evaluates a group only at its interval", () => {
    const text = JSON.stringify({
      groups: [{ name: "g", interval: "3s", rules: [{ alert: "A", expr: "x > 1" }] }],
    });
    expect(evaluate(text, [[0], [2], [2], [2], [0], [0], [0]]).history).toMatchObject([
      { firedAtS: 3, resolvedAtS: 6 },
    ]);
  });

  it("evaluates a group without an interval every minute, and says so until the first has passed", () => {
    const text = JSON.stringify({ groups: [{ name: "g", rules: [{ alert: "A", expr: "x > 1" }] }] });
    const values = [[0], ...Array(60).fill([2])];
    const [short, minute] = [evaluate(text, values.slice(0, 60)), evaluate(text, values)];
    expect(short.history).toEqual([]);
    expect(short.statuses()[0].warnings).toEqual([
      expect.stringMatching(/too short for group g.*every 60 s/),
    ]);
    expect(minute.history).toMatchObject([{ firedAtS: 60 }]);
    expect(minute.statuses()[0].warnings).toEqual([]);
  });

  it("gives a subquery without a step one of a minute, whatever the group's interval", () => {
    const text = fileOf({ alert: "A", expr: "count_over_time(x[5m:]) == 3" });
    expect(evaluate(text, Array(130).fill([1])).history).toMatchObject([{ firedAtS: 120 }]);
  });

  it("reports what is pending at the end, and the evaluation at which it would fire", () => {
    const rule = { alert: "A", expr: "x > 1", for: "7s", annotations: { summary: "{{ $value }}" } };
    const text = JSON.stringify({ groups: [{ name: "g", interval: "2s", rules: [rule] }] });
    const evaluator = evaluate(text, [
      [2, 0],
      [2, 0],
      [2, 2],
      [0, 3],
      [0, 4e6],
    ]);
    expect(evaluator.history).toEqual([]);
    expect(evaluator.pending()).toEqual([
      {
        alert: "A",
        labels: { node: "n2" },
        annotations: { summary: "4e+06" },
        value: 4e6,
        pendingAtS: 2,
        firesAtS: 10,
      },
    ]);
    expect(evaluate(fileOf({ ...rule, for: "1s" }), [[2], [2]]).pending()).toEqual([]);
  });

  it("applies a group's labels in both versions, and warns that Prometheus 2 would not", () => {
    const text = JSON.stringify({
      groups: [{ name: "g", interval: "1s", labels: { team: "a" }, rules: [{ alert: "A", expr: "x" }] }],
    });
    const [two, three] = [evaluate(text, [[1], [1]], 2), evaluate(text, [[1], [1]], 3)];
    expect([...two.history, ...three.history].map(({ labels }) => labels.team)).toEqual(["a", "a"]);
    expect(two.statuses()[0].warnings).toEqual([expect.stringContaining("only Prometheus 3")]);
    expect(three.statuses()[0].warnings).toEqual([]);
  });

  it.each([".*".repeat(40), "(a+)+", "(a|aa)*"])("matches %s without backtracking", (pattern) => {
    const text = fileOf(
      { record: "probe", expr: "1", labels: { path: "a".repeat(200) } },
      { alert: "No", expr: `probe{path=~"${pattern}!"}` },
      { alert: "Yes", expr: `label_replace(probe{path=~"${pattern}"}, "path", "", "path", "${pattern}!")` },
    );
    expect(evaluate(text, [[]]).history).toMatchObject([{ alert: "Yes", labels: { path: "a".repeat(200) } }]);
  });

  it("lets a subquery see what a later rule recorded at an earlier step", () => {
    const text = fileOf({ alert: "A", expr: "sum_over_time(r[2s:1s]) == 21" }, { record: "r", expr: "x" });
    expect(evaluate(text, [[1], [10], [100]]).history).toMatchObject([{ firedAtS: 2 }]);
  });

  it("computes each step of a long subquery once", () => {
    const text = fileOf({ alert: "A", expr: "count_over_time(count(avg_over_time(x[1h]))[30d:1s]) == 1200" });
    const evaluator = evaluate(text, Array(1_200).fill([1, 2, 3]));
    expect(evaluator.history).toMatchObject([{ firedAtS: 1_199 }]);
  });

  const grown = (text: string) => `label_replace(r, "a", "${text}", "a", "(.*)")`;
  it.each([
    ["count_over_time(vector(1)[1y:1ms])", "more than 1000000 samples"],
    ["count_over_time(count_over_time(vector(time())[1h:1s])[1h:1s])", "more than 1000000 samples"],
    [`${grown("$1$1$1$1")} or label_replace(x, "a", "a", "", "")`, "more than 4000 characters"],
    [
      `${[..."abcdefgh"].map((letter) => grown(`${letter}$1`)).join(" or ")} or x`,
      "more than 1000000 samples",
    ],
  ])("stops rule %#, which would work without end, and goes on with the others", (expr, cause) => {
    const text = fileOf({ record: "r", expr }, { alert: "B", expr: "x and on () vector(time()) == 11" });
    const evaluator = evaluate(text, Array(12).fill([1]));
    expect(evaluator.statuses()[0].error).toMatch(new RegExp(`^at \\d s and was stopped: .*${cause}`));
    expect(evaluator.history).toMatchObject([{ alert: "B", firedAtS: 11 }]);
  });

  it("reports an ambiguous match and a metric that never appears", () => {
    const statuses = evaluate(fileOf({ alert: "A", expr: "x + on () x" }, { alert: "B", expr: "y" }), [
      [1, 2],
    ]).statuses();
    expect(statuses).toMatchObject([
      { error: expect.stringContaining("several series") },
      { missingMetrics: ["y"] },
    ]);
  });
});

describe("a matcher of buckets", () => {
  const { bounds } = bucketsOf(EMPTY_HISTOGRAM, undefined, 1_000);

  function select(matcher: string, version: number, ownBounds = bounds) {
    const evaluator = new RuleEvaluator(
      readRules(fileOf({ alert: "A", expr: `h_bucket{${matcher}}` }), version).value,
    );
    const metrics = [{ name: "h", help: "", type: "histogram", labels: [], bounds: ownBounds }];
    evaluator.step(1_000, { metrics, values: packNumbers(new Array(ownBounds.length + 2).fill(0)) });
    return {
      les: evaluator.history.map(({ labels }) => labels.le),
      warnings: evaluator.statuses()[0].warnings,
    };
  }

  it.each([
    ["", "0.256", ["0.256"]],
    ["~", "0.256|0.512|.Inf", ["0.256", "0.512", "+Inf"]],
    ["~", ".*7", ["9.765625e-7"]],
  ])("le=%s%j selects %j, and its negation the others", (tilde, value, les) => {
    expect(select(`le=${tilde}"${value}"`, 2)).toEqual({ les, warnings: [] });
    const others = select("", 2).les.filter((le) => !les.includes(le));
    expect(select(`le!${tilde || "="}"${value}"`, 2).les).toEqual(others);
  });

  it("compares a bound as text, as Prometheus does", () => {
    expect(select('le="0.25599999999999995"', 2)).toEqual({
      les: [],
      warnings: [expect.stringContaining('and le="0.256"')],
    });
  });

  it("sees bounds as Prometheus 3 normalises them, and names the nearest if none matches", () => {
    const own = [0.0000625, 0.5, 1, 1_048_576];
    expect(select("", 2, own).les).toEqual(["0.0000625", "0.5", "1", "1048576", "+Inf"]);
    expect(select("", 3, own).les).toEqual(["6.25e-05", "0.5", "1.0", "1.048576e+06", "+Inf"]);
    expect(select('le="1"', 3, own)).toEqual({
      les: [],
      warnings: ['no bucket le="1" (nearest: le="1.0") in h_bucket'],
    });
    expect(select('le="0.25"', 2).warnings).toEqual([expect.stringContaining('le="0.128" and le="0.256"')]);
  });
});
