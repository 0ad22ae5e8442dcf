/** One bar per category. */
import { memo, type ReactNode } from "react";
import { Bar, BarChart, CartesianGrid, Tooltip, XAxis, YAxis } from "recharts";
import { formatNumber } from "../../widgets/format.ts";
import type { BarDatum } from "../chart-types.ts";
import { roundTicks, tickText } from "../ticks.ts";
import { CHART, fitAxisWidth, GRID, LABEL, TOOLTIP, X_AXIS, Y_AXIS } from "./style.ts";

interface BarPlotProps {
  readonly bars: readonly BarDatum[];
  readonly unit: string;
  readonly width: number;
  readonly height: number;
}

const LABELLED_MAX = 6;
const CHARACTER_PX = 8;

/** Slants the labels, where recharts would leave out those that collide. */
const SLANTED = { interval: 0, height: 58, angle: -35, textAnchor: "end" } as const;

export const BarPlot = memo(function BarPlot({ bars, unit, width, height }: BarPlotProps): ReactNode {
  const labelWidth = CHARACTER_PX * Math.max(...bars.map(({ label }) => label.length));
  const isCrowded = bars.length <= LABELLED_MAX && labelWidth > (0.8 * width) / bars.length;
  const ticks = roundTicks([0, ...bars.map(({ value }) => value ?? 0)]);
  return (
    <BarChart {...CHART} {...{ width, height }} data={bars}>
      <CartesianGrid {...GRID} />
      <XAxis {...X_AXIS} dataKey="label" {...(isCrowded && SLANTED)} />
      <YAxis
        {...Y_AXIS}
        domain={[ticks[0] ?? 0, ticks.at(-1) ?? 1]}
        ticks={ticks}
        tickFormatter={tickText}
        width={fitAxisWidth(ticks.map(tickText))}
      />
      <text {...LABEL} x={0} y={10} fill="var(--text-hint)">
        {unit}
      </text>
      <Tooltip
        {...TOOLTIP}
        cursor={{ fill: "var(--surface-sunken)" }}
        formatter={(value) => [formatNumber(Number(value), unit), null]}
      />
      <Bar dataKey="value" fill="var(--series-1)" maxBarSize={48} isAnimationActive={false} />
    </BarChart>
  );
});
