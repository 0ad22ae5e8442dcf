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
import { type KeyboardEvent, useId, useMemo, useState } from "react";
import { useStore } from "zustand";
import { type Fault, joinFaults } from "#analysis/faults/fault.ts";
import { formatSeconds } from "#analysis/figures/numbers.ts";
import { useRun } from "../../state/hooks.ts";
import { type PlainColumn, PlainTable } from "../plain-table.tsx";
import { EmptyState } from "../widgets/empty-state.tsx";
import { formatNumber, unbroken } from "../widgets/format.ts";
import { ChartFigure } from "./chart-figure.tsx";
import { useChartCursor } from "./chart-group.tsx";
import type { ChartData, Ghost } from "./chart-types.ts";
import { type ChartCursorStore, isCursorKey, moveIndex } from "./cursor.ts";
import { foldLines } from "./fold-lines.ts";
import { withGhost } from "./ghost.ts";
import { LazyPlot } from "./lazy-plot.tsx";
import {
  cursorTimeText,
  indexAt,
  type Readout,
  readoutAt,
  readoutSentence,
  type ValueFormat,
} from "./readout.ts";
import { GHOST_STYLE, type SeriesStyle, seriesStyle } from "./series-style.ts";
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

// The line above a plot, with the cursor's time and each series' name and value. It doubles as the legend and, unlike a
// tooltip, never covers the data.

interface ChartReadoutProps {
  readonly data: ChartData;
  readonly cursor: ChartCursorStore;
  readonly format: ValueFormat;
  /** Shown here for a single series. With several, it appears once, on the axis. */
  readonly unit: string;
}

function ChartReadout({ data, cursor, format, unit }: ChartReadoutProps) {
  const atS = useStore(cursor, (state) => state.atS);
  const readout = readoutAt(data, atS, format);
  const suffix = readout.values.length > 1 || unit === "" ? "" : `${unit === "%" ? "" : "\u00a0"}${unit}`;
  return (
    <dl className="chart-readout">
      <div className={readout.atCursor ? "chart-readout-time chart-readout-at" : "chart-readout-time"}>
        <dt>{readout.atCursor ? "at" : "latest"}</dt>
        <dd className={data.marks.length > 0 ? "number chart-readout-marked" : "number"}>
          {momentText(readout)}
        </dd>
      </div>
      {readout.values.map((value, index) => (
        <div key={value.id} className="chart-readout-value">
          <dt>
            <LineSample style={seriesStyle(readout.values, index)} />
            {value.label}
          </dt>
          <dd className="number">{value.text + suffix}</dd>
        </div>
      ))}
      {readout.ghosts.map((value) => (
        <div key={value.id} className="chart-readout-value chart-readout-ghost">
          <dt>
            <LineSample style={GHOST_STYLE} />
            {value.label}
          </dt>
          <dd className="number">{value.text === format(null) ? value.text : value.text + suffix}</dd>
        </div>
      ))}
    </dl>
  );
}

/** The time and its marks share one fixed-width slot, so that the layout does not shift as the cursor moves. */
function momentText({ timeS, marks }: Readout): string {
  return timeS === null ? "no sample" : [cursorTimeText(timeS), ...marks].join(" · ");
}

function LineSample({ style }: { readonly style: SeriesStyle }) {
  return (
    <svg
      className="chart-sample"
      width="18"
      height="8"
      viewBox="0 0 18 8"
      aria-hidden="true"
      focusable="false"
    >
      <line x1="0" y1="4" x2="18" y2="4" stroke={style.colour} strokeWidth="2" strokeDasharray={style.dash} />
    </svg>
  );
}

// A chart's table view: the same samples, newest first, with a column for marks.

/** The row limit. A note below the table says what is left out. */
const ROWS_MAX = 200;

interface ChartTableProps {
  readonly title: string;
  readonly unit: string;
  readonly data: ChartData;
  readonly height: number;
  readonly format: ValueFormat;
}

