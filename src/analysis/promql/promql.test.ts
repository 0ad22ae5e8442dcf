import { describe, expect, it } from "vitest";
import { RuleEvaluator } from "./evaluator.ts";
import { readRules } from "./rules-file.ts";

const fileOf = (...rules) => JSON.stringify({ groups: [{ name: "g", rules }] });

describe("a rules file", () => {
  it.each([
    ["topk(3, x)", "the aggregation topk is not supported"],
    ["predict_linear(x[1m], 60) < 0", "the function predict_linear is not supported"],
    ["nonsense(x)", "there is no function nonsense"],
    ["max_over_time(rate(x[1m])[5m:])", "a subquery is not supported"],
    ["x @ 10", "the @ modifier is not supported"],
    ["x * on (a) group_left y", "group_left is not supported"],
    ["sum(x) offset 1m", "an offset must directly follow"],
    ["x ^ 2", "the operator ^ is not supported"],
    ["x offset -1m", "the duration -1m is not supported"],
    ['{job="a"}', "a selector without a metric name"],
    ['x{a=~"(a+)+b"}', "in a regular expression is not supported"],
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
  function evaluate(text: string, values: number[][]) {
    const evaluator = new RuleEvaluator(readRules(text).value.rules);
    for (const [second, row] of values.entries()) {
      const metrics = row.map((_, i) => ({
        name: "x",
        help: "",
        type: "gauge",
        labels: [["node", `n${i + 1}`]],
      }));
      evaluator.step(second * 1_000, { metrics, values: Float64Array.from(row) });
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
