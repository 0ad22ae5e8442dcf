/**
 * Lines, bands and marks over virtual time. Recharts tracks the pointer and mirrors it in the charts of the same
 * `syncId`; the values are shown by the readout above the plot, where they cover no data.
 */

import { type ComponentProps, memo, type ReactNode, useEffect, useMemo } from "react";
import {
  Area,
  CartesianGrid,
  ComposedChart,
  Line,
  ReferenceArea,
  ReferenceLine,
  Tooltip,
  useActiveTooltipLabel,
  XAxis,
  YAxis,
} from "recharts";
import { useStore } from "zustand";
import type { ChartData, ChartMark } from "../chart-types.ts";
import { type ChartCursorStore, holdingIndex, nearestIndex } from "../cursor.ts";
import { OTHERS_ID } from "../fold-lines.ts";
import { fillTo, LightPlot, type PlotPoint, pathOf, type Scales } from "../light-plot.tsx";
import { GHOST_STYLE, seriesStyle } from "../series-style.ts";
import { CHAR_WIDTH_PX, decadeTicks, roundTicks, tickText, timeTicks } from "../ticks.ts";
import { CHART, fitAxisWidth, GRID, LABEL, LINE, X_AXIS, Y_AXIS } from "./style.ts";
import { thinData } from "./thin.ts";

interface TimePlotProps {
  readonly data: ChartData;
  readonly unit: string;
  readonly width: number;
  readonly height: number;
  readonly cursor: ChartCursorStore;
  /** The pointer is over this plot, and not over another one of its group. */
  readonly isPointed: boolean;
}

const CURSOR = { stroke: "var(--accent)" };
const ACTIVE_DOT = { r: 3.5, stroke: "var(--surface)", strokeWidth: 1 };
const noContent = () => null;
const secondsTick = (timeS: number): string => `${timeS}\u00a0s`;

/** Charts of one group may have different samples, so they are matched by time, as their readouts are. */
function syncBy(
  indexAt: typeof nearestIndex,
): NonNullable<ComponentProps<typeof ComposedChart>["syncMethod"]> {
  return (ticks, { activeLabel }) =>
    indexAt(
      ticks.map(({ value }) => Number(value)),
      Number(activeLabel),
    ) ?? -1;
}

const SYNC_NEAREST = syncBy(nearestIndex);
const SYNC_HOLDING = syncBy(holdingIndex);

export const TimePlot = memo(function TimePlot(props: TimePlotProps): ReactNode {
  const { data, unit, width, height, cursor, isPointed } = props;
  const rows = useMemo(() => rowsOf(thinData(data)), [data]);
  const { fromS, toS, axis, axisWidth, plotWidth, ticksS } = layOut(data, rows, width, height);
  return (
    <ComposedChart
      {...CHART}
      {...{ width, height }}
      data={rows}
      syncId={cursor.getState().syncId}
      syncMethod={data.stepped ? SYNC_HOLDING : SYNC_NEAREST}
    >
      <CartesianGrid {...GRID} />
      <XAxis
        {...X_AXIS}
        dataKey="timeS"
        type="number"
        domain={[fromS, toS]}
        ticks={ticksS}
        interval={0}
        tickFormatter={secondsTick}
      />
      <YAxis
        {...Y_AXIS}
        domain={axis.range}
        ticks={axis.ticks}
        scale={axis.isLog ? "log" : "linear"}
        tickFormatter={axis.textOf}
        width={axisWidth}
      />
      <text {...LABEL} x={0} y={10} fill="var(--text-hint)">
        {unit}
      </text>
      <Series data={data} rows={rows} />
      <Marks marks={data.marks} {...{ fromS, toS, plotWidth }} />
      <Tooltip content={noContent} cursor={!data.stepped && CURSOR} isAnimationActive={false} />
      <Cursor cursor={cursor} isPointed={isPointed} stepped={data.stepped} />
    </ComposedChart>
  );
});

