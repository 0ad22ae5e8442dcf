// @module-tag promtool
// Prometheus's own engine, given the same scrapes, computes the same values and fires the same alerts. Needs `promtool` on PATH.

import { beforeAll, expect, test } from "vitest";
import { seriesOf } from "#analysis/exports/scrape.ts";
import { compileQuery, FUNCTION_NAMES } from "#analysis/promql/compile.ts";
import { RuleEvaluator } from "#analysis/promql/evaluator.ts";
import { formatLabels } from "#analysis/promql/labels.ts";
import { readRules } from "#analysis/promql/rules-file.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { PROMETHEUS_RULES, readAlertHistory } from "#mabeam/platform/index.ts";
import { promtoolVersion, testRules } from "#testing/testkit/promql/answers.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { platform } from "./platform.ts";

const PLAN = `at 4 s: suspend n2:config_server for 4 s
at 5 s: suspend n3:agent_03 for 4 s
at 6 s: kill n1:agent_01
at 7 s: kill n1:agent_01
at 8 s: kill n1:agent_01
at 12 s: crash n2 for 10 s
at 12 s: crash n3 for 10 s
at 13 s: propose momentum = 0.7`;

const VERSION = promtoolVersion().major;
const TASKS = "mabeam_agents_tasks_total";
const EXPRESSIONS = [
  `rate(${TASKS}[5s]) > 1.1`,
  `sum without (agent) (increase(${TASKS}[20s])) > 17.3`,
  `irate(${TASKS}{node=~"n[12]", agent!="agent_02"}[3s]) >= 1`,
  "abs(delta(mabeam_processes[4s])) > 10.1",
  "changes(mabeam_node_up[6s]) + resets(mabeam_node_up[6s]) == 2",
  "avg_over_time(mabeam_node_up[8s]) < 0.55 unless min_over_time(mabeam_node_up[2s]) == 1",
  "max_over_time(mabeam_processes[3s]) % 7 > 3 and on (node) count_over_time(mabeam_node_up[1m]) > 9",
  `sum_over_time(mabeam_node_up[3s]) < 2 or last_over_time(${TASKS}{node!~"n1|n2"}[5s]) > 12`,
  "histogram_quantile(0.9, sum by (le) (rate(mabeam_comms_request_duration_seconds_bucket[6s]))) > 0.04",
  "rate(mabeam_agents_loss_nats_sum[5s]) / rate(mabeam_agents_loss_nats_count[5s]) > 1.9",
  `absent(${TASKS}{node="n2"})`,
  "mabeam_processes - ignoring (x) mabeam_processes offset 3s != 0",
  "-ceil(clamp_min(mabeam_agents_accuracy_ratio * 10, 3)) < -floor(clamp_max(vector(time() / 4), 5)) * 0 or vector(time()) > 25",
  "0.5 > avg(mabeam_agents_accuracy_ratio) > bool 0.3003",
  "min(mabeam_processes) < scalar(max(mabeam_processes)) / 2",
  "count(mabeam_node_up == 1) < 2",
  `${TASKS} * on (node) group_left () mabeam_node_up > 2`,
  `label_replace(mabeam_node_up, "zone", "z$1", "node", "n(.)") < on (node) group_right (zone) ${TASKS} - 9`,
  "predict_linear(mabeam_processes[6s], 10) < 20.3 or deriv(mabeam_processes[4s]) > 1.03",
  "max_over_time(cluster:tasks:rate[9s:2s]) - min_over_time(cluster:tasks:rate[1h:1s] offset 1s) > 1.03",
  `-mabeam_node_up + mabeam_processes offset 2s * 2 - 3 - 4 / 2 / 2 > 70 or rate(${TASKS}[4s] offset 3s) > 1.4 and ${TASKS} > 9`,
];

const OWN_RULES = [
  { record: "cluster:tasks:rate", expr: `sum(rate(${TASKS}[4s]))`, labels: { team: "ml" } },
  {
    alert: "Slow",
    expr: "cluster:tasks:rate < 2.1",
    for: "3s",
    keep_firing_for: "2s",
    labels: { to: "{{ $labels.team }}" },
  },
  ...EXPRESSIONS.map((expr, i) => ({ alert: `A${i}`, expr, for: `${i % 3}s` })),
];

let run: ReturnType<typeof openRun>;
beforeAll(() => {
  const options = optionsFor("platform", 1, { nodes: 3, agentsPerNode: 1 });
  run = openRun("platform", 1, { ...options, inputs: scriptOf(PLAN, platform.actions), checks: false });
  run.advance(32_000_000, Number.POSITIVE_INFINITY);
}, 60_000);

