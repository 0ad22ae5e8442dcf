/** Metrics across seeds: median, its 95 % confidence interval, the number of seeds, and a dot plot. */

import { useMemo } from "react";
import { listPlatformFigures, METRICS } from "../../analysis/experiments/metric-list.ts";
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
  const aside = listPlatformFigures(rows.map(({ spec }) => spec));
  const tableOf = (caption: string, isAside: boolean) => (
    <PlainTable
      className="ruled measure-table"
      caption={caption}
      hidesCaption
      columns={[...COLUMNS, { title: "Per seed", cell: (row) => <DotStrip summary={row} onOpen={onOpen} /> }]}
      rows={rows.filter(({ spec }) => aside.includes(spec) === isAside)}
      rowId={({ spec }) => spec.id}
    />
  );
  return (
    <>
      {runs
        .find(({ outcome }) => outcome?.notes)
        ?.outcome?.notes?.map((note) => (
          <p key={note} className="measure-hint">
            {note}
          </p>
        ))}
      {tableOf("Metrics across seeds", false)}
      {aside.length > 0 && (
        <details className="measure-runs">
          <summary>The platform’s figures ({aside.length})</summary>
          {tableOf("The platform’s figures across seeds", true)}
        </details>
      )}
      {baselines === undefined ? null : (
        <p className="hint measure-hint">Baselines of the validation score: {baselinesText(baselines)}.</p>
      )}
      <p className="hint measure-hint">
        95&nbsp;% distribution-free confidence interval of the median. It needs at least six seeds.
      </p>
    </>
  );
}
