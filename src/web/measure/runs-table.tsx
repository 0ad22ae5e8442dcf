/** Every single run of a measurement, each with the button that opens it: the keyboard's way to the dots. */
import { useStore } from "zustand";
import type { MetricFacts } from "../../analysis/experiments/metric-list.ts";
import type { TrialOutcome } from "../../analysis/experiments/order.ts";
import { experimentStore } from "../state/experiment-store.ts";
import { formatNumber, formatTime } from "../widgets/format.ts";
import { writeValue } from "./messages.ts";
import type { OutcomesProps } from "./metrics-table.tsx";

export function RunsTable({ outcomes, figure, onOpen }: OutcomesProps) {
  const facts = useStore(experimentStore, (state) => state.facade?.figures.find(({ id }) => id === figure));
  return (
    <details className="measure-runs">
      <summary>All runs ({outcomes.length})</summary>
      <table className="measure-table">
        <caption className="visually-hidden">All runs of this experiment</caption>
        <thead>
          <tr>
            <th scope="col">Run</th>
            <th scope="col" className="measure-number">
              {facts?.title ?? "Events"}
            </th>
            <th scope="col">Invariants</th>
          </tr>
        </thead>
        <tbody>
          {outcomes.map((outcome) => (
            <tr key={outcome.seed}>
              <th scope="row">
                <button type="button" className="button" onClick={() => onOpen(outcome.seed)}>
                  Open seed {outcome.seed}
                </button>
              </th>
              <td className="number measure-number">{writeFigure(outcome, facts)}</td>
              <td>{verdictOf(outcome)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </details>
  );
}

function writeFigure({ figures, events }: TrialOutcome, facts: MetricFacts | undefined): string {
  if (facts === undefined) return formatNumber(events);
  const value = figures[facts.id];
  return value === null ? "–" : writeValue(value, facts.unit);
}

function verdictOf({ violation }: TrialOutcome): string {
  return violation === null ? "all hold" : `${violation.checker} at ${formatTime(violation.atUs)}`;
}
