/** Whether a random split's score holds on later rows, or on groups that the model has not seen. */

import type { Frame, OtherSplit } from "../learning/index.ts";
import { clusterFactor, widened } from "./clusters.ts";
import { measure } from "./metrics.ts";
import type { Estimate, MetricName, ModelReport, SplitScore, Verdict } from "./model-report.ts";
import { type Predict, type Predictions, predictRows, widthOf } from "./predictions.ts";
import { heldOutText, intervalText, metricText } from "./report-text.ts";

/** A smaller fall in accuracy or R² changes no decision, however certain it is. */
const FALL_MIN = 0.03;
/** The same for the ratio of two RMSEs. */
const ERROR_RATIO_MIN = 1.15;
const ROWS_MIN = 10;

/** Fits a model like the reported one on these rows. */
type Fit = (train: Uint32Array) => Predict;

interface Finding {
  readonly split: OtherSplit;
  readonly scored: SplitScore;
  /** The metric that shows the outcome, on the other split and on the random one. */
  readonly name: MetricName;
  readonly own: Estimate;
  readonly random: Estimate;
}

/** The report with the scores of these splits, and with a verdict and notes that say what they show. */
export function withOtherSplits(
  report: ModelReport,
  frame: Frame,
  splits: readonly OtherSplit[],
  fitOn: Fit,
): ModelReport {
  const findings = splits.flatMap((split) => findingOf(report, frame, split, fitOn) ?? []);
  const unscored = splits
    .filter((split) => !findings.some((one) => one.split === split))
    .map(
      ({ finding, kind }) =>
        `${finding}, so the score may be too high. A split by ${kind} would hold out too few rows to tell.`,
    );
  return {
    ...report,
    otherSplits: findings.map(({ scored }) => scored),
    verdict: verdictWith(report.verdict, findings),
    notes: [...findings.map(noteOf), ...unscored, ...report.notes],
  };
}

function findingOf(report: ModelReport, frame: Frame, split: OtherSplit, fitOn: Fit): Finding | undefined {
  const folds = split.folds();
  const rows = Uint32Array.from(folds.flatMap(({ heldOut }) => [...heldOut]));
  if (rows.length < ROWS_MIN) return undefined;
  const parts = folds.map(({ train, heldOut }) => predictRows(frame, heldOut, fitOn(train)));
  const predictions: Predictions = {
    actual: Float64Array.from(rows, (row) => frame.y[row] as number),
    outputs: Float64Array.from(parts.flatMap(({ outputs }) => [...outputs])),
    width: widthOf(frame),
  };
  const factor = clusterFactor(predictions, rows, split.groupOf);
  const measured = measure(predictions);
  const pairOf = (name: MetricName) => {
    const isMain = name === report.metric;
    const own = (isMain ? measured.score : measured.others[name]) as Estimate;
    const random = (isMain ? report.score : report.metrics[name]?.model) as Estimate;
    return { name, own: widened(own, factor, name), random };
  };
  const main = pairOf(report.metric);
  const second = pairOf(report.task === "regression" ? "rmse" : "balancedAccuracy");
  // R² also falls where the held-out targets merely vary less, so for a regression the errors themselves must grow.
  const shown =
    report.task === "regression"
      ? hasGrown(second) && main.own.value < main.random.value - FALL_MIN && main
      : [main, second].find(hasFallen);
  const present = measured.classes.filter((one) => one.rows > 0);
  const majority = Math.max(0, ...present.map((one) => one.rows)) / rows.length;
  const chance = shown === second ? 1 / present.length : majority;
  const outcome = !shown ? "holds" : shown.own.low <= chance ? "fails" : "lower";
  const { kind, column } = split;
  const scored: SplitScore = { kind, column, rows: rows.length, score: main.own, outcome };
  const isMisleading = report.task === "regression" && main.own.value < main.random.value - FALL_MIN;
  return { split, scored, ...(shown || (isMisleading ? second : main)) };
}

type Pair = Pick<Finding, "own" | "random">;

function hasFallen({ own, random }: Pair): boolean {
  return own.high < random.low && own.value < random.value - FALL_MIN;
}

function hasGrown({ own, random }: Pair): boolean {
  return own.low > random.high && own.value > ERROR_RATIO_MIN * random.value;
}

const METRIC_WORDS: Readonly<Partial<Record<MetricName, string>>> = {
  r2: "R²",
  rmse: "RMSE",
  accuracy: "accuracy",
  balancedAccuracy: "balanced accuracy",
};

function verdictWith(verdict: Verdict, findings: readonly Finding[]): Verdict {
  const withOutcome = (outcome: SplitScore["outcome"]) =>
    findings.find(({ scored }) => scored.outcome === outcome);
  const worst = withOutcome("fails") ?? withOutcome("lower");
  if (worst === undefined) {
    if (findings.length === 0) return verdict;
    const where = findings.map(({ scored }) => heldOutText(scored)).join(" or on ");
    return { ...verdict, text: `${verdict.text} It is not clearly worse on ${where}.` };
  }
  const { scored, name, own, random } = worst;
  const figures = `${METRIC_WORDS[name]} ${metricText(name, own.value)}, against ${metricText(name, random.value)} on a random split`;
  return scored.outcome === "fails"
    ? {
        tone: "bad",
        text: `On ${heldOutText(scored)} the model does not clearly beat a constant: ${figures}.`,
      }
    : {
        tone: verdict.tone === "bad" ? "bad" : "warning",
        text: `On ${heldOutText(scored)} the model is clearly worse: ${figures}.`,
      };
}

function noteOf({ split, scored, name, own, random }: Finding): string {
  const measured = `${split.finding}, so the model was also fitted without ${heldOutText(scored).replace("unseen", "some")} and scored on those ${scored.rows} rows: ${METRIC_WORDS[name]} ${metricText(name, own.value)} (${intervalText(name, own)})`;
  const other = `the random split's ${metricText(name, random.value)}`;
  if (scored.outcome === "holds") return `${measured}, which is not clearly worse than ${other}.`;
  const rows = split.kind === "time" ? "later rows" : `new values of ${split.column}`;
  return `${measured}. Do not expect ${other} for ${rows}. To tune and test for them, split by ${split.kind} (${split.option}).`;
}
