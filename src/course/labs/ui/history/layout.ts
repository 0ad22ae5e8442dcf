/** Chooses the time range of a lab's history, and places the labels that fit. */

import { listMultiples, roundAbove } from "#dashboard/parts/charts/ticks.ts";
import type { LabAssigns } from "#worker/assigns/lab.ts";
import type { Entry } from "./entries.ts";

export interface Range {
  readonly fromUs: number;
  readonly toUs: number;
}

/** The time axis in pixels. */
export interface Scale {
  readonly left: number;
  readonly right: number;
  readonly xOf: (us: number) => number;
}

export interface PlacedLabel {
  readonly observation: Entry;
  readonly text: string;
  readonly left: number;
  readonly width: number;
  /** The x of what it labels. */
  readonly anchor: number;
  readonly side: -1 | 1;
}

const SPAN_MIN_US = 20_000;
/** So many observations before the first cited one stay in view. */
const CONTEXT = 3;
/** The width of a monospace character at 13 px. */
const CHARACTER_PX = 7.8;
const CHARACTERS_MAX = 96;
/** Longer labels would cover the arrows. The table has the whole text. */
const UNCITED_CHARACTERS_MAX = 40;
const GAP_PX = 8;

/** Covers the cited observations, the last fault before the violation, and the violation. */
export function rangeOf({ nowUs, observations, faults, violation }: LabAssigns, isWhole: boolean): Range {
  const first = observations.findIndex(({ isCited }) => isCited);
  if (isWhole || violation === null || first < 0) return { fromUs: 0, toUs: Math.max(nowUs, SPAN_MIN_US) };
  const before = faults.filter(({ fromUs }) => fromUs <= violation.atUs);
  // A single observation shows no contradiction, so all the faults that led to it stay in view.
  const fault = before.at(first === observations.findLastIndex(({ isCited }) => isCited) ? 0 : -1);
  const startUs = Math.min(
    observations[Math.max(0, first - CONTEXT)]?.fromUs ?? 0,
    fault?.toUs ?? violation.atUs,
    violation.atUs - SPAN_MIN_US,
  );
  return { fromUs: Math.max(0, startUs - (violation.atUs - startUs) / 10), toUs: violation.atUs };
}

/** `anchorUs` stays where it is on the screen, or the range's end if it is outside. */
export function zoomed(range: Range, factor: number, anchorUs: number, nowUs: number): Range {
  const { fromUs, toUs } = range;
  const fixedUs = anchorUs >= fromUs && anchorUs <= toUs ? anchorUs : toUs;
  const spanUs = Math.max(SPAN_MIN_US, Math.min(nowUs, (toUs - fromUs) / factor));
  return withinRun(fixedUs - (spanUs * (fixedUs - fromUs)) / (toUs - fromUs), spanUs, nowUs);
}

/** `share` is of the range's length. */
export function shifted({ fromUs, toUs }: Range, share: number, nowUs: number): Range {
  return withinRun(fromUs + share * (toUs - fromUs), toUs - fromUs, nowUs);
}

function withinRun(startUs: number, spanUs: number, nowUs: number): Range {
  const toUs = Math.max(spanUs, Math.min(nowUs, startUs + spanUs));
  return { fromUs: toUs - spanUs, toUs };
}

export function isIn({ fromUs, toUs }: Range, span: { fromUs: number; toUs: number | null }): boolean {
  return span.fromUs <= toUs && (span.toUs ?? toUs) >= fromUs;
}

export function scaleOf({ fromUs, toUs }: Range, left: number, right: number): Scale {
  const xOf = (us: number): number =>
    left + (right - left) * Math.min(1, Math.max(0, (us - fromUs) / (toUs - fromUs)));
  return { left, right, xOf };
}

/** Round milliseconds, at least 90 pixels apart. */
export function ticksOf({ fromUs, toUs }: Range, { left, right }: Scale): readonly number[] {
  const leastUs = Math.max(1_000, (90 * (toUs - fromUs)) / (right - left));
  return listMultiples(fromUs, toUs, roundAbove(leastUs));
}

/** Centres a text on `anchor` as far as the plot allows. A long one loses its middle, since a result is at the end. */
export function centred(
  whole: string,
  anchor: number,
  { left, right }: Scale,
  charactersMax = CHARACTERS_MAX,
) {
  const room = Math.min(charactersMax, Math.floor((right - left - GAP_PX) / CHARACTER_PX));
  const half = Math.floor((room - 1) / 2);
  // Part of a number would read as another number.
  const [head, tail] = [whole.slice(0, half).replace(/\d+$/, ""), whole.slice(-half).replace(/^\d+/, "")];
  const text = whole.length <= room ? whole : `${head}…${tail}`;
  const width = text.length * CHARACTER_PX + GAP_PX;
  return { text, width, left: Math.max(left, Math.min(right - width, anchor - width / 2)) };
}

/**
 * Labels one lane, above and below its line, without overlaps. The cited observations come first, then the newest request
 * with each tag, so that prints leave room to name the arrows, and then the newest of the rest.
 */
export function labelsOf(lane: readonly Entry[], scale: Scale): readonly PlacedLabel[] {
  const placed: PlacedLabel[] = [];
  const requests = lane.filter(({ message }) => message?.isReply === false);
  const newest = new Map(requests.map((one) => [one.message?.tag, one]));
  const rank = (one: Entry): number => (one.isCited ? 2 : Number(newest.get(one.message?.tag) === one));
  for (const observation of lane.toReversed().sort((a, b) => rank(b) - rank(a))) {
    const { fromUs, toUs, text, kind, isCited } = observation;
    // A heartbeat would otherwise take all the room.
    if (kind === "message" && placed.some((label) => label.observation.text === text)) continue;
    const room = isCited ? CHARACTERS_MAX : UNCITED_CHARACTERS_MAX;
    const anchor = scale.xOf(toUs ?? fromUs);
    const box = centred(toUs === null ? `${text} → ?` : text, anchor, scale, room);
    const overlaps = ({ left, width }: PlacedLabel): boolean =>
      left < box.left + box.width + GAP_PX && box.left < left + width + GAP_PX;
    const side = ([-1, 1] as const).find((one) => !placed.some((at) => at.side === one && overlaps(at)));
    if (side !== undefined) placed.push({ ...box, observation, anchor, side });
  }
  return placed;
}
