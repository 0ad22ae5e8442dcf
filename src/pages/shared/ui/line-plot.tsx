/** A plot over time. The newest figures stand above it and name its lines, so that it takes the whole width. */

import type { CSSProperties, ReactNode } from "react";
import type { CurvePoint } from "../../../platform/cluster/index.ts";
import { type Canvas, Picture } from "../../../web/picture/picture.tsx";
import { Label } from "../../../web/picture/shapes.tsx";
import type { Tone } from "../../../web/picture/tone.ts";
import "./line-plot.css";

export type SpanS = readonly [from: number, to: number];

export interface PlotLine {
  readonly label: string;
  /** Its newest value, as text. A line with neither this nor a label is not named. */
  readonly figure?: string;
  /** The newest value is beyond a limit. */
  readonly isTrouble?: boolean;
  readonly tone: Tone;
  /** A CSS colour in place of the tone's, for a line of a user's own category. */
  readonly colour?: string;
  readonly points: readonly CurvePoint[];
  readonly isDashed?: boolean;
  /** In place of the plot's. */
  readonly gapS?: number;
  /** The caller draws it as bars, and the plot only names it. */
  readonly isBars?: boolean;
  /** The area below it is tinted. */
  readonly isFilled?: boolean;
}

/** A level that the first line should not pass. */
export interface PlotLimit {
  readonly label: string;
  readonly value: number;
  readonly isMinimum?: boolean | undefined;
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
  readonly limit?: PlotLimit | undefined;
  /** False below another plot of the same span. */
  readonly hasTimes?: boolean;
  /** Drawn behind the lines. */
  readonly children?: (scales: Scales) => ReactNode;
}

const [LEFT, TOP, RIGHT, LINE_HEIGHT] = [56, 8, 6, 16];
const STILL = { playing: false, drawTimeUs: (): number => 0 } as const;

export function LinePlot(props: LinePlotProps): ReactNode {
  const { label, description } = props;
  const lines = props.lines.filter(({ points }) => points.length > 0);
  return (
    <Picture {...{ label, description }} lead={<Figures lines={lines} />} isFluid {...STILL}>
      {(canvas) => <Scene {...props} {...{ lines, canvas }} />}
    </Picture>
  );
}

/** The plot's description has the same figures for a screen reader. */
function Figures({ lines }: Pick<LinePlotProps, "lines">): ReactNode {
  const named = lines.filter(({ label, figure }) => label !== "" || figure !== undefined);
  if (named.length === 0) return null;
  return (
    <ul className="line-plot-figures" aria-hidden="true">
      {named.map(({ label, figure, tone, colour, isTrouble, isDashed, isBars }) => (
        <li
          key={label}
          data-tone={tone}
          style={{ "--tone": colour } as CSSProperties}
          data-mark={isBars ? "bars" : isDashed ? "dashed" : "line"}
        >
          {figure !== undefined && (
            <b className="line-plot-figure" data-trouble={isTrouble}>
              {figure}
            </b>
          )}
          {label !== "" && <span>{label}</span>}
        </li>
      ))}
    </ul>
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

/** The areas between a line and the level `base`, one for each stretch without a gap. */
function traceArea(points: readonly CurvePoint[], scales: Scales, base: number, gapS = Infinity): string {
  const y = scales.yOf(base).toFixed(1);
  return pathOf(points, scales, gapS).replace(/M(\S+)[^M]*/g, (stretch, x) => `${stretch}V${y}H${x}z`);
}

/** The line where it is beyond the limit, and the limit's level elsewhere. */
export function keepBeyond(
  points: readonly CurvePoint[],
  { value: level, isMinimum }: PlotLimit,
  gapS = Infinity,
): readonly CurvePoint[] {
  const isBeyond = (value: number): boolean => (isMinimum ? value < level : value > level);
  return points.flatMap(([atS, value], at): readonly CurvePoint[] => {
    const [beforeS, before] = points[at - 1] ?? [atS, value];
    const held: CurvePoint = [atS, isBeyond(value) ? value : level];
    if (isBeyond(before) === isBeyond(value) || atS - beforeS > gapS) return [held];
    return [[beforeS + ((atS - beforeS) * (level - before)) / (value - before), level], held];
  });
}

interface LayerProps extends Pick<LinePlotProps, "lines" | "gapS"> {
  readonly scales: Scales;
}

function Limit(props: LayerProps & { readonly limit: PlotLimit; readonly spanS: SpanS }): ReactNode {
  const {
    lines: [first],
    limit,
    spanS,
    scales,
    gapS,
  } = props;
  const [left, right, y] = [scales.xOf(spanS[0]), scales.xOf(spanS[1]), scales.yOf(limit.value)];
  const beyond = keepBeyond(first?.points ?? [], limit, gapS);
  return (
    <>
      <path className="line-plot-overload" d={traceArea(beyond, scales, limit.value, gapS)} />
      <path className="line-plot-limit" d={`M${left} ${y}H${right}`} />
      <Label at={{ x: left + 2, y: y + (y < TOP + LINE_HEIGHT ? 10 : -10) }} anchor="start" tone="neutral">
        {limit.label}
      </Label>
    </>
  );
}

/** A solid line ends in a dot. */
function Lines({ lines, scales, gapS: usualGapS }: LayerProps): ReactNode {
  return lines.toReversed().map(({ label, tone, colour, points, isDashed, isBars, gapS = usualGapS }) => {
    const [atS = 0, value = 0] = points.at(-1) ?? [];
    return isBars ? null : (
      <g key={label} data-tone={tone} style={{ "--tone": colour } as CSSProperties}>
        <path
          className="line-plot-line"
          data-line={label}
          data-dashed={isDashed}
          d={pathOf(points, scales, gapS)}
        />
        {!isDashed && (
          <circle className="line-plot-end" cx={scales.xOf(atS)} cy={scales.yOf(value)} r={4.5} />
        )}
      </g>
    );
  });
}

function Scene(props: LinePlotProps & { readonly canvas: Canvas }): ReactNode {
  const { canvas, lines, limit, spanS, range, ticks, gapS = Infinity, hasTimes = true } = props;
  const right = canvas.width - RIGHT;
  const bottom = canvas.height - (hasTimes ? 20 : TOP);
  const shareOf = (value: number, [low, high]: SpanS): number =>
    Math.max(0, Math.min(1, (value - low) / (high - low || 1)));
  const scales: Scales = {
    xOf: (atS) => LEFT + (right - LEFT) * shareOf(atS, spanS),
    yOf: (value) => bottom - (bottom - TOP) * shareOf(value, range),
  };
  const { yOf } = scales;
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
      {lines.map(
        ({ label, points, isFilled }) =>
          isFilled && (
            <path key={label} className="line-plot-area" d={traceArea(points, scales, range[0], gapS)} />
          ),
      )}
      {limit && <Limit {...{ lines, limit, spanS, scales, gapS }} />}
      {props.children?.(scales)}
      <Lines {...{ lines, scales, gapS }} />
    </g>
  );
}

/** The largest of 1, 2 and 5 times a power of ten that is at most `value`. */
export function roundBelow(value: number): number {
  const unit = 10 ** Math.floor(Math.log10(value));
  return unit * ([5, 2].find((factor) => factor * unit <= value) ?? 1);
}
