/**
 * The frames that the page has received, kept so that a drag of the timeline can show a moment without the worker. Assigns
 * are immutable and share what has not changed, so a frame costs only its difference from the one before.
 *
 * Invariants
 * - A frame is found only for the layout that it was rendered for, and only on branches that have its moment in their past.
 * - All frames together stay within the budget. Thinning is even over the run, as the timeline's pixels are.
 */

import type { TimelineAssigns } from "#worker/assigns/views.ts";
import type { RunState } from "../state/run-store.ts";

export interface Frame {
  readonly atUs: number;
  /** The branch that ran this moment first; see `ownerOf`. */
  readonly owner: string;
  /** The mounted views and their parameters, as text. */
  readonly layout: string;
  /** The same for the inspector, which a frame may be shown without. */
  readonly inspected: string;
  readonly undo: TimelineAssigns["undo"];
  /** Without the timeline, which is always the worker's newest. */
  readonly assigns: RunState["assigns"];
}

type Branches = Pick<TimelineAssigns, "branch" | "branches">;

/** The frames of one layout: at most one for each branch and interval of `spacingUs`. */
interface Track {
  spacingUs: number;
  /** In the order of recording, in which each shares most with the one before. */
  frames: Map<string, Frame>;
  newest: Frame | undefined;
  bytes: number;
}

const BUDGET_BYTES = 32 * 1024 * 1024;
/** More than a wide timeline has pixels. */
const FRAMES_MAX = 2_000;
const TRACKS_MAX = 8;
const SPACING_MIN_US = 20_000;

export class RecordedFrames {
  /** By layout, the least recently used first. */
  readonly #tracks = new Map<string, Track>();
  readonly #budgetBytes: number;

  constructor(budgetBytes = BUDGET_BYTES) {
    this.#budgetBytes = budgetBytes;
  }

  /** An estimate of the memory that only the frames keep alive. */
  get bytes(): number {
    return [...this.#tracks.values()].reduce((sum, track) => sum + track.bytes, 0);
  }

  add(frame: Frame): void {
    const track = this.#tracks.get(frame.layout) ?? emptyTrack(SPACING_MIN_US);
    this.#tracks.delete(frame.layout);
    this.#tracks.set(frame.layout, track);
    append(track, frame);
    for (const layout of [...this.#tracks.keys()].slice(0, -TRACKS_MAX)) this.#tracks.delete(layout);
    if (track.frames.size > FRAMES_MAX) this.#thin(frame.layout, track);
    while (this.bytes > this.#budgetBytes)
      this.#thin(...[...this.#tracks].reduce((most, one) => (one[1].bytes > most[1].bytes ? one : most)));
  }

  /** Those of a layout, on all branches. */
  of(layout: string): Iterable<Frame> {
    return this.#tracks.get(layout)?.frames.values() ?? [];
  }

  clear(): void {
    this.#tracks.clear();
  }

  /** Doubles the spacing. A track that is down to one frame for each branch is dropped. */
  #thin(layout: string, { frames, spacingUs }: Track): void {
    const thinned = emptyTrack(2 * spacingUs);
    for (const frame of frames.values()) append(thinned, frame);
    if ([...frames.values()].some(({ atUs }) => atUs >= spacingUs)) this.#tracks.set(layout, thinned);
    else this.#tracks.delete(layout);
  }
}

/** The open branch, or before its fork the ancestor whose past it shares. */
export function ownerOf({ branch, branches }: Branches, atUs: number): string {
  let owner = branch;
  // Counted, because a sandbox may report branches that are each other's parents.
  for (let left = Object.keys(branches).length; left > 0; left--) {
    const { parent = null, forkUs = 0 } = branches[owner] ?? {};
    if (parent === null || atUs >= forkUs) break;
    owner = parent;
  }
  return owner;
}

/** The frame of the open branch that is nearest to a time; of two equally near ones, the first. */
export function nearestFrame(frames: Iterable<Frame>, timeline: Branches, us: number): Frame | undefined {
  let best: Frame | undefined;
  for (const frame of frames) {
    const isNearer = best === undefined || Math.abs(frame.atUs - us) < Math.abs(best.atUs - us);
    if (isNearer && frame.owner === ownerOf(timeline, frame.atUs)) best = frame;
  }
  return best;
}

function emptyTrack(spacingUs: number): Track {
  return { spacingUs, frames: new Map(), newest: undefined, bytes: 0 };
}

function append(track: Track, frame: Frame): void {
  const slot = `${frame.owner} ${Math.floor(frame.atUs / track.spacingUs)}`;
  if (track.frames.has(slot)) return;
  track.frames.set(slot, frame);
  track.bytes += ownBytes(frame, track.newest);
  track.newest = frame;
}

const FIELD_BYTES = 8;
const HEADER_BYTES = 16;

/** The size of what `value` does not share with `before`. */
function ownBytes(value: unknown, before: unknown): number {
  if (value === before) return 0;
  if (typeof value === "string") return HEADER_BYTES + value.length;
  if (typeof value !== "object" || value === null) return 0;
  if (ArrayBuffer.isView(value)) return HEADER_BYTES + value.byteLength;
  let bytes = HEADER_BYTES;
  // A list that has changed comes as a copy, in which not even the texts are shared.
  if (Array.isArray(value)) for (const item of value) bytes += FIELD_BYTES + ownBytes(item, undefined);
  else
    for (const [key, part] of Object.entries(value))
      bytes += FIELD_BYTES + ownBytes(part, (before as Record<string, unknown> | null | undefined)?.[key]);
  return bytes;
}
