/** One value per category as bars, with a table of the same values one button away. */
import type { ReactNode } from "react";
import { ChartFigure } from "../charts/chart-figure.tsx";
import type { BarDatum } from "../charts/chart-types.ts";
import { LazyPlot } from "../charts/lazy-plot.tsx";
import { ValueTable } from "../charts/value-table.tsx";
import { formatNumber } from "../widgets/format.ts";

interface BarChartProps {
  readonly title: string;
  readonly hint?: string;
  /** What a bar stands for: "agent". */
  readonly category: string;
  readonly unit: string;
  readonly bars: readonly BarDatum[];
  readonly height?: number;
}

export function BarChart({ title, hint, category, unit, height = 168, bars }: BarChartProps): ReactNode {
  const rows = bars.map(({ label, value }) => [label, formatNumber(value, unit)]);
  return (
    <ChartFigure
      {...{ title, hint }}
      table={<ValueTable {...{ title, height, rows }} columns={[category, "value"]} />}
    >
      <LazyPlot height={height}>
        {({ BarPlot }, width) => <BarPlot {...{ bars, unit, width, height }} />}
      </LazyPlot>
    </ChartFigure>
  );
}
