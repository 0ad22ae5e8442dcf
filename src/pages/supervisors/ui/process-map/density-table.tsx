/** The picture as tables: how the values are spread, and the cells that stand out. */

import type { DensityAssigns, DensityProbe } from "../../../../host/assigns/views.ts";
import { PlainTable } from "../../../../web/parts/plain-table.tsx";
import { formatCount } from "../../../../web/widgets/format.ts";
import { MEASURE_TITLE, STATES, statesText, valueText } from "./density-messages.ts";

export interface DensityTableProps {
  readonly density: DensityAssigns;
  readonly onGo: (cell: DensityProbe) => void;
}

export function DensityTable({ density, onGo }: DensityTableProps) {
  const { summary } = density;
  return (
    <section className="ruled density-tables" aria-label="Process map as tables">
      <p className="density-tables-about">
        {formatCount(density.shown)} of {formatCount(density.total)} processes are in view; a cell covers{" "}
        {density.raster.cell} × {density.raster.cell} slots.
      </p>
      {summary === null ? (
        <p className="density-tables-about">Counting…</p>
      ) : (
        <>
          <Spread density={density} />
          <TopCells density={density} onGo={onGo} />
        </>
      )}
    </section>
  );
}

function Spread({ density: { measure, states, summary } }: { readonly density: DensityAssigns }) {
  const rows =
    measure === "state"
      ? STATES.map((state) => [state, formatCount(states[state] ?? 0)] as const)
      : (summary?.quantiles ?? []).map(
          ({ share, value }) => [quantileName(share), valueText(measure, value)] as const,
        );
  return (
    <PlainTable<readonly [string, string]>
      caption={measure === "state" ? "Processes by state" : `${MEASURE_TITLE[measure]}, distribution`}
      columns={[{ cell: ([name]) => name }, { cell: ([, value]) => value, className: "number" }]}
      rows={rows}
      rowId={([name]) => name}
    />
  );
}

function quantileName(share: number): string {
  if (share === 0) return "least";
  if (share === 1) return "most";
  return share === 0.5 ? "median" : `${Math.round(100 * share)}th percentile`;
}

function TopCells({ density, onGo }: DensityTableProps) {
  const { measure, summary } = density;
  return (
    <PlainTable
      caption="Outlier cells"
      rows={summary?.cells ?? []}
      rowId={({ x, y }) => `${x} ${y}`}
      columns={[
        {
          title: "Cell",
          cell: (cell) => (
            <button type="button" className="link-button density-go" onClick={() => onGo(cell)}>
              {cell.count === 1 ? (cell.top?.pid ?? cell.first) : `${cell.first} …`}
            </button>
          ),
        },
        { title: "Alive", className: "number", cell: ({ count }) => formatCount(count) },
        {
          title: measure === "state" ? "States" : "Range",
          className: "number",
          cell: (cell) => cellText(density, cell),
        },
      ]}
    />
  );
}

function cellText({ measure }: DensityAssigns, { least, most, states }: DensityProbe): string {
  if (least === null || most === null) return statesText(states);
  if (least === most) return valueText(measure, most);
  return `${valueText(measure, least)} to ${valueText(measure, most)}`;
}
