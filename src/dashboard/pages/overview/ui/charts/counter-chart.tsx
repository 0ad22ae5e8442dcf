/** The chart of a service without `requests`: what its counters count in each second. */

import type { ReactNode } from "react";
import type { CounterSeries } from "#analysis/cluster/counters.ts";
import { formatCount } from "#analysis/figures/numbers.ts";
import { LinePlot, type SpanS } from "../../../shared/ui/line-plot.tsx";

/** One for each counter that is drawn. The others are on the Telemetry page. */
const TONES = ["neutral", "accent", "second", "vote"] as const;

interface CounterChartProps {
  readonly label: string;
  readonly counters: readonly CounterSeries[];
  readonly spanS: SpanS;
}

export function CounterChart({ label, counters, spanS }: CounterChartProps): ReactNode {
  const lines = TONES.flatMap((tone, at) => {
    const { title = "", points: all = [] } = counters[at] ?? {};
    const points = all.filter(([atS]) => atS >= spanS[0]);
    const last = points.at(-1);
    return last ? { label: title, tone, points, figure: formatCount(last[1]) } : [];
  });
  const top = Math.max(1, ...lines.flatMap(({ points }) => points.map(([, y]) => y)));
  const facts = lines.map((line) => `${line.label} ${line.figure}`).join("; ");
  return (
    <LinePlot
      label={`${label} over time`}
      description={`${facts || "Nothing has been counted yet"}.`}
      range={[0, 1.05 * top]}
      ticks={[0, top].map((value) => [value, formatCount(value)])}
      gapS={1}
      {...{ lines, spanS }}
    />
  );
}