function Marks(props: MarksProps): ReactNode {
  const { marks, fromS, toS } = props;
  return (
    <>
      {marks.map(({ id, atS, faultUntilS = atS }) => {
        const [x1, x2] = [Math.max(atS, fromS), Math.min(faultUntilS, toS)];
        return x1 < x2 && <ReferenceArea key={id} {...{ x1, x2 }} {...FAULT_BAND} />;
      })}
      {placeMarks(props).map(({ id, atS, label, style, dx }) => (
        <ReferenceLine
          key={id}
          x={atS}
          {...style.line}
          label={dx !== null && { ...LABEL, ...style.label, dx, value: label, position: "top" }}
        />
      ))}
    </>
  );
}

function Series({ data, rows }: { readonly data: ChartData; readonly rows: readonly Row[] }): ReactNode {
  const type = data.stepped ? "stepAfter" : "linear";
  return (
    <>
      {data.bands.map(({ id }, index) => (
        <Area
          key={id}
          {...LINE}
          type={type}
          dataKey={`bands[${index}]`}
          stroke="none"
          {...bandStyle(id)}
          activeDot={false}
        />
      ))}
      {[...data.lines, ...(data.ghosts ?? [])].map(({ id }, index) => {
        const isGhost = index >= data.lines.length;
        const { colour, dash } = isGhost ? GHOST_STYLE : seriesStyle(data.lines, index);
        return (
          <Line
            key={id}
            {...LINE}
            type={type}
            dataKey={`values[${index}]`}
            stroke={colour}
            strokeDasharray={dash}
            activeDot={isGhost ? false : ACTIVE_DOT}
            // A line through one sample is invisible.
            dot={!isGhost && isLoneSample(rows, index) && { r: 2, fill: colour, strokeDasharray: "none" }}
            zIndex={isGhost ? 350 : 400}
          />
        );
      })}
    </>
  );
}

interface CursorProps extends Pick<TimePlotProps, "cursor" | "isPointed"> {
  readonly stepped: boolean;
}

/**
 * Reports the sample under the pointer to the readouts. Draws the cursor where the tooltip cannot: when the keyboard moves
 * it, and on a step line, where it may lie between two samples.
 */
function Cursor({ cursor, isPointed, stepped }: CursorProps): ReactNode {
  const pointedS = useActiveTooltipLabel();
  const drawnS = useStore(cursor, ({ atS, speaking }) => (speaking !== null || stepped ? atS : null));
  useEffect(() => {
    if (isPointed && pointedS !== undefined) cursor.setState({ atS: Number(pointedS), speaking: null });
  }, [cursor, isPointed, pointedS]);
  return drawnS === null ? null : <ReferenceLine {...CURSOR} x={drawnS} />;
}

const bandStyle = (id: string) => ({
  fill: id === OTHERS_ID ? "var(--text-hint)" : "var(--series-1)",
  fillOpacity: 0.15,
});

function isLoneSample(rows: readonly Row[], index: number): boolean {
  return rows.filter(({ values }) => values[index] !== null).length === 1;
}

