/** The geometry of the conflict's picture: its size, its axes, and room for its texts. */

import { listMultiples, roundAbove } from "../../../../../parts/charts/ticks.ts";
import type { Point } from "../../../../../parts/picture/geometry.ts";
import { textWidth } from "../../../../../parts/picture/search/scales.ts";

export interface Area extends Point {
  readonly width: number;
  readonly height: number;
}

/** The heights of the parts of the vote's column. A side grows with the room that there is. */
export const VOTE_ROWS = { heading: 28, sideMin: 124, sideMax: 320 } as const;

/** The compact width keeps the plot and the vote side by side in a chapter's column of text. */
const WIDTHS = { full: 1_000, compact: 720, narrow: 350 } as const;
const NARROW_FIGURE_WIDTH = 370;
const STACKED_BELOW = 660;
/** A figure must fit a phone's screen together with its title and its buttons. */
const stackedPlotHeight = (isFigure: boolean): number => (isFigure ? 180 : 250);
const GAP = 16;

type Size = Pick<Area, "width" | "height">;

/** A figure on a phone has less room for each side. */
const sideSpacing = (kind: keyof typeof WIDTHS, isFigure: boolean): number =>
  kind === "full" ? 0 : kind === "narrow" && isFigure ? GAP / 2 : GAP;

/** The least room in which the picture is drawn at full size. */
export function conflictSize(interests: number, kind: keyof typeof WIDTHS, isFigure = false): Size {
  const height = VOTE_ROWS.heading + interests * (VOTE_ROWS.sideMin + sideSpacing(kind, isFigure));
  return {
    width: kind === "narrow" && isFigure ? NARROW_FIGURE_WIDTH : WIDTHS[kind],
    height: height + (kind === "narrow" ? stackedPlotHeight(isFigure) + GAP : 0),
  };
}

export function layoutConflict(
  { width, height }: Size,
  isFigure: boolean,
): Readonly<Record<"plot" | "vote", Area>> {
  if (width < STACKED_BELOW) {
    const y = stackedPlotHeight(isFigure) + GAP;
    return {
      plot: { x: 0, y: 0, width, height: y - GAP },
      vote: { x: 1, y, width: width - 2, height: height - y },
    };
  }
  const x = Math.round(width - Math.max(350, 0.42 * width));
  return { plot: { x: 0, y: 0, width: x - GAP, height }, vote: { x, y: 0, width: width - x - 1, height } };
}

export interface Axis {
  readonly min: number;
  readonly max: number;
  /** A limit moves by this much. */
  readonly step: number;
  readonly ticks: readonly number[];
  /** Where the scale changes, if the axis is broken. */
  readonly breakPlace?: number;
  readonly placeOf: (level: number) => number;
  /** The nearest step on the axis. */
  readonly levelAt: (place: number) => number;
}

/** The axis includes 0, and leaves room beyond the levels, into which a limit can be dragged. */
export function axisFor(levels: readonly number[], from: number, to: number): Axis {
  const [least, most] = [1.25 * Math.min(0, ...levels), 1.25 * Math.max(0, ...levels)];
  const span = most - least || 1;
  const gap = roundAbove(span / 5);
  const [first, last] = [Math.floor(least / gap), Math.ceil((least + span) / gap)];
  const [min, max, step] = [first * gap, last * gap, gap / 10];
  return {
    ...{ min, max, step },
    ticks: listMultiples(min, max, gap),
    placeOf: (level) => from + ((to - from) * (level - min)) / (max - min),
    levelAt(place) {
      const level = min + (max - min) * Math.max(0, Math.min(1, (place - from) / (to - from)));
      return Number((step * Math.round(level / step)).toPrecision(6));
    },
  };
}

/** A limit that is this many times the largest level would squeeze the levels into a corner. */
const FAR_RATIO = 2.5;
const FITTED_SHARE = 0.8;

