/**
 * The light renderer: lines over time as plain SVG. It draws the charts of the first screen, which cannot wait for Recharts, and it
 * stands in for Recharts while a run plays, because one plot of that takes as long to redraw as the whole rest of a page.
 */
import type { ReactNode } from "react";

/** A null value is a gap. */
export type PlotPoint = readonly [atS: number, value: number | null];
type Range = readonly [from: number, to: number];

export interface Scales {
  readonly xOf: (atS: number) => number;
  readonly yOf: (value: number) => number;
}

export interface LightLine {
  readonly label: string;
  readonly points: readonly PlotPoint[];
  readonly colour: string;
  /** Sets `--tone` within a `Picture`. */
  readonly tone?: string;
  readonly width: number;
  readonly dash?: string | undefined;
  /** A longer time without a point is a gap. */
  readonly gapS?: number | undefined;
  /** The area below it is tinted. */
  readonly isFilled?: boolean | undefined;
  readonly hasEndDot?: boolean;
}

interface LightPlotProps {
  /** The place of the lines. The labels of the ticks stand left of it and below it. */
  readonly box: Readonly<Record<"left" | "top" | "right" | "bottom", number>>;
  readonly spanS: Range;
  /** The values at the bottom and at the top. */
  readonly range: Range;
  readonly isLog?: boolean;
  /** A value holds until the next point. */
  readonly isStepped?: boolean;
  /** Of two that are too close, the first is drawn. */
  readonly ticks?: readonly (readonly [value: number, text: string])[];
  readonly times?: readonly (readonly [atS: number, anchor: "start" | "middle" | "end"])[];
  /** The last is drawn on top. */
  readonly lines: readonly LightLine[];
  /** Drawn behind the lines. */
  readonly children?: (scales: Scales) => ReactNode;
}

export const FILL_OPACITY = 0.12;
const TICK_GAP_MIN = 15;
const TICK = {
  fill: "var(--text-hint)",
  fontSize: 13,
  dominantBaseline: "central",
  "data-tone": "neutral",
} as const;

export function LightPlot(props: LightPlotProps): ReactNode {
  const { box, spanS, range, isLog, isStepped, ticks = [], times = [], lines } = props;
  const { left, top, right, bottom } = box;
  const warp = isLog ? Math.log : Number;
  const shareOf = (value: number, low: number, high: number): number =>
    Math.max(0, Math.min(1, (value - low) / (high - low || 1)));
  const scales: Scales = {
    xOf: (atS) => left + (right - left) * shareOf(atS, ...spanS),
    yOf: (value) => bottom - (bottom - top) * shareOf(warp(value), warp(range[0]), warp(range[1])),
  };
  const { xOf, yOf } = scales;
  const readable: (typeof ticks)[number][] = [];
  for (const tick of ticks)
    if (readable.every(([other]) => Math.abs(yOf(other) - yOf(tick[0])) >= TICK_GAP_MIN)) readable.push(tick);
  const levels = props.ticks === undefined ? [] : [bottom, ...readable.map(([value]) => yOf(value))];
  return (
    <>
      <path
        className="plot-grid"
        stroke="var(--line)"
        d={levels.map((y) => `M${left} ${y}H${right}`).join("")}
      />
      {readable.map(([value, text]) => (
        <text key={value} {...TICK} x={left - 8} y={yOf(value)} textAnchor="end">
          {text}
        </text>
      ))}
      {times.map(([atS, anchor]) => (
        <text
          key={atS + anchor}
          {...TICK}
          x={xOf(atS)}
          y={bottom + 12}
          textAnchor={anchor}
        >{`${atS}\u00a0s`}</text>
      ))}
      {lines.map(
        ({ label, points, colour, tone, gapS, isFilled }) =>
          isFilled && (
            <path
              key={label}
              data-tone={tone}
              fill={colour}
              fillOpacity={FILL_OPACITY}
              d={fillTo(bottom, pathOf(points, scales, gapS, isStepped))}
            />
          ),
      )}
      {props.children?.(scales)}
      {lines.map((line) => (
        <Curve key={line.label} {...{ line, scales, isStepped }} />
      ))}
    </>
  );
}

function Curve(props: {
  readonly line: LightLine;
  readonly scales: Scales;
  readonly isStepped: boolean | undefined;
}): ReactNode {
  const { label, points, colour, tone, width, dash, gapS, hasEndDot } = props.line;
  const { scales, isStepped } = props;
  const known = points.filter(([, value]) => value !== null);
  const [atS = 0, value = null] = known.at(-1) ?? [];
  return (
    <g data-tone={tone}>
      <path
        className="plot-line"
        data-line={label}
        d={pathOf(points, scales, gapS, isStepped)}
        fill="none"
        stroke={colour}
        strokeWidth={width}
        strokeDasharray={dash}
      />
      {/* A line through one point is invisible. */}
      {value !== null && (hasEndDot || known.length === 1) && (
        <circle
          className="plot-end"
          cx={scales.xOf(atS)}
          cy={scales.yOf(value)}
          r={1.8 * width}
          fill={colour}
        />
      )}
    </g>
  );
}

export function pathOf(
  points: readonly PlotPoint[],
  { xOf, yOf }: Scales,
  gapS = Infinity,
  isStepped = false,
): string {
  return points
    .map(([atS, value], at) => {
      if (value === null) return "";
      const [beforeS = 0, before = null] = points[at - 1] ?? [];
      const [x, y] = [xOf(atS).toFixed(1), yOf(value).toFixed(1)];
      if (before === null || atS - beforeS > gapS) return `M${x} ${y}h0`;
      return isStepped ? `H${x}V${y}` : `L${x} ${y}`;
    })
    .join("");
}

/** The areas between a line of `pathOf` and the height `y`, one for each stretch without a gap. */
export function fillTo(y: number, path: string): string {
  return path.replace(/M(\S+)[^M]*/g, (stretch, x) => `${stretch}V${y.toFixed(1)}H${x}z`);
}
