/**
 * The drawing of a chart: axes, grid, lines and bands, placed by the frame, so that overlay and drawing agree to the
 * pixel. The only file that knows recharts.
 *
 * Of recharts we take the shapes. Its whole chart would find out again what the frame already says, and would make a
 * lens with ten charts wait for most of a second.
 *
 * Invariants: no animation, no pointer handling, no focus (the chart around it has those).
 */
import { memo } from "react";
import { Curve, type CurveProps, Surface } from "recharts";
import type { ChartData } from "./chart-types.ts";
import { OTHERS_ID } from "./fold-lines.ts";
import { type PlotFrame, xToPx, yToPx } from "./plot-frame.ts";
import { GHOST_STYLE, type SeriesStyle, seriesStyle } from "./series-style.ts";

export interface PlotProps {
  readonly data: ChartData;
  readonly frame: PlotFrame;
}

type Values = readonly (number | null)[];

const TICK_SIZE = 4;
const LABEL_GAP = 6;

export const Plot = memo(function Plot({ data, frame }: PlotProps) {
  const type = data.stepped ? "stepAfter" : "linear";
  const points = (values: Values) => pointsOf(data.timeS, values, frame);
  return (
    <Surface width={frame.width} height={frame.height} aria-hidden="true" className="chart-plot">
      <ValueAxis frame={frame} />
      <TimeAxis frame={frame} />
      {data.bands.map((band) => (
        <Curve
          key={band.id}
          type={type}
          points={points(band.high)}
          baseLine={points(band.low)}
          fill={band.id === OTHERS_ID ? "var(--text-hint)" : "var(--series-1)"}
          fillOpacity={0.15}
        />
      ))}
      {(data.ghosts ?? []).map((line) => (
        <PlotLine key={line.id} type={type} points={points(line.values)} style={GHOST_STYLE} />
      ))}
      {data.lines.map((line, index) => (
        <PlotLine
          key={line.id}
          type={type}
          points={points(line.values)}
          style={seriesStyle(data.lines, index)}
        />
      ))}
    </Surface>
  );
});

function PlotLine({
  style,
  ...curve
}: Pick<CurveProps, "type" | "points"> & { readonly style: SeriesStyle }) {
  return (
    <Curve {...curve} fill="none" stroke={style.colour} strokeWidth={1.5} strokeDasharray={style.dash} />
  );
}

/** A line across the plot for each tick, its label on the left. */
function ValueAxis({ frame }: { readonly frame: PlotFrame }) {
  const { left, right, width, y } = frame;
  return (
    <g textAnchor="end">
      {y.ticks.map((tick, index) => {
        const atPx = yToPx(frame, tick);
        return (
          <g key={tick}>
            <line x1={left} x2={width - right} y1={atPx} y2={atPx} />
            <text x={left - LABEL_GAP} y={atPx} dy="0.355em">
              {y.labels[index]}
            </text>
          </g>
        );
      })}
    </g>
  );
}

function TimeAxis({ frame }: { readonly frame: PlotFrame }) {
  const { left, right, width, x } = frame;
  const top = frame.height - frame.bottom;
  return (
    <g textAnchor="middle">
      <line x1={left} x2={width - right} y1={top} y2={top} />
      {x.ticks.map((tick, index) => {
        const atPx = xToPx(frame, tick);
        return (
          <g key={tick}>
            <line x1={atPx} x2={atPx} y1={top} y2={top + TICK_SIZE} />
            <text x={atPx} y={top + LABEL_GAP} dy="0.71em">
              {x.labels[index]} s
            </text>
          </g>
        );
      })}
    </g>
  );
}

/** Where the samples lie; a sample without a value interrupts the line. */
function pointsOf(timeS: readonly number[], values: Values, frame: PlotFrame) {
  return timeS.map((atS, index) => {
    const value = values[index] ?? null;
    return { x: xToPx(frame, atS), y: value === null ? null : yToPx(frame, value) };
  });
}