/** An axis that fits the levels. If the limit is far above them, a short stretch after a break leads to it. */
export function fitAxis(levels: readonly number[], limit: number | null, from: number, to: number): Axis {
  // Only a limit needs the axis's whole margin, to be dragged into.
  const tight = levels.map((level) => 0.9 * level);
  const whole = axisFor([limit ?? 0, ...tight], from, to);
  const most = Math.max(0, ...levels);
  if (limit === null || most === 0 || limit < FAR_RATIO * most) return whole;
  const end = from + FITTED_SHARE * (to - from);
  const near = axisFor(tight, from, end);
  const pitch = (to - end) / (whole.max - near.max);
  return {
    ...{ min: near.min, max: whole.max, step: whole.step, ticks: near.ticks },
    breakPlace: end + (to - end) / 3,
    placeOf: (level) => (level <= near.max ? near.placeOf(level) : end + pitch * (level - near.max)),
    levelAt(place) {
      const beyond = (place - end) / pitch;
      return beyond <= 0 ? near.levelAt(place) : whole.levelAt(whole.placeOf(near.max + beyond));
    },
  };
}

export function overlap(a: Area, b: Area): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

/**
 * The centre of each point's label, or undefined where no room is left. Earlier labels choose first, and cross a limit's line
 * only if they must. A required label moves further away until it has room.
 */
export function placeLabels(
  labels: readonly {
    readonly at: Point;
    readonly text: string;
    readonly unknown: "x" | "y" | null;
    readonly isRequired: boolean;
  }[],
  within: Area,
  limits: readonly Area[],
  { handles, size }: { readonly handles: readonly Area[]; readonly size: number },
): readonly (Point | undefined)[] {
  const taken: Area[] = labels
    .map(({ at }) => ({ x: at.x - 5, y: at.y - 5, width: 10, height: 10 }))
    .concat(handles);
  const gap = size - 3;
  return labels.map(({ at, text, unknown, isRequired }) => {
    const [width, height] = [textWidth(text, size) + 4, size + 3];
    const x = Math.max(within.x, Math.min(within.x + within.width - width, at.x - width / 2));
    // A tick's label stays near the axis, where nobody reads its place as a measurement.
    const onLine = [0, 1, 2, 3, 4, 5].map((step) =>
      unknown === "x" ? { x: at.x + 12 + 30 * step, y: at.y - 8 } : { x, y: at.y - 25 - 16 * step },
    );
    const around = [
      { x, y: at.y - gap - height },
      { x, y: at.y + gap },
      { x: at.x + gap, y: at.y - height / 2 },
      { x: at.x - gap - width, y: at.y - height / 2 },
    ];
    const further = (isRequired ? [-44, 28, -62, 46, -80, 64] : []).map((offset) => ({
      x,
      y: at.y + offset,
    }));
    const places = [...(unknown === null ? [] : onLine), ...around, ...further]
      .map((corner) => ({ ...corner, width, height }))
      .filter(
        (box) =>
          box.x >= within.x &&
          box.y >= within.y - height / 2 &&
          box.x + width <= within.x + within.width &&
          box.y + height <= within.y + within.height,
      )
      .filter((box) => !taken.some((other) => overlap(box, other)));
    const free =
      places.find((box) => unknown !== null || !limits.some((one) => overlap(box, one))) ??
      places[0] ??
      (isRequired ? { x, y: at.y - 26, width, height } : undefined);
    if (free !== undefined) taken.push(free);
    return free && { x: free.x + width / 2, y: free.y + height / 2 };
  });
}

/** Breaks a text between words into lines of about this width. A time stays with its unit. */
export function wrapText(text: string, width: number, size: number): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(/ (?!m?s\b)/)) {
    const fits = lines.length > 0 && 0.92 * textWidth(`${lines.at(-1)} ${word}`, size) <= width;
    lines.push(fits ? `${lines.pop()} ${word}` : word);
  }
  return lines;
}
