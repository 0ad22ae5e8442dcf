/** Sums of residuals by bin, as bars above and below a line. Each side of the split has its own colour. */

import type { ReactNode } from "react";
import { type Point, translate } from "#dashboard/parts/picture/geometry.ts";

export interface Area {
  readonly at: Point;
  readonly width: number;
  readonly height: number;
}

interface HistogramProps extends Area {
  readonly bars: readonly number[];
  readonly leftBars: number | null;
  /** The values that the scale must hold. Histograms that are compared share them. */
  readonly range: readonly number[];
}

export function Histogram({ at, width, height, bars, leftBars, range }: HistogramProps): ReactNode {
  const [low, high] = [Math.min(0, ...range), Math.max(0, ...range)];
  const scale = height / (high - low || 1);
  const zero = high === low ? height / 2 : high * scale;
  const step = width / Math.max(1, bars.length);
  const barWidth = Math.min(28, 0.84 * step);
  const path = (from: number, to: number): string =>
    bars
      .slice(from, to)
      .map((value, i) => {
        const x = (from + i + 0.5) * step - barWidth / 2;
        return `M${x.toFixed(1)} ${zero.toFixed(1)}v${(-value * scale).toFixed(1)}h${barWidth.toFixed(1)}V${zero.toFixed(1)}z`;
      })
      .join("");
  return (
    <g className="boosting-histogram" transform={translate(at)}>
      <path className="boosting-axis" d={`M0 ${zero}h${width}`} />
      <path data-tone="accent" d={path(0, leftBars ?? 0)} />
      <path data-tone={leftBars === null ? "quiet" : "second"} d={path(leftBars ?? 0, bars.length)} />
      {leftBars === null ? null : (
        <path className="boosting-threshold" d={`M${leftBars * step} 0v${height}`} />
      )}
    </g>
  );
}
