/** The arithmetic of the lanes: the end of their axis, and the room of each label. */
import { SECOND_US } from "../../../engine/base/index.ts";

const AXIS_MIN_US = 4 * SECOND_US;
const LABEL_LINES_MAX = 2;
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

interface Stretch {
  readonly left: number;
  readonly right: number;
}

/** The place of a text in a gap, unless it would need too many lines. No label is ever cut. */
function fitLabel(
  text: string,
  gap: Stretch,
  textAlign: LabelPlace["textAlign"],
  charPx: number,
): LabelPlace | undefined {
  const width = gap.right - gap.left - 2 * LABEL_GAP_PX;
  const columns = Math.floor(width / charPx);
  let [lines, used] = [1, -1];
  for (const { length } of text.split(" ")) {
    if (length > columns) return undefined;
    [lines, used] = used + 1 + length > columns ? [lines + 1, length] : [lines, used + 1 + length];
  }
  return text === "" || lines > LABEL_LINES_MAX
    ? undefined
    : { left: gap.left + LABEL_GAP_PX, width, textAlign };
}

/**
 * Gives each mark's label the gap after it, or the one before it if that is free and wider. No two labels share a gap.
 * The marks are in order from left to right, and a label without room is undefined.
 */
export function placeLabels(
  marks: readonly (Stretch & { readonly text: string })[],
  widthPx: number,
  charPx: number,
): readonly (LabelPlace | undefined)[] {
  let isGapFree = true;
  return marks.map(({ left, right, text }, at) => {
    const before = isGapFree
      ? fitLabel(text, { left: marks[at - 1]?.right ?? 0, right: left }, "right", charPx)
      : undefined;
    const after = fitLabel(text, { left: right, right: marks[at + 1]?.left ?? widthPx }, "left", charPx);
    const isAfter = after !== undefined && after.width >= Math.min(before?.width ?? 0, LABEL_AMPLE_PX);
    isGapFree = !isAfter;
    return isAfter ? after : before;
  });
}

interface IncidentLabel extends LabelPlace {
  readonly text: string;
  /** It stands on its bar. */
  readonly isInside: boolean;
}

/** The labels of each bar: its problem before it and its result after it, or on the bar. Failing that, both in one label, or the result alone. */
export function placeIncidentLabels(
  bars: readonly (Stretch & { readonly problem: string; readonly result: string })[],
  widthPx: number,
  charPx: number,
): readonly (readonly IncidentLabel[])[] {
  let isGapFree = true;
  return bars.map((bar, at) => {
    const { problem, result } = bar;
    const before = { left: isGapFree ? (bars[at - 1]?.right ?? 0) : bar.left, right: bar.left };
    const after = { left: bar.right, right: bars[at + 1]?.left ?? widthPx };
    const put = (text: string, gap: Stretch): IncidentLabel | undefined => {
      const place = fitLabel(text, gap, gap === before ? "right" : "left", charPx);
      return place && { ...place, text, isInside: gap === bar };
    };
    const choices = [
      [put(problem, before), put(result, after)],
      [put(problem, bar), put(result, after)],
      [put(problem, before), put(result, bar)],
      ...[`${problem} ${result}`.trim(), result].flatMap((text) =>
        [after, bar, before].map((gap) => [put(text, gap)]),
      ),
    ];
    const labels = choices.find((choice) => choice.every((label) => label !== undefined)) ?? [];
    isGapFree = labels.every(({ left }) => left < bar.right);
    return labels;
  });
}
