/** A result beside its baselines: a titled group of labelled bars on one scale. */
import type { ReactNode } from "react";
import { Gauge } from "./gauges.tsx";
import { type Point, translate } from "./geometry.ts";
import { Label } from "./shapes.tsx";
import type { Tone } from "./tone.ts";

export interface Bar {
  readonly label: string;
  readonly value: string;
  /** From 0 to 1. */
  readonly share: number;
  readonly tone?: Tone;
}

interface BarsProps {
  /** The top left corner. */
  readonly at: Point;
  readonly width: number;
  readonly title: string;
  readonly bars: readonly Bar[];
  readonly columns?: number;
  readonly rowHeight?: number;
}

const GAP = 20;

export function Bars({ at, width, title, bars, columns = 1, rowHeight = 36 }: BarsProps): ReactNode {
  const barWidth = (width - GAP * (columns - 1)) / columns;
  const placeOf = (index: number): Point => ({
    x: (index % columns) * (barWidth + GAP),
    y: 30 + Math.floor(index / columns) * rowHeight,
  });
  return (
    <g transform={translate(at)}>
      <Label at={{ x: 0, y: 8 }} anchor="start" isBold>
        {title}
      </Label>
      {bars.map(({ label, value, share, tone = "quiet" }, index) => (
        <g key={label} transform={translate(placeOf(index))}>
          <Label at={{ x: 0, y: 0 }} anchor="start" size={12}>
            {label}
          </Label>
          <Label at={{ x: barWidth, y: 0 }} anchor="end" isBold>
            {value}
          </Label>
          <Gauge at={{ x: 0, y: 10 }} width={barWidth} {...{ share, tone }} />
        </g>
      ))}
    </g>
  );
}
