/** Metrics across seeds: median, its 95 % confidence interval, the number of seeds, and a dot plot. */

import { useStore } from "zustand";
import type { MetricFacts } from "../../analysis/experiments/metric-list.ts";
import type { TrialOutcome } from "../../analysis/experiments/order.ts";
import type { MetricSummary } from "../../analysis/experiments/summary.ts";
import { type PlainColumn, PlainTable } from "../parts/plain-table.tsx";
import { baselinesText } from "../picture/score.ts";
import { useBaselines } from "../report/use-baselines.ts";
import { experimentStore } from "../state/experiment-store.ts";
import { DotStrip } from "./dot-strip.tsx";
import { writeValue } from "./messages.ts";
import { useFigures } from "./use-figures.ts";

export interface OutcomesProps {
  readonly outcomes: readonly TrialOutcome[];
  /** Id of the one figure to show; null for all. */
  readonly figure: string | null;
  readonly onOpen: (seed: number) => void;
}

interface Row extends MetricFacts {
  readonly summary: MetricSummary;
  readonly interval: NonNullable<MetricSummary["interval"]>;
}

const NUMBER = { className: "measure-number", cellClassName: "number" };

const COLUMNS: readonly PlainColumn<Row>[] = [
  { title: "Metric", cell: ({ title, hint }) => <span title={hint}>{title}</span> },
  { ...NUMBER, title: "Median", cell: ({ interval, unit }) => writeValue(interval.median, unit) },
  {
    ...NUMBER,
    title: "Confidence interval",
    cell: ({ interval: { low, high }, unit }) =>
      low === null || high === null ? "–" : `${writeValue(low, unit)} to ${writeValue(high, unit)}`,
  },
  {
    ...NUMBER,
    title: "N",
    cell: ({ interval: { count }, summary: { missing } }) =>
      missing === 0 ? count : `${count} of ${count + missing}`,
  },
];

export function MetricsTable({ outcomes, figure, onOpen }: OutcomesProps) {
  const facade = useStore(experimentStore, (state) => state.facade);
  const figures = useFigures();
  const baselines = useBaselines();
  if (facade === null) return null;
  const rows = figures
    .filter(({ id }) => figure === null || id === figure)
    .map((facts) => ({ facts, summary: facade.summarise(facts.id, outcomes) }));
  const shown = rows.flatMap(({ facts, summary }): Row[] =>
    summary.interval === null ? [] : [{ ...facts, summary, interval: summary.interval }],
  );
  const without = rows.filter(({ summary }) => summary.interval === null);
  return (
    <>
      <PlainTable
        className="measure-table"
        caption="Metrics across seeds"
        hidesCaption
        columns={[
          ...COLUMNS,
          { title: "Per seed", cell: ({ summary }) => <DotStrip summary={summary} onOpen={onOpen} /> },
        ]}
        rows={shown}
        rowId={({ id }) => id}
      />
      {baselines === undefined ? null : (
        <p className="measure-hint">Baselines of the validation score: {baselinesText(baselines)}.</p>
      )}
      {without.length === 0 ? null : (
        <p className="measure-hint">No data for: {without.map(({ facts }) => facts.title).join(", ")}.</p>
      )}
      <p className="measure-hint">
        95&nbsp;% distribution-free confidence interval of the median. It needs at least six seeds.
      </p>
    </>
  );
}
