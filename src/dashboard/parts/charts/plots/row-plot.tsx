/** Lines that fill their whole box, for rows whose time axis, labels and cursor are drawn once around them. */
import { memo, type ReactNode } from "react";
import { Area, ComposedChart, XAxis, YAxis } from "recharts";
import { FILL_OPACITY, LightPlot } from "../light-plot.tsx";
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

/** The same lines by the light renderer. */
export function LightRowPlot({ lines, isStepped, width, height }: RowPlotProps): ReactNode {
  return (
    <svg className="chart-sketch" {...{ width, height }} aria-hidden="true">
      <LightPlot
        box={{ left: 0, top: 0, right: width, bottom: height }}
        spanS={AXIS.domain}
        range={AXIS.domain}
        isStepped={isStepped}
        lines={lines.map(({ name, points, ...style }) => ({
          ...style,
          label: name,
          width: findStrokeWidth(style.dash),
          points: points.map(({ x, y }) => [x, y]),
        }))}
      />
    </svg>
  );
}
