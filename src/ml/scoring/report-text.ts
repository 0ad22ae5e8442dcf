/** A report in words and columns, for terminals. The page uses the same names and number formats. */

import { percentText, pluralize } from "#beam/base/index.ts";
import { sum } from "#beam/numeric/index.ts";
import type { Baselines, Compared, Estimate, MetricName, ModelReport, SplitScore } from "./model-report.ts";
import { LINEAR_BASELINE } from "./verdict.ts";

const CLASSES_LISTED = 12;
const COLUMNS_LISTED = 10;
const NAME_LENGTH_MAX = 32;
const BAR_LENGTH = 20;

export const METRIC_TITLES: Readonly<Record<MetricName, string>> = {
  accuracy: "Accuracy",
  r2: "R²",
  balancedAccuracy: "Balanced accuracy",
  macroF1: "Macro F1",
  auc: "AUC",
  logLoss: "Log loss",
  rmse: "RMSE",
  mae: "MAE",
};

export function metricText(name: MetricName, value: number): string {
  if (name === "accuracy" || name === "balancedAccuracy") return percentText(value, 1);
  if (name === "rmse" || name === "mae" || Math.abs(value) >= 100) return amountText(value);
  return value.toFixed(3).replace(/^-(?=0\.000)/, "");
}

/** A value in the target's unit, to four digits. */
export function amountText(value: number): string {
  const size = Math.abs(value);
  if (size >= 1e9 || (size < 1e-4 && size > 0)) return value.toExponential(2);
  return size >= 1_000 ? value.toFixed(0) : String(Number(value.toPrecision(4)));
}

export function intervalText(name: MetricName, { low, high }: Estimate): string {
  return `${metricText(name, low)} to ${metricText(name, high)}`;
}

/** The main metric first. */
export function metricsOf(report: ModelReport): (readonly [MetricName, Compared])[] {
  const others = Object.entries(report.metrics) as [MetricName, Compared][];
  return [[report.metric, { model: report.score, ...report.baselines }], ...others];
}

/** The baselines to show beside the model. */
export function baselinesOf({ model }: ModelReport): readonly (keyof Baselines)[] {
  return model === LINEAR_BASELINE ? ["dummy"] : ["linear", "dummy"];
}

/** As in "R² 0.9 on the latest rows by day". */
export function heldOutText({ kind, column }: Pick<SplitScore, "kind" | "column">): string {
  return kind === "time" ? `the latest rows by ${column}` : `unseen values of ${column}`;
}

/** To follow a test score, which must not be read without them. Empty if there are none. */
export function otherSplitsText({ metric, otherSplits = [] }: ModelReport): string {
  return otherSplits.map((one) => `, ${metricText(metric, one.score.value)} on ${heldOutText(one)}`).join("");
}

export function importanceTitle({ task }: ModelReport): string {
  return `${task === "regression" ? "fall in R²" : "rise in the Brier score"} when a column is shuffled`;
}

/** The score beside its baselines, what that means, and the notes. */
export function scoreLines(report: ModelReport): string[] {
  const { metric, score, baselines } = report;
  const others = baselinesOf(report).map((who) => `${who} ${estimateText(metric, baselines[who])}`);
  return [
    `${METRIC_TITLES[metric]} ${estimateText(metric, score)} for ${subjectOf(report)}`,
    `Baselines: ${others.reverse().join(", ")}`,
    report.verdict.text,
    ...noteLines(report),
  ].map(printable);
}

export function reportLines(report: ModelReport): string[] {
  const shown = ["model" as const, ...baselinesOf(report)];
  const metrics = metricsOf(report).map(([name, compared]) => [
    METRIC_TITLES[name],
    ...shown.map((who) => estimateText(name, compared[who])),
  ]);
  const sections = [
    [`Scores of ${subjectOf(report)}, with 95% intervals`, ...aligned([["", ...shown], ...metrics])],
    [report.verdict.text],
    report.task === "regression" ? residualLines(report) : classLines(report),
    confusionLines(report),
    importanceLines(report),
    noteLines(report),
  ];
  return sections
    .flatMap((lines) => (lines.length === 0 ? [] : ["", ...lines]))
    .slice(1)
    .map(printable);
}

function subjectOf({ model, rows, split }: ModelReport): string {
  return `${model} on ${pluralize(rows, `${split} row`)}`;
}

function estimateText(name: MetricName, estimate: Estimate): string {
  return `${metricText(name, estimate.value)} (${intervalText(name, estimate)})`;
}

function noteLines({ notes }: ModelReport): string[] {
  return notes.map((note) => `Note: ${note}`);
}

