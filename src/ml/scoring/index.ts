/** Entry point of `scoring`: metrics with intervals, the dummy and linear baselines, and the report on a model. */

export { fitLinear } from "./fit-linear.ts";
export type { LinearModel } from "./linear-model.ts";
export { predictLinear } from "./linear-model.ts";
export type { Baselines, Compared, Estimate, MetricName, ModelReport } from "./model-report.ts";
export { withOtherSplits } from "./other-splits.ts";
export type { Predict } from "./predictions.ts";
export { reportOf, scoreOf } from "./report.ts";
export {
  amountText,
  baselinesOf,
  importanceTitle,
  intervalText,
  listedClasses,
  METRIC_TITLES,
  metricsOf,
  metricText,
  mistakesOf,
  otherSplitsText,
  printable,
  reportLines,
  scoreLines,
  shortened,
} from "./report-text.ts";
export type { ReportSubject, TableBaselines } from "./table-scores.ts";
export { TABLE_SCORER } from "./table-scores.ts";
export { isMissed, LINEAR_BASELINE } from "./verdict.ts";
