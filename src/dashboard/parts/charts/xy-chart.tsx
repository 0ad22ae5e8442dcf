/** A line or scatter plot whose x axis is not time. Put it in a `ChartFigure`, and offer its data as text too. */
import { type ReactNode, useCallback, useLayoutEffect, useRef } from "react";
import type { XyData } from "./chart-types.ts";
import { LazyPlot } from "./lazy-plot.tsx";
import { useThrottled } from "./use-throttled.ts";

interface XyChartProps {
  readonly data: XyData;
  readonly height: number;
  /** A dot was clicked. */
  readonly onPick?: (id: number) => void;
}

export function XyChart({ height, onPick, ...props }: XyChartProps): ReactNode {
  const data = useThrottled(props.data);
  // A stable handler, or every render of the caller would redraw the plot.
  const latest = useRef(onPick);
  useLayoutEffect(() => {
    latest.current = onPick;
  });
  const pick = useCallback((id: number) => latest.current?.(id), []);
  return (
    <LazyPlot height={height}>
      {({ XyPlot }, width) => <XyPlot {...{ data, width, height }} onPick={onPick && pick} />}
    </LazyPlot>
  );
}
