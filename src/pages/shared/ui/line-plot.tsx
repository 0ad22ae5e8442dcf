/** The Overview's plots over time: a few lines that are named where they end, with as few ticks as can be read. */

import type { ReactNode } from "react";
import type { CurvePoint } from "../../../platform/cluster/index.ts";
import { type Canvas, Picture } from "../../../web/picture/picture.tsx";
import { textWidth } from "../../../web/picture/search/scales.ts";
import { Label } from "../../../web/picture/shapes.tsx";
import type { Tone } from "../../../web/picture/tone.ts";
import "./line-plot.css";

export type SpanS = readonly [from: number, to: number];

export interface PlotLine {
  readonly label: string;
  readonly tone: Tone;
  readonly points: readonly CurvePoint[];
  readonly isDashed?: boolean;
  /** In place of the plot's. */
  readonly gapS?: number;
  /** The caller draws it in another form, and the plot only names it. */
  readonly isLabelOnly?: boolean;
}

export interface Scales {
  readonly xOf: (atS: number) => number;
  readonly yOf: (value: number) => number;
}

interface LinePlotProps {
  readonly label: string;
  readonly description: string;
  readonly spanS: SpanS;
  /** The first is drawn on top. */
  readonly lines: readonly PlotLine[];
  /** The values at the bottom and at the top. */
  readonly range: readonly [number, number];
  readonly ticks: readonly (readonly [value: number, text: string])[];
  /** A longer time without a point is a gap. */
  readonly gapS?: number;
  /** False below another plot of the same span. */
  readonly hasTimes?: boolean;
  /** Drawn behind the lines. */
  readonly children?: (scales: Scales) => ReactNode;
}

const [LEFT, TOP, RIGHT_MIN, LINE_HEIGHT] = [56, 8, 85, 15];
const STILL = { playing: false, drawTimeUs: (): number => 0 } as const;

export function LinePlot(props: LinePlotProps): ReactNode {
  return (
    <Picture label={props.label} description={props.description} isFluid {...STILL}>
      {(canvas) => <Scene {...props} canvas={canvas} />}
    </Picture>
  );
}

export function pathOf(points: readonly CurvePoint[], { xOf, yOf }: Scales, gapS = Infinity): string {
  return points
    .map(([atS, value], at) => {
      const place = `${xOf(atS).toFixed(1)} ${yOf(value).toFixed(1)}`;
      return at > 0 && atS - (points[at - 1]?.[0] ?? 0) <= gapS ? `L${place}` : `M${place}h0`;
    })
    .join("");
}

function Scene(props: LinePlotProps & { readonly canvas: Canvas }): ReactNode {
  const { canvas, spanS, range, ticks, hasTimes = true } = props;
  const lines = props.lines.filter(({ points }) => points.length > 0);
  const right = canvas.width - Math.max(RIGHT_MIN, ...lines.map(({ label }) => textWidth(label, 13) + 14));
  const bottom = canvas.height - (hasTimes ? 20 : TOP);
  const shareOf = (value: number, [low, high]: SpanS): number =>
    Math.max(0, Math.min(1, (value - low) / (high - low || 1)));
  const scales: Scales = {
    xOf: (atS) => LEFT + (right - LEFT) * shareOf(atS, spanS),
    yOf: (value) => bottom - (bottom - TOP) * shareOf(value, range),
  };
  const { xOf, yOf } = scales;
  const ends = lines
    .filter(({ label }) => label !== "")
    .map((line) => ({ ...line, y: yOf(line.points.at(-1)?.[1] ?? 0) }));
  const endX = xOf(Math.max(...lines.map(({ points }) => points.at(-1)?.[0] ?? 0)));
  const readable = ticks.filter(([value], at) =>
    ticks.slice(0, at).every(([other]) => Math.abs(yOf(other) - yOf(value)) >= LINE_HEIGHT),
  );
  return (
    <g className="line-plot">
      <path
        className="line-plot-grid"
        d={[bottom, ...readable.map(([value]) => yOf(value))].map((y) => `M${LEFT} ${y}H${right}`).join("")}
      />
      {readable.map(([value, text]) => (
        <Label key={value} at={{ x: LEFT - 5, y: yOf(value) }} anchor="end" tone="neutral">
          {text}
        </Label>
      ))}
      {hasTimes &&
        (["start", "end"] as const).map((anchor, at) => (
          <Label
            key={anchor}
            at={{ x: at === 0 ? LEFT : right, y: bottom + 13 }}
            anchor={anchor}
            tone="neutral"
          >{`${spanS[at]} s`}</Label>
        ))}
      {props.children?.(scales)}
      {lines
        .toReversed()
        .map(({ label, tone, points, isDashed, isLabelOnly, gapS = props.gapS }) =>
          isLabelOnly ? null : (
            <path
              key={label}
              className="line-plot-line"
              data-line={label}
              data-tone={tone}
              data-dashed={isDashed}
              d={pathOf(points, scales, gapS)}
            />
          ),
        )}
      {spread(ends, bottom).map(({ label, tone, y }) => (
        <Label key={label} at={{ x: endX + 6, y }} anchor="start" tone={tone} isBold>
          {label}
        </Label>
      ))}
    </g>
  );
}

/** Moves labels apart until none covers another, and keeps their order. */
function spread<T extends { readonly y: number }>(labels: readonly T[], bottom: number): readonly T[] {
  let free = TOP;
  return labels
    .toSorted((a, b) => a.y - b.y)
    .map((label, at) => {
      const y = Math.max(free, Math.min(label.y, bottom - LINE_HEIGHT * (labels.length - 1 - at)));
      free = y + LINE_HEIGHT;
      return { ...label, y };
    });
}

/** The largest of 1, 2 and 5 times a power of ten that is at most `value`. */
export function roundBelow(value: number): number {
  const unit = 10 ** Math.floor(Math.log10(value));
  return unit * ([5, 2].find((factor) => factor * unit <= value) ?? 1);
}
