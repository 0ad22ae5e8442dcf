/** The last half minute of load, pool size and latency, so that a burst that has been absorbed is still visible. */

import { memo, type ReactNode } from "react";
import { TimeAxis, ValueAxis } from "../../../web/picture/axes.tsx";
import { Link } from "../../../web/picture/links.tsx";
import { Box, Label } from "../../../web/picture/shapes.tsx";
import { formatDuration } from "../../../web/widgets/format.ts";
import type { Pools } from "../view/pools-view.ts";

const SPAN_S = 30;

type Values = readonly (number | null)[];

export function LoadTrends({
  data,
  isNarrow,
}: {
  readonly data: Pools;
  readonly isNarrow: boolean;
}): ReactNode {
  return <Trends history={data.history} markS={data.loadChangedS} isNarrow={isNarrow} />;
}

const Trends = memo(function Trends(
  props: Pick<Pools, "history"> & { readonly markS: number | null; readonly isNarrow: boolean },
): ReactNode {
  const {
    history: { timeS, rates, pools, latency },
    markS,
    isNarrow,
  } = props;
  const serving = timeS.map((_, index) =>
    Object.values(pools).reduce((sum, sizes) => sum + (sizes[index] ?? 0), 0),
  );
  const trends = [
    {
      title: "Arrivals, measured",
      values: rates["Arrived"] ?? [],
      text: (value: number) => `${Math.round(value)} jobs/s`,
    },
    { title: isNarrow ? "Agents" : "Agents in service", values: serving, text: String },
    {
      title: isNarrow ? "Latency" : "Job latency, p95",
      values: latency["p95"] ?? [],
      text: (ms: number) => formatDuration(1_000 * ms),
      tick: (ms: number) => `${Number((ms / 1_000).toPrecision(ms < 100 ? 1 : 2))} s`,
    },
  ];
  const size = isNarrow ? { width: 116, height: 90 } : { width: 280, height: 122 };
  return trends.map((trend, index) => (
    <Box
      key={trend.title}
      at={isNarrow ? { x: 2 + 120 * index, y: 348 } : { x: 678, y: 2 + 129 * index }}
      tone="quiet"
      {...size}
    >
      <Trend {...trend} {...size} {...{ timeS, markS, isNarrow }} />
    </Box>
  ));
});

interface TrendProps {
  readonly title: string;
  readonly values: Values;
  readonly text: (value: number) => string;
  /** For the value axis; by default a whole number. */
  readonly tick?: (value: number) => string;
  readonly timeS: readonly number[];
  readonly markS: number | null;
  readonly width: number;
  readonly height: number;
  readonly isNarrow: boolean;
}

function Trend({ title, values, text, tick, timeS, markS, width, height, isNarrow }: TrendProps): ReactNode {
  const endS = Math.max(10, timeS.at(-1) ?? 0);
  const fromS = Math.max(0, endS - SPAN_S);
  const points = timeS.flatMap((atS, index) => {
    const value = values[index] ?? null;
    return atS < fromS || value === null ? [] : { atS, value };
  });
  const top = Math.max(1, ...points.map(({ value }) => value));
  const [left, right] = [isNarrow && tick === undefined ? 28 : 44, width - 10];
  const xOf = (atS: number): number => left + ((right - left) * (atS - fromS)) / (endS - fromS);
  const yOf = (value: number): number => height - 20 - ((height - 62) * value) / top;
  const latest = points.at(-1)?.value;
  return (
    <>
      <Label at={{ x: 10, y: 14 }} anchor="start" size={isNarrow ? 12 : 13} tone="neutral">
        {title}
      </Label>
      <Label
        at={isNarrow ? { x: 10, y: 29 } : { x: width - 10, y: 14 }}
        anchor={isNarrow ? "start" : "end"}
        isBold
      >
        {latest === undefined ? "–" : text(latest)}
      </Label>
      <ValueAxis
        {...{ left, right }}
        top={yOf(top)}
        bottom={yOf(0)}
        texts={["0", tick?.(top) ?? top.toFixed(0)]}
      />
      {isNarrow ? null : <TimeAxis {...{ left, right, fromS }} y={yOf(0)} toS={endS} />}
      <polyline
        className="picture-link"
        data-tone="accent"
        strokeWidth={2.5}
        points={points.map(({ atS, value }) => `${xOf(atS)},${yOf(value)}`).join(" ")}
      />
      {markS === null || markS < fromS || markS > endS ? null : (
        <>
          <Link
            from={{ x: xOf(markS), y: 38 }}
            to={{ x: xOf(markS), y: yOf(0) + 3 }}
            tone="warning"
            isDashed
          />
          <Label
            at={{ x: Math.min(width - 46, Math.max(46, xOf(markS))), y: isNarrow ? height - 10 : 31 }}
            size={12}
            tone="warning"
          >
            load changed
          </Label>
        </>
      )}
    </>
  );
}