function ChartTable({ title, unit, data, height, format }: ChartTableProps) {
  const count = data.timeS.length;
  const shown = Array.from({ length: Math.min(ROWS_MAX, count) }, (_, n) => count - 1 - n);
  const cut = count > ROWS_MAX ? `, the newest ${ROWS_MAX} of ${count} samples` : "";
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard.
    <section className="chart-table" aria-label={`${title} as a table`} tabIndex={0} style={{ height }}>
      <PlainTable
        caption={`${title}, values in ${unit}, newest first${cut}`}
        hidesCaption
        columns={columnsOf(data, unit, format)}
        rows={shown}
        rowId={(index) => index}
      />
    </section>
  );
}

/** A row is the index of a sample. */
function columnsOf(data: ChartData, unit: string, format: ValueFormat): readonly PlainColumn<number>[] {
  const timeOf = (index: number): number => data.timeS[index] ?? 0;
  const marksOf = (index: number): string => readoutAt(data, timeOf(index), format).marks.join(", ");
  return [
    { title: "time", cell: (index) => unbroken(formatSeconds(timeOf(index))) },
    ...[...data.lines, ...(data.ghosts ?? [])].map(({ label, values }) => ({
      title: unit === "" ? label : `${label} (${unit})`,
      cell: (index: number) => format(values[index] ?? null),
    })),
    ...data.bands.map(({ label, low, high }) => ({
      title: `${label}: lowest to highest`,
      cell: (index: number) => `${format(low[index] ?? null)} to ${format(high[index] ?? null)}`,
    })),
    ...(data.marks.length > 0 ? [{ title: "event", cell: marksOf }] : []),
  ];
}

// The interactive part of a chart: a slider over virtual time that wraps the plot, for pointer and keyboard.
//
// Keys: left and right move by a sample, page keys by ten, Home and End to the ends, Escape clears the cursor.
// Invariant: only the chart with keyboard focus announces to screen readers; the others just show the same time.

interface ChartPictureProps {
  readonly title: string;
  readonly unit: string;
  readonly data: ChartData;
  readonly height: number;
  readonly cursor: ChartCursorStore;
  readonly format: ValueFormat;
}

function ChartPicture({ title, unit, data, height, cursor, format }: ChartPictureProps) {
  const [isPointed, setPointed] = useState(false);
  const id = useId();
  const atS = useStore(cursor, (state) => state.atS);
  const speaking = useStore(cursor, (state) => state.speaking === id);
  const index = indexAt(data, atS);
  const timeS = index === null ? null : (data.timeS[index] ?? null);
  const clear = () => cursor.setState({ atS: null, speaking: null });
  const onKeyDown = (event: KeyboardEvent<HTMLDivElement>) => {
    if (event.key === "Escape" && atS !== null) {
      event.preventDefault();
      event.stopPropagation();
      clear();
    }
    if (!isCursorKey(event.key) || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    event.stopPropagation();
    const target = moveIndex(atS === null ? null : index, event.key, data.timeS.length);
    if (target !== null) cursor.setState({ atS: data.timeS[target] ?? null, speaking: id });
  };
  return (
    <>
      <div
        className="chart-slider"
        role="slider"
        tabIndex={0}
        aria-label={`${title}: time cursor`}
        aria-orientation="horizontal"
        aria-valuemin={data.timeS[0] ?? 0}
        aria-valuemax={data.timeS.at(-1) ?? 0}
        aria-valuenow={timeS ?? data.timeS.at(-1) ?? 0}
        aria-valuetext={timeS === null ? "no sample here" : cursorTimeText(timeS)}
        onPointerEnter={() => setPointed(true)}
        onPointerLeave={() => {
          setPointed(false);
          clear();
        }}
        onKeyDown={onKeyDown}
        onBlur={clear}
      >
        <LazyPlot
          height={height}
          isPlottedLive={isPointed || atS !== null}
          sketch={({ LightTimePlot }, width) => <LightTimePlot {...{ data, unit, width, height }} />}
        >
          {({ TimePlot }, width) => <TimePlot {...{ data, unit, width, height, cursor, isPointed }} />}
        </LazyPlot>
      </div>
      <p className="visually-hidden" aria-live="polite">
        {speaking ? readoutSentence(readoutAt(data, atS, format), unit) : ""}
      </p>
    </>
  );
}
