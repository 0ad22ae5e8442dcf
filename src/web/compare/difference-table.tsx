/** The metrics of runs A and B at the compared time, and their difference. */

import type { DifferenceRow } from "../../host/compare-protocol.ts";
import { PlainTable } from "../parts/plain-table.tsx";
import type { SpecDifference } from "../state/compare-messages.ts";
import { formatCount, formatNumber, formatTime } from "../widgets/format.ts";

const COUNT_MAX = 10_000_000;

export function DifferenceTable({
  rows,
  atUs,
}: {
  readonly rows: readonly DifferenceRow[];
  readonly atUs: number;
}) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard.
    <section className="card compare-table" aria-label="Difference table" tabIndex={0}>
      <PlainTable
        caption={`Metrics of both runs at ${formatTime(atUs)}`}
        rows={rows}
        rowId={({ id }) => id}
        rowData={({ absolute }) => ({ "data-same": absolute === 0 })}
        columns={[
          { title: "metric", cell: ({ title }) => title },
          { title: "A", cell: ({ a, unit }) => figureText(a, unit) },
          { title: "B", cell: ({ b, unit }) => figureText(b, unit) },
          { title: "B − A", cell: (row) => changeText(row) },
          { title: "relative", cell: (row) => relativeText(row) },
        ]}
      />
    </section>
  );
}

/** What was changed, one line each. */
export function SpecTable({ differences }: { readonly differences: readonly SpecDifference[] }) {
  return (
    <PlainTable
      className="card compare-spec"
      caption="Setting"
      rows={differences}
      rowId={({ title }) => title}
      columns={[
        { title: "in the runs", cell: ({ title }) => title },
        { title: "A", cell: ({ a }) => a },
        { title: "B", cell: ({ b }) => b },
      ]}
    />
  );
}

function figureText(value: number | null, unit: string): string {
  if (value !== null && Number.isInteger(value) && Math.abs(value) < COUNT_MAX && unit === "")
    return formatCount(value);
  return formatNumber(value, unit);
}

/** Formats a difference. Percentages differ by percentage points, not per cent. */
export function changeText({ absolute, unit }: DifferenceRow): string {
  if (absolute === null) return formatNumber(null);
  if (absolute === 0) return "same";
  const sign = absolute > 0 ? "+" : "";
  return sign + figureText(absolute, unit === "%" ? "points" : unit);
}

export function relativeText({ absolute, relative }: DifferenceRow): string {
  if (absolute === 0) return "";
  if (relative === null) return formatNumber(null);
  return (relative > 0 ? "+" : "") + formatNumber(relative * 100, "%");
}
