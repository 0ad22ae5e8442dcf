/** Metrics across seeds: median, its 95 % confidence interval, the number of seeds, and a dot plot. */

import { useStore } from "zustand";
import type { MetricFacts } from "../../analysis/experiments/metric-list.ts";
import type { TrialOutcome } from "../../analysis/experiments/order.ts";
import type { MetricSummary } from "../../analysis/experiments/summary.ts";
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

export function MetricsTable({ outcomes, figure, onOpen }: OutcomesProps) {
  const facade = useStore(experimentStore, (state) => state.facade);
  const figures = useFigures();
  const baselines = useBaselines();
  if (facade === null) return null;
  const rows = figures
    .filter(({ id }) => figure === null || id === figure)
    .map((facts) => ({ facts, summary: facade.summarise(facts.id, outcomes) }));
  const shown = rows.filter(({ summary }) => summary.interval !== null);
  const without = rows.filter(({ summary }) => summary.interval === null);
  return (
    <>
      <table className="measure-table">
        <caption className="visually-hidden">Metrics across seeds</caption>
        <thead>
          <tr>
            <th scope="col">Metric</th>
            <th scope="col" className="measure-number">
              Median
            </th>
            <th scope="col" className="measure-number">
              Confidence interval
            </th>
            <th scope="col" className="measure-number">
              N
            </th>
            <th scope="col">Per seed</th>
          </tr>
        </thead>
        <tbody>
          {shown.map(({ facts, summary }) => (
            <FigureRow key={facts.id} facts={facts} summary={summary} onOpen={onOpen} />
          ))}
        </tbody>
      </table>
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

interface FigureRowProps {
  readonly facts: MetricFacts;
  readonly summary: MetricSummary;
  readonly onOpen: (seed: number) => void;
}

function FigureRow({ facts: { title, unit, hint }, summary, onOpen }: FigureRowProps) {
  const { interval, missing } = summary;
  if (interval === null) return null;
  const { median, low, high, count } = interval;
  const range = low === null || high === null ? "–" : `${writeValue(low, unit)} to ${writeValue(high, unit)}`;
  return (
    <tr>
      <th scope="row" title={hint}>
        {title}
      </th>
      <td className="number measure-number">{writeValue(median, unit)}</td>
      <td className="number measure-number">{range}</td>
      <td className="number measure-number">{missing === 0 ? count : `${count} of ${count + missing}`}</td>
      <td>
        <DotStrip summary={summary} onOpen={onOpen} />
      </td>
    </tr>
  );
}
