// @module-tag promtool
// Generated expressions give the same answers as the promtool on PATH, of either version.
// With RECORD_PROMTOOL=1 it also rewrites that version's file in recorded/. After changing the cases, record with each
// version first on PATH. Debian 12 has 2.42 in the package `prometheus`, and Debian unstable has version 3 in `promtool`.

import { writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { differences, promtoolAnswers, promtoolVersion, testRules } from "#testing/testkit/promql/answers.ts";
import { CHOSEN, generated } from "#testing/testkit/promql/cases.ts";
import { packNumbers } from "../exports/packed-numbers.ts";
import { RuleEvaluator } from "./evaluator.ts";
import { readRules } from "./rules-file.ts";

const RECORDED = CHOSEN.length + 300;

test("promtool gives the same values, labels and errors", async () => {
  const { major, release } = promtoolVersion();
  const answers = [...promtoolAnswers([...CHOSEN, ...(await generated(1, 1_000))])];
  if (process.env["RECORD_PROMTOOL"] === "1") {
    const lines = [{ promtool: release }, ...answers.slice(0, RECORDED)].map(
      (one) => `${JSON.stringify(one)}\n`,
    );
    writeFileSync(new URL(`./recorded/promtool-${major}.jsonl`, import.meta.url), lines.join(""));
  }
  const withValues = answers.filter(([, all]) =>
    all.some((one) => one !== "error" && Object.keys(one).length > 0),
  );
  expect(withValues.length).toBeGreaterThan(500);
  // Other releases and processors round differently.
  expect(differences(answers, major, 1e-9)).toEqual([]);
});

test("a group without an interval and a subquery without a step fire when promtool's defaults do", () => {
  const rules = [
    { alert: "Down", expr: "up == 0", for: "5s" },
    { alert: "WasDown", expr: "min_over_time(up[5m:]) == 0" },
  ];
  const text = JSON.stringify({ groups: [{ name: "g", rules }] });
  // The first outage falls between two evaluations, and the second lasts.
  const values = Array.from({ length: 200 }, (_, second) =>
    Number(second < 5 || (second > 16 && second < 100)),
  );
  const evaluator = new RuleEvaluator(readRules(text, promtoolVersion().major).value);
  const metrics = [{ name: "up", help: "", type: "gauge", labels: [] }];
  for (const [second, value] of values.entries())
    evaluator.step(second * 1_000, { metrics, values: packNumbers([value]) });
  expect(evaluator.history).toMatchObject([
    { alert: "WasDown", firedAtS: 120 },
    { alert: "Down", firedAtS: 180 },
  ]);
  const checks = evaluator.history.flatMap(({ alert, firedAtS }) =>
    [12, 16, 65, firedAtS - 1, firedAtS].map((second) => ({
      eval_time: `${second}s`,
      alertname: alert,
      exp_alerts: second < firedAtS ? [] : [{}],
    })),
  );
  const input = [{ series: "up", values: values.join(" ") }];
  expect(testRules(text, { input_series: input, alert_rule_test: checks }, {})).toMatchObject({ status: 0 });
});
