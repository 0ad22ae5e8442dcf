/** Metrics across seeds: median, its 95 % confidence interval, the number of seeds, and a dot plot. */

import { useMemo } from "react";
import { METRICS } from "../../analysis/experiments/metric-list.ts";
import { type MetricSummary, summarise } from "../../analysis/experiments/summary.ts";
import type { SweepRun } from "../../analysis/experiments/sweep-runs.ts";
import { resultText } from "../../analysis/experiments/sweep-text.ts";
import { type PlainColumn, PlainTable } from "../parts/plain-table.tsx";
import { baselinesText } from "../picture/score.ts";
import { useBaselines } from "../report/use-baselines.ts";
import { DotStrip } from "./dot-strip.tsx";

export interface RunsProps {
  readonly runs: readonly SweepRun[];
  readonly onOpen: (seed: number) => void;
}

const KINDS = {
  total: "Total over the run.",
  mean: "Mean over the run.",
  final: "At the end of the run.",
} as const;
const NUMBER = { className: "measure-number", cellClassName: "number" };

const COLUMNS: readonly PlainColumn<MetricSummary>[] = [
  {
    title: "Metric",
    cell: ({ spec }) => (
      <span title={METRICS.find(({ id }) => id === spec.id)?.hint ?? KINDS[spec.kind]}>{spec.title}</span>
    ),
  },
  { ...NUMBER, title: "Median", cell: ({ interval, spec }) => resultText(spec, interval.median) },
  {
    ...NUMBER,
    title: "Confidence interval",
    cell: ({ interval: { low, high }, spec }) =>
      low === null || high === null ? "–" : `${resultText(spec, low)} to ${resultText(spec, high)}`,
  },
  {
    ...NUMBER,
    title: "N",
    cell: ({ interval: { count }, missing }) => (missing === 0 ? count : `${count} of ${count + missing}`),
  },
];

export function MetricsTable({ runs, onOpen }: RunsProps) {
  const baselines = useBaselines();
  const rows = useMemo(() => summarise(runs), [runs]);
  return (
    <>
      <PlainTable
        className="ruled measure-table"
        caption="Metrics across seeds"
        hidesCaption
        columns={[
          ...COLUMNS,
          { title: "Per seed", cell: (row) => <DotStrip summary={row} onOpen={onOpen} /> },
        ]}
        rows={rows}
        rowId={({ spec }) => spec.id}
      />
      {baselines === undefined ? null : (
        <p className="hint measure-hint">Baselines of the validation score: {baselinesText(baselines)}.</p>
      )}
      <p className="hint measure-hint">
        95&nbsp;% distribution-free confidence interval of the median. It needs at least six seeds.
      </p>
    </>
  );
}
