/** The arithmetic of the lanes: the end of their axis, the room of each label, and the bars of activity. */
import { SECOND_US } from "../../../engine/base/index.ts";
import type { EventDensity } from "../../../host/assigns/views.ts";

const AXIS_MIN_US = 4 * SECOND_US;
/** A narrower label would show too few words to be of use. */
const LABEL_MIN_PX = 72;
/** A label with this much room after its mark stays there. */
const LABEL_AMPLE_PX = 300;
const LABEL_GAP_PX = 6;

/** The axis grows in steps of at most a tenth of its length, and at least a second, so that the marks mostly stand still. */
export function findAxisEndUs(frontierUs: number): number {
  let stepUs = SECOND_US;
  while (stepUs * 100 <= frontierUs) stepUs *= 10;
  return Math.max(AXIS_MIN_US, Math.ceil(frontierUs / stepUs) * stepUs);
}

interface LabelPlace {
  readonly left: number;
  readonly width: number;
  readonly textAlign: "left" | "right";
}

/**
 * Gives each mark's label the gap after it, or the one before it if that is free and wider. No two labels share a gap.
 * The marks are in order from left to right, and a label without room is undefined.
 */
export function placeLabels(
  marks: readonly { readonly left: number; readonly right: number }[],
  widthPx: number,
): readonly (LabelPlace | undefined)[] {
  let isGapFree = true;
  return marks.map(({ left, right }, at) => {
    const start = marks[at - 1]?.right ?? 0;
    const before = isGapFree ? left - start : 0;
    const after = (marks[at + 1]?.left ?? widthPx) - right;
    const isAfter = after >= Math.min(before, LABEL_AMPLE_PX);
    const width = (isAfter ? after : before) - 2 * LABEL_GAP_PX;
    isGapFree = !isAfter || width < LABEL_MIN_PX;
    if (width < LABEL_MIN_PX) return undefined;
    return { left: (isAfter ? right : start) + LABEL_GAP_PX, width, textAlign: isAfter ? "left" : "right" };
  });
}

interface Activity {
  readonly total: number;
  /** The time that one bar covers. */
  readonly stepUs: number;
  /** Each bar's count as a share of the largest. */
  readonly shares: readonly number[];
}

/** Joins the timeline's bins, so that at most `barsMax` bars reach to `endUs`. */
export function binActivity(density: EventDensity | null, endUs: number, barsMax: number): Activity {
  if (density === null) return { total: 0, stepUs: endUs, shares: [] };
  const joined = Math.max(1, Math.ceil(endUs / density.binUs / Math.max(1, barsMax)));
  const counts: number[] = [];
  density.counts.forEach((count, bin) => {
    const bar = Math.floor(bin / joined);
    counts[bar] = (counts[bar] ?? 0) + count;
  });
  const most = Math.max(1, ...counts);
  return {
    total: counts.reduce((sum, count) => sum + count, 0),
    stepUs: joined * density.binUs,
    shares: counts.map((count) => count / most),
  };
}