/** All classes that have held-out rows, or the `count` with the lowest recall. */
export function listedClasses({ classes }: ModelReport, count: number) {
  const present = classes.flatMap(({ recall, ...rest }) => (recall === null ? [] : [{ ...rest, recall }]));
  const listed =
    present.length <= count
      ? present
      : present.toSorted((a, b) => a.recall.model.value - b.recall.model.value).slice(0, count);
  const title =
    listed === present ? "Recall by class" : `Recall by class: the ${count} lowest of ${present.length}`;
  return { title, listed };
}

function classLines(report: ModelReport): string[] {
  const { title, listed } = listedClasses(report, CLASSES_LISTED);
  const baselines = baselinesOf(report);
  const rows = listed.map(({ name, rows, recall, precision, f1 }) => [
    shortened(name),
    `${rows}`,
    estimateText("accuracy", recall.model),
    ...baselines.map((who) => percentText(recall[who].value, who === "linear" ? 1 : 0)),
    percentText(precision, 1),
    f1.toFixed(3),
  ]);
  return [title, ...aligned([["", "rows", "recall", ...baselines, "precision", "F1"], ...rows])];
}

/** The cells off the diagonal that have rows, largest first. */
export function mistakesOf({ classes, confusion }: ModelReport) {
  const nameOf = (k: number): string => classes[k]?.name ?? "";
  return confusion
    .flatMap((counts, a) =>
      counts.flatMap((rows, p) =>
        a === p || rows === 0 ? [] : [{ actual: nameOf(a), predicted: nameOf(p), rows }],
      ),
    )
    .sort((a, b) => b.rows - a.rows);
}

function confusionLines(report: ModelReport): string[] {
  const names = report.classes.map(({ name }) => name);
  if (names.length === 0) return [];
  if (names.length <= CLASSES_LISTED) {
    const rows = report.confusion.map((counts, k) => [shortened(names[k] ?? ""), ...counts.map(String)]);
    const header = ["", ...names.map((name) => shortened(name, Math.floor(72 / names.length)))];
    return ["Confusion matrix (rows are actual, columns predicted)", ...aligned([header, ...rows])];
  }
  const rows = mistakesOf(report)
    .slice(0, COLUMNS_LISTED)
    .map(({ actual, predicted, rows }) => [shortened(actual), shortened(predicted), `${rows}`]);
  return rows.length === 0
    ? []
    : ["Most frequent confusions", ...aligned([["actual", "predicted", "rows"], ...rows])];
}

/** The residual plot as a table: a bias in one range of the predictions shows as a mean far from 0. */
function residualLines({ residuals }: ModelReport): string[] {
  const sorted = residuals.toSorted((a, b) => a.predicted - b.predicted);
  const parts = Math.min(4, Math.ceil(sorted.length / 10));
  const rows = Array.from({ length: parts }, (_, i) => {
    const part = sorted.slice(
      Math.floor((i * sorted.length) / parts),
      Math.floor(((i + 1) * sorted.length) / parts),
    );
    const errors = part.map(({ residual }) => residual);
    const [from, to] = [part[0], part.at(-1)].map((one) => amountText(one?.predicted ?? 0));
    const mean = sum(errors) / errors.length;
    return [`${from} to ${to}`, ...[mean, Math.min(...errors), Math.max(...errors)].map(amountText)];
  });
  const header = ["predicted", "mean", "lowest", "highest"];
  return [
    `Residuals (actual minus predicted) of ${pluralize(sorted.length, "row")}`,
    ...aligned([header, ...rows]),
  ];
}

function importanceLines(report: ModelReport): string[] {
  const { importance } = report;
  if (importance.length === 0) return [];
  const largest = Math.max(importance[0]?.value ?? 0, 0.001);
  const rows = importance.slice(0, COLUMNS_LISTED).map(({ column, value }) => {
    const bar = "#".repeat(Math.max(0, Math.round((BAR_LENGTH * value) / largest)));
    return [shortened(column), metricText("r2", value), bar];
  });
  const rest = importance.length - rows.length;
  return [
    `Feature importance (${importanceTitle(report)})`,
    ...aligned(rows),
    ...(rest > 0 ? [`  and ${rest} more`] : []),
  ];
}

/** Keeps the end too, where similar names often differ. */
export function shortened(name: string, lengthMax = NAME_LENGTH_MAX): string {
  const letters = [...name];
  if (letters.length <= lengthMax) return name;
  const tail = Math.floor(lengthMax / 3);
  return `${letters.slice(0, lengthMax - 1 - tail).join("")}…${letters.slice(-tail).join("")}`;
}

/** Names come from the user's file, and may hold line breaks or a terminal's escape codes. */
export function printable(line: string): string {
  return line.replace(/\p{Cc}/gu, " ");
}

function aligned(rows: readonly (readonly string[])[]): string[] {
  const widths = (rows[0] ?? []).map((_, c) => Math.max(...rows.map((row) => row[c]?.length ?? 0)));
  return rows.map((row) => `  ${row.map((cell, c) => cell.padEnd(widths[c] ?? 0)).join("  ")}`.trimEnd());
}
