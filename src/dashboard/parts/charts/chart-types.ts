/**
 * The plain-data input of a chart: lines, bands and marks. `Chart` handles drawing, screen readers and the table view.
 *
 * Invariants
 * - `timeS` is ascending, in virtual seconds, and shared by every line and band of one chart.
 * - Every list of values is aligned with `timeS`; `null` means "no sample there", never zero.
 */

/** One line of a chart. */
export interface ChartLine {
  readonly id: string;
  readonly label: string;
  readonly values: readonly (number | null)[];
}

/** The area between the lowest and the highest value, drawn at low strength behind the lines. */
export interface ChartBand {
  readonly id: string;
  readonly label: string;
  readonly low: readonly (number | null)[];
  readonly high: readonly (number | null)[];
}

/** A moment worth a vertical line: a version change, a restart. */
export interface ChartMark {
  readonly id: string;
  readonly atS: number;
  readonly label: string;
  /** For a fault, the end of its red band. Infinite while the fault lasts. */
  readonly faultUntilS?: number;
}

/** How values are placed on the vertical axis. */
export interface ValueScale {
  readonly kind: "linear" | "log";
  /** A linear axis starts at zero unless this is false; a chart that does not start there says so. */
  readonly zeroBased: boolean;
  /** Names instead of numbers: value `i` of a line stands for `categories[i]`. */
  readonly categories: readonly string[] | null;
}

export const LINEAR_FROM_ZERO: ValueScale = { kind: "linear", zeroBased: true, categories: null };

/** A whole chart as data. */
export interface ChartData {
  readonly timeS: readonly number[];
  readonly lines: readonly ChartLine[];
  readonly bands: readonly ChartBand[];
  readonly marks: readonly ChartMark[];
  readonly scale: ValueScale;
  /** The span of the time axis, if wider than the samples', so that stacked charts line up. */
  readonly spanS: readonly [number, number] | null;
  /** Room for labels of at least this many characters beside the axis, so that charts above each other line up. */
  readonly axisCharsMin: number;
  /** Values hold until the next sample (a step line) instead of changing evenly in between. */
  readonly stepped: boolean;
  /** Reference lines, drawn dashed behind the data in the hint colour: thresholds, theoretical values or the compared run. */
  readonly ghosts?: readonly ChartLine[];
}

/** The curves of the run that is compared with this one, on a time axis of their own. */
export interface Ghost {
  /** That run's sample times, in virtual seconds, ascending. */
  readonly timeS: readonly number[];
  readonly lines: readonly ChartLine[];
  /** The first moment at which the two runs differ; null while there is none. */
  readonly divergedS: number | null;
}

/** More lines than this cannot be told apart: the rest is folded into one. */
export const LINES_MAX = 6;

export interface BarDatum {
  readonly label: string;
  readonly value: number | null;
}

/** Lines and dots on two numeric axes. */
export interface XyData {
  /** A range of y, shaded over the whole width. */
  readonly band?: { readonly from: number; readonly to: number; readonly colour: string };
  /** Ranges of x, shaded over the whole height. */
  readonly columns?: readonly NonNullable<XyData["band"]>[] | undefined;
  readonly x: XyAxis;
  readonly y: XyAxis;
  /** Drawn in this order. */
  readonly series: readonly XySeries[];
  readonly dots?: readonly XyDot[];
  /** A dot's tooltip stands above it, even outside the plot. Within a low plot, a long one would cover its dot. */
  readonly hasTooltipAbove?: boolean;
  /** Reference lines across the plot. */
  readonly rules?: readonly XyRule[] | undefined;
}

export interface XyAxis {
  readonly domain: readonly [number, number];
  readonly title?: string;
  readonly log?: boolean;
  /** Round numbers by default. */
  readonly ticks?: readonly number[];
  readonly format?: (value: number) => string;
  /** On the y axis, values outside this range are outliers, and are drawn at the end of `domain`. */
  readonly inliers?: readonly [low: number, high: number];
}

export interface XySeries {
  readonly id: string;
  /** A series with a label is listed in the tooltip. */
  readonly label?: string;
  readonly kind: "line" | "step";
  /** A null `y` is a gap. */
  readonly points: readonly { readonly x: number; readonly y: number | null }[];
  readonly colour: string;
  readonly dash?: string;
  readonly widthPx?: number;
}

export interface XyDot {
  readonly id: number;
  readonly x: number;
  readonly y: number;
  /** Its tooltip. */
  readonly label: string;
  readonly colour: string;
  readonly radiusPx: number;
  /** 0 is hollow, 1 is solid. */
  readonly fillOpacity: number;
  readonly isSelected?: boolean;
  /** It is drawn as a cross. */
  readonly isCross?: boolean;
  readonly isSquare?: boolean;
}

export interface XyRule {
  readonly axis: "x" | "y";
  readonly at: number;
  readonly label: string;
  readonly dashed: boolean;
}
