/** What promtool and our evaluator answer to expressions over the series of `cases.ts`. */

import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { compileQuery, type Query } from "#analysis/promql/compile.ts";
import { formatLabels, type Labels, RuleError } from "#analysis/promql/labels.ts";
import { SeriesStore } from "#analysis/promql/series-store.ts";
import type { PrometheusVersion } from "#analysis/promql/version.ts";
import { SERIES, TIMES_S } from "./cases.ts";

/** For each of `TIMES_S`: "error", or the value of each label set. Values are text, because JSON has no NaN. */
export type Answers = readonly ("error" | Readonly<Record<string, string>>)[];

function promtool(args: readonly string[], cwd?: string): { status: number | null; output: string } {
  const { error, status, stdout, stderr } = spawnSync("promtool", args, {
    cwd,
    encoding: "utf8",
    maxBuffer: 1e9,
  });
  if (error !== undefined) throw new Error(`cannot run promtool, which must be on PATH: ${error.message}`);
  return { status, output: stdout + stderr };
}

/** Of the promtool on PATH. */
export function promtoolVersion(): { readonly major: PrometheusVersion; readonly release: string } {
  const [, release = "", major] = /version (([23])\.[\d.]+)/.exec(promtool(["--version"]).output) ?? [];
  if (major === undefined) throw new Error("promtool is neither of version 2 nor of version 3");
  return { major: Number(major) as PrometheusVersion, release };
}

/** Runs `promtool test rules` on one test group, with samples at every second. Empty `settings` leave Prometheus's defaults. */
export function testRules(
  rules: string,
  test: object,
  settings: object = { evaluation_interval: "1s" },
): { status: number | null; output: string } {
  const folder = mkdtempSync(join(tmpdir(), "mabeam-rules-"));
  const file = { rule_files: ["rules.yml"], ...settings, tests: [{ interval: "1s", ...test }] };
  try {
    writeFileSync(join(folder, "rules.yml"), rules);
    writeFileSync(join(folder, "test.yml"), JSON.stringify(file));
    return promtool(["test", "rules", "test.yml"], folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const numberOf = (text: string): number => Number(text.replace("Inf", "Infinity"));

/** promtool has no way to print a result. So every test expects nothing, and a failure tells what there was. */
export function promtoolAnswers(expressions: readonly string[]): ReadonlyMap<string, Answers> {
  const { output } = testRules("groups: []", {
    input_series: SERIES.map(([labels, values]) => ({ series: formatLabels(labels), values })),
    promql_expr_test: expressions.flatMap((expr) => TIMES_S.map((atS) => ({ expr, eval_time: `${atS}s` }))),
  });
  const answers = new Map(expressions.map((expr) => [expr, TIMES_S.map((): Answers[number] => ({}))]));
  const failures = [
    ...output.matchAll(/expr: (".*"), time: (?:(\d+)m)?(\d+)s,(?: err|\s+exp: nil\s+got: (.*))/g),
  ];
  if (failures.length === 0) throw new Error(`promtool printed no results:\n${output}`);
  for (const [, expr = "", minutes = 0, seconds, got] of failures) {
    const samples = [...(got ?? "").matchAll(/(\{(?:[^"}]|"(?:[^"\\]|\\.)*")*\}) ([^\s,]+)/g)];
    const values = samples.map(([, labels = "", value = ""]) => [
      labels.replace(/"([^"=]+)"=/g, "$1="),
      String(numberOf(value)),
    ]);
    const index = TIMES_S.indexOf(60 * Number(minutes) + Number(seconds));
    answers.get(JSON.parse(expr))?.splice(index, 1, got === undefined ? "error" : Object.fromEntries(values));
  }
  return answers;
}

function orError<T>(compute: () => T): T | "error" {
  try {
    return compute();
  } catch (error) {
    if (error instanceof RuleError) return "error";
    throw error;
  }
}

const sorted = (labels: Labels): string =>
  formatLabels(Object.fromEntries(Object.entries(labels).sort(([a], [b]) => (a < b ? -1 : 1))));

/** Evaluates at every second while the samples arrive, as a rule would be. */
function ownAnswers(query: Query): Answers {
  const store = new SeriesStore();
  const answers: Answers[number][] = [];
  for (const atS of new Set([...Array(13).keys(), ...TIMES_S])) {
    for (const [labels, values] of SERIES) {
      const value = values.split(" ")[atS] ?? "_";
      if (value !== "_")
        store.append(labels, atS * 1_000, value === "stale" ? [] : [{ labels, value: numberOf(value) }]);
    }
    const answer = orError(() =>
      Object.fromEntries(
        query.evaluate(store, atS * 1_000).map(({ labels, value }) => [sorted(labels), String(value)]),
      ),
    );
    if (TIMES_S.includes(atS)) answers.push(answer);
  }
  return answers;
}

function agree(a: Answers[number], b: Answers[number] | undefined, tolerance: number): boolean {
  if (a === "error" || b === "error" || b === undefined) return a === b;
  return Object.keys({ ...a, ...b }).every((key) => {
    const [x, y] = [Number(a[key]), Number(b[key])];
    return a[key] === b[key] || Math.abs(x - y) < tolerance * Math.max(1, Math.abs(x));
  });
}

/** Where our evaluator, following this version, answers otherwise. Without a tolerance, values must agree in every bit. */
export function differences(
  expected: Iterable<readonly [string, Answers]>,
  version: PrometheusVersion,
  tolerance = 0,
): readonly object[] {
  return [...expected].flatMap(([expr, theirs]) => {
    // promtool ran with an evaluation interval of 1 s, which is the step of a subquery that names none.
    const query = orError(() => compileQuery(expr.replace(/(\d[a-z]+):\]/g, "$1:1s]"), version));
    const ours = query === "error" ? TIMES_S.map(() => query) : ownAnswers(query);
    // promtool adds up series in a random order.
    const slack = /\b(sum|avg)\b/.test(expr) ? 1e-12 : 0;
    const index = ours.findIndex((answer, i) => !agree(answer, theirs[i], tolerance + slack));
    return index < 0 ? [] : [{ expr, atS: TIMES_S[index], ours: ours[index], theirs: theirs[index] }];
  });
}
