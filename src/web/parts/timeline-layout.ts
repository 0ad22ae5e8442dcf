/** Arranges an incident's timeline, so that any number of faults fits the height of the cards. */

import type { TimelineBar } from "../../analysis/incident/incident.ts";

export interface TimelineRow {
  readonly title: string;
  /** Bars that overlap in time are in different lanes, which divide the row's height. */
  readonly lanes: readonly (readonly TimelineBar[])[];
}

/** With more titles than this, each family of faults gets one row. There are no more families than that. */
const ROWS_MAX = 4;
/** A shorter fault, such as a kill, is drawn on top of a longer one. */
const BRIEF_US = 300_000;
const TICKS_MAX = 8;

export function arrangeRows(bars: readonly TimelineBar[]): readonly TimelineRow[] {
  const key = new Set(bars.map(({ title }) => title)).size > ROWS_MAX ? "family" : "title";
  const groups = [...new Set(bars.map((bar) => bar[key]))].map((name) =>
    divideLanes(bars.filter((bar) => bar[key] === name)),
  );
  // While there is room, each lane gets a row of its own, which is high enough for labels.
  const rows = groups.flat().length > ROWS_MAX ? groups : groups.flat().map((lane) => [lane]);
  return rows.map((lanes) => {
    const [first, ...others] = lanes.flat() as [TimelineBar, ...TimelineBar[]];
    return { title: others.every(({ title }) => title === first.title) ? first.title : first.family, lanes };
  });
}

function divideLanes(bars: readonly TimelineBar[]): readonly (readonly TimelineBar[])[] {
  const lanes: TimelineBar[][] = [];
  for (const bar of bars) {
    const isBrief = (bar.toUs ?? Infinity) - bar.fromUs < BRIEF_US;
    const free = lanes.find((lane) => isBrief || lane.every(({ toUs }) => (toUs ?? Infinity) <= bar.fromUs));
    if (free) free.push(bar);
    else lanes.push([bar]);
  }
  return lanes;
}

/** Round times on the axis, in seconds. */
export function listTicks(fromS: number, toS: number): readonly number[] {
  const stepS = [1, 2, 5, 10, 20, 50, 100, 200].find((step) => (toS - fromS) / step <= TICKS_MAX) ?? 500;
  const firstS = Math.ceil(fromS / stepS) * stepS;
  return Array.from({ length: Math.floor((toS - firstS) / stepS) + 1 }, (_, at) => firstS + at * stepS);
}

/** Both ends are shares of the axis. */
export type NotePlace = readonly [side: "before" | "within" | "after", left: number, right: number];

/** The widest space for a text: before, within or after a stretch. */
export function findNotePlace(from: number, to: number): NotePlace {
  if (to - from >= Math.max(from, 1 - to)) return ["within", from, to];
  return from > 1 - to ? ["before", 0, from] : ["after", to, 1];
}

/** A narrower space holds no readable label. */
const NOTE_SHARE_MIN = 0.17;

/** A place beside each stretch, where one is free. The oldest chooses first, and no two places overlap. */
export function placeMarkNotes(
  stretches: readonly (readonly [from: number, to: number])[],
): readonly (NotePlace | undefined)[] {
  let free = 0;
  return stretches.map(([from, to], at): NotePlace | undefined => {
    const [start, end] = [free, stretches[at + 1]?.[0] ?? 1];
    const place: NotePlace = from - start > end - to ? ["before", start, from] : ["after", to, end];
    const fits = place[2] - place[1] >= NOTE_SHARE_MIN;
    free = fits ? Math.max(to, place[2]) : to;
    return fits ? place : undefined;
  });
}
