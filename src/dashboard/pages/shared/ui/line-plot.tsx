/** A chart by the light renderer, for a first screen. The newest figures stand above it and name its lines, so that it takes the whole width. */

import type { CSSProperties, ReactNode } from "react";
import type { CurvePoint } from "#mabeam/platform/index.ts";
import { fillTo, LightPlot, pathOf, type Scales } from "../../../parts/charts/light-plot.tsx";
import { CHAR_WIDTH_PX } from "../../../parts/charts/ticks.ts";
import type { Point } from "../../../parts/picture/geometry.ts";
import { type Canvas, Picture } from "../../../parts/picture/picture.tsx";
import { Label } from "../../../parts/picture/shapes.tsx";
import type { Tone } from "../../../parts/picture/tone.ts";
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

const [LEFT, TOP, RIGHT] = [56, 8, 6];
/** Half the height of a label, with the width of a line. */
const LABEL_REACH = 8;
const SOLID = { width: 2.5, hasEndDot: true } as const;
const DASHED = { width: 1.75, dash: "4 5" } as const;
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

const LIMIT_LABEL_SHARES = [0, 0.25, 0.5, 0.75];

function Limit(props: LinePlotProps & { readonly limit: PlotLimit; readonly scales: Scales }): ReactNode {
  const { lines, limit, spanS, scales, gapS } = props;
  const [left, right, y] = [scales.xOf(spanS[0]), scales.xOf(spanS[1]), scales.yOf(limit.value)];
  const beyond = keepBeyond(lines[0]?.points ?? [], limit, gapS);
  const places = LIMIT_LABEL_SHARES.flatMap((share) =>
    [y - 10, y + 10].map((level) => ({ x: left + 2 + share * (right - left), y: level })),
  );
  return (
    <>
      <path className="line-plot-overload" d={fillTo(y, pathOf(beyond, scales, gapS))} />
      <path className="line-plot-limit" d={`M${left} ${y}H${right}`} />
      <ClearLabel text={limit.label} tone="neutral" {...{ places, lines, scales }} />
    </>
  );
}

interface ClearLabelProps {
  readonly text: string;
  readonly tone: Tone;
  /** Left ends, from the best to the worst. */
  readonly places: readonly Point[];
  readonly lines: readonly Pick<PlotLine, "points">[];
  readonly scales: Scales;
}

/** A label at the first of its places that is within the plot and that no line crosses. Without such a place it is left out. */
export function ClearLabel({ text, tone, places, lines, scales: { xOf, yOf } }: ClearLabelProps): ReactNode {
  const width = CHAR_WIDTH_PX * text.length;
  const isCrossedBy = ({ x, y }: Point, points: readonly CurvePoint[]): boolean =>
    points.some(([atS, value], at) => {
      const [beforeS, before] = points[at - 1] ?? [atS, value];
      const [from, to] = [xOf(beforeS), xOf(atS)];
      if (to < x || from > x + width) return false;
      const ys = [Math.max(from, x), Math.min(to, x + width)].map(
        (end, side) =>
          yOf(before) + (yOf(value) - yOf(before)) * (to === from ? side : (end - from) / (to - from)),
      );
      return Math.min(...ys) < y + LABEL_REACH && Math.max(...ys) > y - LABEL_REACH;
    });
  const isInside = ({ x, y }: Point): boolean =>
    x >= xOf(-Infinity) &&
    x + width <= xOf(Infinity) &&
    y >= yOf(Infinity) &&
    y + LABEL_REACH <= yOf(-Infinity);
  const at = places.find(
    (place) => isInside(place) && !lines.some(({ points }) => isCrossedBy(place, points)),
  );
  return (
    at && (
      <Label {...{ at, tone }} anchor="start">
        {text}
      </Label>
    )
  );
}

function Scene(props: LinePlotProps & { readonly canvas: Canvas }): ReactNode {
  const { canvas, limit, spanS, range, ticks, hasTimes = true } = props;
  const left = Math.max(LEFT, ...ticks.map(([, text]) => CHAR_WIDTH_PX * text.length + 10));
  const box = { left, top: TOP, right: canvas.width - RIGHT, bottom: canvas.height - (hasTimes ? 20 : TOP) };
  const lines = props.lines
    .toReversed()
    .flatMap(({ isBars, isDashed, colour = "var(--tone)", gapS = props.gapS, ...line }) =>
      isBars ? [] : { ...line, colour, gapS, ...(isDashed ? DASHED : SOLID) },
    );
  return (
    <g className="line-plot">
      <LightPlot
        {...{ box, spanS, range, ticks, lines }}
        times={
          hasTimes
            ? [
                [spanS[0], "start"],
                [spanS[1], "end"],
              ]
            : []
        }
      >
        {(scales) => (
          <>
            {limit && <Limit {...props} {...{ limit, scales }} />}
            {props.children?.(scales)}
          </>
        )}
      </LightPlot>
    </g>
  );
}