function evaluate(text: string) {
  const file = readRules(text, VERSION).value;
  const { rules, refused } = file;
  expect(refused).toEqual([]);
  const evaluator = new RuleEvaluator(file);
  for (const { atUs, scrape } of run.samples) evaluator.step(atUs / 1_000, scrape);
  return { evaluator, rules };
}

/** In promtool's notation, with a staleness marker where a series ends. */
function inputSeries(names: string[]) {
  const all = new Map();
  for (const [second, { scrape }] of run.samples.entries())
    for (const { name, labels, value } of seriesOf(scrape, (one) => names.includes(one))) {
      const series = name + formatLabels(Object.fromEntries(labels));
      all.set(series, Object.assign(all.get(series) ?? [], { [second]: value }));
    }
  return [...all].map(([series, values]) => ({
    series,
    values: run.samples.map((_, i) => values[i] ?? (values[i - 1] === undefined ? "_" : "stale")).join(" "),
  }));
}

function promtool(text: string, expressionTests: object[]) {
  const input_series = inputSeries(
    readRules(text, VERSION).value.rules.flatMap(({ query }) => query.metrics),
  );
  const { status, output } = testRules(text, { input_series, promql_expr_test: expressionTests });
  return { status, output: output.slice(0, 3_000) };
}

/** For every second, exactly the alerts that fire. */
function firingTests(history) {
  return run.samples.map((_, second) => ({
    expr: 'ALERTS{alertstate="firing"}',
    eval_time: `${second}s`,
    exp_samples: history
      .filter(
        ({ firedAtS, resolvedAtS }) =>
          firedAtS <= second && second < (resolvedAtS ?? Number.POSITIVE_INFINITY),
      )
      .map(({ alert, labels }) => ({
        labels: `ALERTS${formatLabels({ ...labels, alertname: alert, alertstate: "firing" })}`,
        value: 1,
      })),
  }));
}

const SUCCESS = { status: 0, output: expect.stringContaining("SUCCESS") };
const OWN_FILE = JSON.stringify({ groups: [{ name: "own", interval: "1s", rules: OWN_RULES }] });

test.each([
  ["the platform's rules", PROMETHEUS_RULES],
  ["rules with every supported function", OWN_FILE],
])("promtool agrees with the firing times of %s", (_name, text) => {
  const { evaluator, rules } = evaluate(text);
  const fired = new Set(evaluator.history.map(({ alert }) => alert));
  expect(
    rules.filter(({ kind, name }) => kind === "alert" && !fired.has(name)).map(({ name }) => name),
  ).toEqual([]);
  expect(promtool(text, firingTests(evaluator.history))).toEqual(SUCCESS);
  const late = evaluator.history.map((alert) => ({ ...alert, firedAtS: alert.firedAtS + 1 }));
  expect(promtool(text, firingTests(late)).status).toBe(1);
});

test("promtool computes the same values", () => {
  expect(FUNCTION_NAMES.filter((name) => !EXPRESSIONS.join().includes(`${name}(`))).toEqual([]);
  const { store } = evaluate(OWN_FILE).evaluator;
  const tests = EXPRESSIONS.flatMap((expr) =>
    run.samples.flatMap(({ atUs }) =>
      compileQuery(`sum(${expr})`, VERSION)
        .evaluate(store, atUs / 1_000)
        .map(({ value }) => ({
          expr: `abs(sum(${expr}) - (${value})) < bool 1e-9`,
          eval_time: `${atUs / 1e6}s`,
          exp_samples: [{ labels: "{}", value: 1 }],
        })),
    ),
  );
  expect(tests.length).toBeGreaterThan(200);
  expect(promtool(OWN_FILE, tests)).toEqual(SUCCESS);
});

test("the exported rules fire within 2 s of the platform's own alerts", () => {
  const { history } = evaluate(PROMETHEUS_RULES).evaluator;
  const own = readAlertHistory(run.world.nodes).filter(
    ({ firedAtUs, resolvedAtUs }) => (resolvedAtUs ?? 32e6) - firedAtUs > 2e6,
  );
  expect(new Set(own.map(({ rule }) => rule)).size).toBe(6);
  for (const { rule, subject, firedAtUs } of own) {
    const same = history.filter(
      ({ alert, labels }) => alert.toLowerCase() === rule.replaceAll("_", "") && labels.subject === subject,
    );
    expect(
      same.some(({ firedAtS }) => Math.abs(firedAtS - firedAtUs / 1e6) <= 2),
      `${rule} ${subject}`,
    ).toBe(true);
  }
});
