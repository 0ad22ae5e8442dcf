/**
 * A chart over virtual time: a titled figure with a readout, a keyboard-accessible plot, and a button for the table view.
 * Pages describe charts as data and never draw one themselves.
 *
 * Invariants
 * - At most four updates a second, whatever the speed of the run; no animation, no smoothing.
 * - At most six lines; the rest is folded into one with its spread.
 * - The axis starts at zero, or the chart says that it does not.
 * - The faults of the run are marked, each with a band until it ends.
 * - The height is the same before and after the first sample.
 */
import { useMemo } from "react";
import { type Fault, joinFaults } from "../../analysis/faults/fault.ts";
import { useRun } from "../state/hooks.ts";
import { EmptyState } from "../widgets/empty-state.tsx";
import { formatNumber } from "../widgets/format.ts";
import { ChartFigure } from "./chart-figure.tsx";
import { useChartCursor } from "./chart-group.tsx";
import { ChartPicture } from "./chart-picture.tsx";
import { ChartReadout } from "./chart-readout.tsx";
import { ChartTable } from "./chart-table.tsx";
import type { ChartData, Ghost } from "./chart-types.ts";
import { foldLines } from "./fold-lines.ts";
import { withGhost } from "./ghost.ts";
import type { ValueFormat } from "./readout.ts";
import { CHART_INTERVAL_MS, useThrottled } from "./use-throttled.ts";

export interface ChartProps {
  readonly title: string;
  /** Unit of the values, on the axis and after every number. */
  readonly unit: string;
  readonly hint?: string;
  readonly data: ChartData;
  readonly height?: number;
  /** Why there is nothing to draw yet and what will come. */
  readonly empty: { readonly title: string; readonly reason: string };
  /** Writes a value without its unit; by default with three significant digits. */
  readonly format?: ValueFormat;
  /** The same curves of the run this one is compared with; drawn behind. */
  readonly ghost?: Ghost | null;
  /** False where the time axis is not that of the open run, whose faults are then not marked. */
  readonly isOfOpenRun?: boolean;
}

const HEIGHT = 168;
const plainNumber: ValueFormat = (value) => formatNumber(value);

export function Chart(props: ChartProps) {
  const { title, unit, hint, height = HEIGHT, empty } = props;
  const ghost = props.ghost ?? null;
  const given = useMemo(() => ({ data: props.data, ghost }), [props.data, ghost]);
  const latest = useThrottled(given, CHART_INTERVAL_MS, ghost === null);
  const isOfOpenRun = props.isOfOpenRun ?? true;
  const faults = useRun((run) => (isOfOpenRun ? run.faults : undefined));
  const data = useMemo(
    () => withFaults(withGhost(foldData(latest.data), latest.ghost), faults ?? []),
    [latest, faults],
  );
  const cursor = useChartCursor();
  const format = props.format ?? plainNumber;
  const picture = { title, unit, data, height, format };
  if (!hasValues(data)) {
    return (
      <ChartFigure title={title} hint={chartHint(hint, data)}>
        <div className="chart-empty" style={{ minHeight: height }}>
          <EmptyState title={empty.title} reason={empty.reason} />
        </div>
      </ChartFigure>
    );
  }
  return (
    <ChartFigure
      title={title}
      hint={chartHint(hint, data)}
      legend={<ChartReadout data={data} cursor={cursor} format={format} unit={unit} />}
      table={<ChartTable {...picture} />}
    >
      <ChartPicture {...picture} cursor={cursor} />
    </ChartFigure>
  );
}

/** Adds the faults as marks. Links cut together at the same instant share one mark. */
function withFaults(data: ChartData, faults: readonly Fault[]): ChartData {
  if (faults.length === 0) return data;
  const marks = joinFaults(faults).map(({ label, fromUs, toUs }) => ({
    id: `fault ${fromUs} ${label}`,
    label,
    atS: fromUs / 1e6,
    faultUntilS: (toUs ?? Number.POSITIVE_INFINITY) / 1e6,
  }));
  return { ...data, marks: [...data.marks, ...new Map(marks.map((mark) => [mark.id, mark])).values()] };
}

function foldData(data: ChartData): ChartData {
  const folded = foldLines(data.lines);
  if (folded.band === null) return data;
  return { ...data, lines: folded.lines, bands: [...data.bands, folded.band] };
}

function hasValues(data: ChartData): boolean {
  return data.timeS.length > 0 && data.lines.some((line) => line.values.some((value) => value !== null));
}

function chartHint(hint: string | undefined, data: ChartData): string {
  const { kind, zeroBased, categories } = data.scale;
  const axis =
    categories !== null ? "" : kind === "log" ? "log axis" : zeroBased ? "" : "axis does not start at 0";
  return [hint ?? "", axis].filter((part) => part !== "").join(" · ");
}