/** The same chart by the light renderer, without its cursor. */
export const LightTimePlot = memo(function LightTimePlot(
  props: Omit<TimePlotProps, "cursor" | "isPointed">,
): ReactNode {
  const { data, unit, width, height } = props;
  const rows = rowsOf(thinData(data));
  const { fromS, toS, axis, axisWidth, plotWidth, ticksS } = layOut(data, rows, width, height);
  const [top, bottom] = [CHART.margin.top, height - X_AXIS.height];
  const lines = [...data.lines, ...(data.ghosts ?? [])].map(({ id }, index) => ({
    ...(index < data.lines.length ? seriesStyle(data.lines, index) : GHOST_STYLE),
    label: `${index} ${id}`,
    width: LINE.strokeWidth,
    points: rows.map(({ timeS, values }): PlotPoint => [timeS, values[index] ?? null]),
  }));
  return (
    <svg className="chart-sketch" {...{ width, height }} aria-hidden="true">
      <text {...LABEL} y={10} fill="var(--text-hint)">
        {unit}
      </text>
      <LightPlot
        box={{ left: axisWidth, right: axisWidth + plotWidth, top, bottom }}
        spanS={[fromS, toS]}
        range={axis.range}
        isLog={axis.isLog}
        isStepped={data.stepped}
        ticks={axis.ticks.map((value) => [value, axis.textOf(value)])}
        times={ticksS.map((atS) => [atS, "middle"])}
        lines={lines}
      >
        {({ xOf, yOf }) => (
          <>
            {data.bands.map(({ id }, index) => (
              <path
                key={id}
                {...bandStyle(id)}
                fillRule="evenodd"
                d={traceBand(rows, index, { xOf, yOf }, data.stepped)}
              />
            ))}
            {data.marks.map(({ id, atS, faultUntilS = atS }) => (
              <path
                key={id}
                {...FAULT_BAND}
                d={`M${xOf(atS)} ${top}H${xOf(faultUntilS)}V${bottom}H${xOf(atS)}`}
              />
            ))}
            {placeMarks({ marks: data.marks, fromS, toS, plotWidth }).map(({ id, atS, label, style, dx }) => (
              <g key={id}>
                <path {...style.line} d={`M${xOf(atS)} ${top}V${bottom}`} />
                {dx !== null && (
                  <text {...LABEL} {...style.label} x={xOf(atS) + dx} y={top - 5} textAnchor="middle">
                    {label}
                  </text>
                )}
              </g>
            ))}
          </>
        )}
      </LightPlot>
    </svg>
  );
});

/** The areas above both edges of a band. The even-odd rule fills what only one of them covers, which is the band. */
function traceBand(rows: readonly Row[], index: number, scales: Scales, isStepped: boolean): string {
  const traceEdge = (side: number): string =>
    pathOf(
      rows.map(({ timeS, bands }) => [timeS, bands[index]?.[side] ?? null]),
      scales,
      Infinity,
      isStepped,
    );
  return fillTo(0, traceEdge(0) + traceEdge(1));
}

// The axes, marks and rows of a chart over time, which Recharts and the light renderer draw alike.

/** `values` holds the lines, then the ghosts. */
interface Row {
  readonly timeS: number;
  readonly values: readonly (number | null)[];
  readonly bands: readonly (readonly [number, number] | null)[];
}

const TICK_DISTANCE_PX = 90;
const MARK = { line: { stroke: "var(--text-hint)", strokeDasharray: "2 3" }, label: {} };
const FAULT = {
  line: { stroke: "var(--danger)", strokeWidth: 1.5 },
  label: { fill: "var(--danger)", fontWeight: 700 },
};
const FAULT_BAND = { fill: "var(--danger)", fillOpacity: 0.08 };

function layOut(data: ChartData, rows: readonly Row[], width: number, height: number) {
  const [fromS, lastS] = data.spanS ?? [data.timeS[0] ?? 0, endOf(data)];
  const toS = lastS > fromS ? lastS : fromS + 1;
  const axis = findValueAxis(data, rows, height < 120 ? 2 : 4);
  const axisWidth = fitAxisWidth([...axis.ticks.map(axis.textOf), " ".repeat(data.axisCharsMin)]);
  const plotWidth = width - axisWidth - CHART.margin.right;
  const ticksS = timeTicks(fromS, toS, Math.max(2, Math.floor(plotWidth / TICK_DISTANCE_PX)));
  return { fromS, toS, axis, axisWidth, plotWidth, ticksS };
}

interface ValueAxis {
  readonly range: readonly [number, number];
  readonly ticks: readonly number[];
  readonly isLog: boolean;
  readonly textOf: (value: number) => string;
}

