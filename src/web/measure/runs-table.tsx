/** Every single run of a measurement, each with the button that opens it: the keyboard's way to the dots. */

import type { MetricFacts } from "../../analysis/experiments/metric-list.ts";
import type { TrialOutcome } from "../../analysis/experiments/order.ts";
import { PlainTable } from "../parts/plain-table.tsx";
import { formatNumber, formatTime } from "../widgets/format.ts";
import { writeValue } from "./messages.ts";
import type { OutcomesProps } from "./metrics-table.tsx";
import { useFigures } from "./use-figures.ts";

export function RunsTable({ outcomes, figure, onOpen }: OutcomesProps) {
  const facts = useFigures().find(({ id }) => id === figure);
  return (
    <details className="measure-runs">
      <summary>All runs ({outcomes.length})</summary>
      <PlainTable
        className="measure-table"
        caption="All runs of this experiment"
        hidesCaption
        rows={outcomes}
        rowId={({ seed }) => seed}
        columns={[
          {
            title: "Run",
            cell: ({ seed }) => (
              <button type="button" className="button" onClick={() => onOpen(seed)}>
                Open seed {seed}
              </button>
            ),
          },
          {
            title: facts?.title ?? "Events",
            className: "measure-number",
            cellClassName: "number",
            cell: (outcome) => writeFigure(outcome, facts),
          },
          { title: "Invariants", cell: verdictOf },
        ]}
      />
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
