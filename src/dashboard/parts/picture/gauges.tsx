/** Gauges: how full or how far something is. */
import type { ReactNode } from "react";
import { clampShare, type Point, translate } from "./geometry.ts";
import type { Tone } from "./tone.ts";

interface GaugeProps {
  readonly at: Point;
  /** From 0 to 1. */
  readonly share: number;
  readonly tone?: Tone | undefined;
}

/** A bar that fills from the left. `at` is its top left corner. */
export function Gauge(props: GaugeProps & { readonly width: number; readonly height?: number }): ReactNode {
  const { at, share, tone = "accent", width, height = 10 } = props;
  return (
    <g className="picture-gauge" transform={translate(at)} data-tone={tone}>
      <rect {...{ width, height }} rx={3} />
      <rect width={width * clampShare(share)} height={height} rx={3} />
    </g>
  );
}

/** A ring that fills clockwise from the top, as for a timer. `at` is its centre. */
export function Ring({
  at,
  share,
  tone = "accent",
  radius,
}: GaugeProps & { readonly radius: number }): ReactNode {
  return (
    <g className="picture-ring" transform={`${translate(at)} rotate(-90)`} data-tone={tone}>
      <circle r={radius} />
      <circle r={radius} pathLength={1} strokeDasharray={`${clampShare(share).toFixed(3)} 1`} />
    </g>
  );
}