/** A peak is what a chart over time is read for, so no value is treated as an outlier. */
function findValueAxis({ scale }: ChartData, rows: readonly Row[], steps: number): ValueAxis {
  const { categories } = scale;
  if (categories !== null) {
    const textOf = (index: number): string => categories[index] ?? "";
    return { range: [-0.5, categories.length - 0.5], ticks: [...categories.keys()], isLog: false, textOf };
  }
  const values = rows.flatMap((row) => [...row.values, ...row.bands.flat()]).filter((one) => one !== null);
  const isLog = scale.kind === "log" && values.length > 0 && values.every((value) => value > 0);
  const ticks = isLog
    ? decadeTicks(Math.min(...values), Math.max(...values))
    : roundTicks(scale.zeroBased ? [0, ...values] : values, steps);
  return { range: [ticks[0] ?? 0, ticks.at(-1) ?? 1], ticks, isLog, textOf: tickText };
}

/** The axis ends at the last sample, or at a fault that the next sample has yet to follow. */
function endOf({ timeS, marks }: ChartData): number {
  const lastS = timeS.at(-1) ?? 0;
  const faults = marks.filter(({ atS, faultUntilS }) => faultUntilS !== undefined && atS <= lastS + 1);
  return Math.max(lastS, ...faults.map(({ atS }) => atS));
}

interface MarksProps extends Pick<ChartData, "marks"> {
  readonly fromS: number;
  readonly toS: number;
  readonly plotWidth: number;
}

/** The marks within the axis. `dx` shifts a label, and is null where there is no room for one. */
function placeMarks({ marks, fromS, toS, plotWidth }: MarksProps) {
  const lines = marks.filter(({ atS }) => atS >= fromS && atS <= toS);
  const pxPerS = plotWidth / (toS - fromS);
  const shifts = labelledMarks(lines, pxPerS, toS + CHART.margin.right / pxPerS);
  return lines.map((mark) => {
    const shift = shifts.get(mark.id);
    return {
      ...mark,
      style: mark.faultUntilS === undefined ? MARK : FAULT,
      dx: shift === undefined ? null : -shift,
    };
  });
}

/**
 * The marks whose labels do not overlap, by id, each with how far its label moves left to end at `endS`. Faults win, and
 * then the newest.
 */
export function labelledMarks(
  marks: readonly ChartMark[],
  pxPerS: number,
  endS: number = Number.POSITIVE_INFINITY,
): ReadonlyMap<string, number> {
  const isFault = (mark: ChartMark): number => Number(mark.faultUntilS !== undefined);
  const ranked = marks.toSorted((a, b) => isFault(b) - isFault(a) || b.atS - a.atS || (a.id < b.id ? 1 : -1));
  const shown: { id: string; centrePx: number; halfPx: number; shiftPx: number }[] = [];
  for (const { id, atS, label } of ranked) {
    const halfPx = (label.length * CHAR_WIDTH_PX) / 2 + 4;
    const shiftPx = Math.max(0, halfPx - (endS - atS) * pxPerS);
    const centrePx = atS * pxPerS - shiftPx;
    if (shown.every((other) => Math.abs(other.centrePx - centrePx) >= other.halfPx + halfPx))
      shown.push({ id, centrePx, halfPx, shiftPx });
  }
  return new Map(shown.map(({ id, shiftPx }) => [id, shiftPx]));
}

function rowsOf({ timeS, lines, ghosts = [], bands }: ChartData): Row[] {
  const finite = (value: number | null | undefined) => (Number.isFinite(value) ? (value as number) : null);
  return timeS.map((atS, index) => ({
    timeS: atS,
    values: [...lines, ...ghosts].map(({ values }) => finite(values[index])),
    bands: bands.map((band) => {
      const [low, high] = [finite(band.low[index]), finite(band.high[index])];
      return low === null || high === null ? null : [low, high];
    }),
  }));
}
