/** The axes, marks and rows of a chart over time, which Recharts and the light renderer draw alike. */
import type { ChartData, ChartMark } from "../chart-types.ts";
import { CHAR_WIDTH_PX, decadeTicks, roundTicks, tickText, timeTicks } from "../ticks.ts";
import { CHART, fitAxisWidth } from "./style.ts";

/** `values` holds the lines, then the ghosts. */
export interface Row {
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
export const FAULT_BAND = { fill: "var(--danger)", fillOpacity: 0.08 };

export function layOut(data: ChartData, rows: readonly Row[], width: number, height: number) {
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

export interface MarksProps extends Pick<ChartData, "marks"> {
  readonly fromS: number;
  readonly toS: number;
  readonly plotWidth: number;
}

/** The marks within the axis. `dx` shifts a label, and is null where there is no room for one. */
export function placeMarks({ marks, fromS, toS, plotWidth }: MarksProps) {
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

export function rowsOf({ timeS, lines, ghosts = [], bands }: ChartData): Row[] {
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
