/**
 * A `TimePlot` as plain SVG, without cursor and mark labels. It stands in during a drag and at full speed, because redrawing
 * one plot with recharts takes as long as the whole rest of a page.
 */
import type { ReactNode } from "react";
import { getNiceTickValues } from "recharts";
import { OTHERS_ID } from "../fold-lines.ts";
import { GHOST_STYLE, seriesStyle } from "../series-style.ts";
import { CHART, GRID, LABEL, LINE, X_AXIS } from "./style.ts";
import { thinData } from "./thin.ts";
import {
  layOut,
  markStyleOf,
  type Row,
  rowsOf,
  type TimePlotProps,
  valueAxis,
  valueRange,
} from "./time-plot.tsx";

type Props = Pick<TimePlotProps, "data" | "unit" | "width" | "height">;
type Point = readonly [x: number, y: number];

const TICK_TEXT = { ...LABEL, fill: "var(--text-hint)" };

export function TimeSketch({ data, unit, width, height }: Props): ReactNode {
  const rows = rowsOf(thinData(data));
  const { fromS, toS, axisWidth, plotWidth, ticksS, tickCount } = layOut(data, width, height);
  const [top, bottom] = [CHART.margin.top, height - X_AXIS.height];
  const { ticks, textOf, shareOf } = valueScale(data, rows, tickCount);
  const x = (atS: number) =>
    axisWidth + (plotWidth * (Math.min(toS, Math.max(fromS, atS)) - fromS)) / (toS - fromS);
  const y = (value: number) => bottom - (bottom - top) * shareOf(value);
  const runs = (read: (row: Row) => number | null | undefined) => runsOf(rows, read, data.stepped, { x, y });
  return (
    <svg {...{ width, height }} aria-hidden="true">
      <text {...TICK_TEXT} y={10}>
        {unit}
      </text>
      <path
        {...{ stroke: GRID.stroke }}
        d={ticks.map((at) => `M${axisWidth},${y(at)}h${plotWidth}`).join("")}
      />
      {ticks.map((at) => (
        <text key={at} {...TICK_TEXT} x={axisWidth - 8} y={y(at) + 4} textAnchor="end">
          {textOf(at)}
        </text>
      ))}
      {ticksS.map((atS) => (
        <text key={atS} {...TICK_TEXT} x={x(atS)} y={bottom + 15} textAnchor="middle">{`${atS}\u00a0s`}</text>
      ))}
      {data.bands.map(({ id }, index) => {
        const [lows = [], highs = []] = [0, 1].map((side) => runs(({ bands }) => bands[index]?.[side]));
        const d = pathOf(lows.map((low, at) => [...low, ...(highs[at] ?? []).toReversed()]));
        return (
          <path
            key={id}
            d={d}
            fill={id === OTHERS_ID ? "var(--text-hint)" : "var(--series-1)"}
            opacity={0.15}
          />
        );
      })}
      {[...data.lines, ...(data.ghosts ?? [])].map(({ id }, index) => {
        const { colour, dash } = index < data.lines.length ? seriesStyle(data.lines, index) : GHOST_STYLE;
        const d = pathOf(runs(({ values }) => values[index]));
        return (
          <path
            key={id}
            d={d}
            fill="none"
            stroke={colour}
            strokeWidth={LINE.strokeWidth}
            strokeDasharray={dash}
          />
        );
      })}
      {data.marks
        .filter(({ atS }) => atS >= fromS && atS <= toS)
        .map((mark) => (
          <path key={mark.id} {...markStyleOf(mark).line} d={`M${x(mark.atS)},${top}V${bottom}`} />
        ))}
    </svg>
  );
}

/** The ticks that recharts chooses for the same axis, and a value's height from 0 to 1. */
function valueScale(data: Props["data"], rows: readonly Row[], tickCount: number) {
  const axis = valueAxis(data, rows);
  const extremes = valueRange(rows);
  const [from, to] = (axis.domain as readonly (number | "auto")[]).map((end, side) =>
    end === "auto" ? extremes[side] : end,
  ) as [number, number];
  const given = axis.ticks as readonly number[] | undefined;
  const ticks = given ?? getNiceTickValues([from, to], tickCount, true, "snap125");
  const warp = axis.scale === "log" ? Math.log : (value: number) => value;
  const [low, high] = given ? [warp(from), warp(to)] : [ticks[0] ?? from, ticks.at(-1) ?? to];
  return {
    ticks,
    textOf: (value: number) => axis.tickFormatter?.(value, 0),
    shareOf: (value: number) => (warp(value) - low) / (high - low || 1),
  };
}

/** The points of a series, split where a value is missing. */
function runsOf(
  rows: readonly Row[],
  read: (row: Row) => number | null | undefined,
  isStepped: boolean,
  scale: Record<"x" | "y", (value: number) => number>,
): Point[][] {
  const runs: Point[][] = [];
  let run: Point[] = [];
  for (const row of rows) {
    const value = read(row) ?? null;
    if (value === null) {
      run = [];
      continue;
    }
    const [x, last] = [scale.x(row.timeS), run.at(-1)];
    if (last === undefined) runs.push(run);
    else if (isStepped) run.push([x, last[1]]);
    run.push([x, scale.y(value)]);
  }
  return runs;
}

function pathOf(runs: readonly (readonly Point[])[]): string {
  const tenths = (value: number) => Math.round(10 * value) / 10;
  return runs.map((run) => `M${run.map(([x, y]) => `${tenths(x)},${tenths(y)}`).join("L")}`).join("");
}
