/** Lines that fill their whole box, for rows whose time axis, labels and cursor are drawn once around them. */
import { memo, type ReactNode } from "react";
import { Area, ComposedChart, XAxis, YAxis } from "recharts";
import { pathOf, runsOf } from "./paths.ts";
import { LINE } from "./style.ts";

/** A solid line is the row's figure, and a dashed one its context. */
const findStrokeWidth = (dash: string | undefined): number =>
  dash && dash !== "none" ? LINE.strokeWidth : 2.25;

export interface RowPlotLine {
  readonly name: string;
  readonly colour: string;
  readonly dash: string;
  readonly isFilled: boolean;
  /** Both from 0 to 1, from the bottom left corner. */
  readonly points: readonly { readonly x: number; readonly y: number | null }[];
}

interface RowPlotProps {
  readonly lines: readonly RowPlotLine[];
  readonly isStepped: boolean;
  readonly width: number;
  readonly height: number;
}

const FILL_OPACITY = 0.12;
const NO_MARGIN = { top: 0, right: 0, bottom: 0, left: 0 };
const AXIS = { type: "number", hide: true, domain: [0, 1], allowDataOverflow: true } as const;

export const RowPlot = memo(function RowPlot({ lines, isStepped, width, height }: RowPlotProps): ReactNode {
  return (
    <ComposedChart {...{ width, height }} margin={NO_MARGIN} accessibilityLayer={false}>
      <XAxis {...AXIS} dataKey="x" />
      <YAxis {...AXIS} />
      {lines.map(({ name, colour, dash, isFilled, points }) => (
        <Area
          key={name}
          {...LINE}
          strokeWidth={findStrokeWidth(dash)}
          data={points}
          dataKey="y"
          type={isStepped ? "stepAfter" : "linear"}
          activeDot={false}
          stroke={colour}
          strokeDasharray={dash}
          fill={colour}
          fillOpacity={isFilled ? FILL_OPACITY : 0}
        />
      ))}
    </ComposedChart>
  );
});

/** A `RowPlot` as plain SVG, which stands in during a drag and at full speed. */
export function RowSketch({ lines, isStepped, width, height }: RowPlotProps): ReactNode {
  return (
    <svg className="chart-sketch" {...{ width, height }} aria-hidden="true">
      {lines.map(({ name, colour, dash, isFilled, points }) => {
        const runs = runsOf(
          points.map(({ x, y }) => (y === null ? null : [x * width, (1 - y) * height])),
          isStepped,
        );
        return (
          <g key={name}>
            {isFilled && (
              <path
                d={runs.map((run) => `${pathOf([run])}V${height}H${run[0]?.[0]}`).join("")}
                fill={colour}
                fillOpacity={FILL_OPACITY}
              />
            )}
            <path
              d={pathOf(runs)}
              fill="none"
              stroke={colour}
              strokeWidth={findStrokeWidth(dash)}
              strokeDasharray={dash}
            />
          </g>
        );
      })}
    </svg>
  );
}
