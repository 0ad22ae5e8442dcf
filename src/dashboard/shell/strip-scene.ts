/**
 * Updates the overview strip outside React: subscribes to the run store, positions the playhead, sets the ARIA
 * values, and repaints the canvas when needed.
 *
 * Invariants
 * - The playhead follows every frame; the canvas is painted at most every `PAINT_EVERY_MS` while the run plays or is dragged.
 * - During a drag, the playhead follows the pointer.
 * - The size is read on resize only, because reading it every frame would force a layout during rendering.
 * - Playback does not make the focused slider speak: its value text changes only on pause or when the user moves it.
 */

import { SECOND_US } from "#beam/base/index.ts";
import type { TimelineAssigns } from "#worker/assigns/views.ts";
import { prefetchCode } from "#worker/load-code.ts";
import { type Axis, axisEndUs, timeAt, xOf } from "../parts/strip/strip-axis.ts";
import { type DrawnMark, layMarks, nearestMark } from "../parts/strip/strip-marks.ts";
import { formatTime } from "../parts/widgets/format.ts";
import type { RunStore } from "../state/run-store.ts";
import { type Lane, type Lanes, laneY, layLanes, STRIP } from "./strip-lanes.ts";
import { markWords, valueWords } from "./strip-messages.ts";
import type { paintStrip } from "./strip-painter.ts";

export interface StripElements {
  readonly slider: HTMLElement;
  readonly canvas: HTMLCanvasElement;
  readonly now: HTMLElement;
  readonly tip: HTMLElement;
}

export interface StripScene {
  /** Updates the strip. `wantedUs` is the user's seek target, or null to follow the run. */
  refresh(wantedUs: number | null): void;
  /** Call when the size or the colours have changed. */
  repaint(): void;
  pointAt(place: Place | null): void;
  /** What is at a place; null before there is a timeline. */
  probe(place: Place): Probe | null;
}

export interface Place {
  readonly x: number;
  readonly y: number;
}

export interface Probe {
  readonly us: number;
  readonly mark: DrawnMark | null;
  readonly lane: Lane | null;
  readonly isKnown: boolean;
}

const PAINT_EVERY_MS = 80;
const EDGE_PX = 10;
const REACH_PX = 8;

export function createStripScene(elements: StripElements, store: RunStore, lanesMax: number): StripScene {
  const { slider, canvas, now, tip } = elements;
  let pending = 0;
  let painter: typeof paintStrip | null = null;
  let paintedMs = Number.NEGATIVE_INFINITY;
  let painted: TimelineAssigns | undefined;
  let spokenSecond = -1;
  let { clientWidth: width, clientHeight: height } = canvas;
  const layOut = createLayout();
  let lanes: Lanes = { lanes: [], more: 0 };

  const timeline = (): TimelineAssigns | undefined => store.getState().assigns.timeline;
  const isPlaying = (): boolean => store.getState().assigns.run?.playing === true;

  const paint = (timeMs: number): void => {
    pending = 0;
    const facts = timeline();
    if (facts === undefined || painter === null) return;
    if ((isPlaying() || store.getState().scrub !== undefined) && timeMs - paintedMs < PAINT_EVERY_MS) {
      schedule();
      return;
    }
    paintedMs = timeMs;
    painted = facts;
    lanes = layLanes(facts, lanesMax);
    const { axis, marks } = layOut(facts, width);
    painter(canvas, { timeline: facts, axis, marks, lanes, width, height });
  };
  const schedule = (): void => {
    if (pending === 0) pending = requestAnimationFrame(paint);
  };
  void fetchPainter().then((fetched) => {
    painter = fetched;
    if (slider.isConnected) schedule();
  });
  const speak = (facts: TimelineAssigns, atUs: number, isMoved: boolean): void => {
    const second = Math.floor(atUs / SECOND_US);
    if (isPlaying() && !isMoved && (document.activeElement === slider || second === spokenSecond)) return;
    spokenSecond = second;
    describe(slider, facts, atUs);
  };
  const probeAt = (place: Place): Probe | null => {
    const facts = timeline();
    return facts === undefined ? null : probeOf({ ...layOut(facts, width), lanes }, facts.frontierUs, place);
  };
  return {
    refresh(wantedUs) {
      const facts = timeline();
      if (facts === undefined) return;
      const atUs = wantedUs ?? facts.nowUs;
      now.style.transform = `translateX(${xOf(layOut(facts, width).axis, atUs).toFixed(1)}px)`;
      speak(facts, atUs, wantedUs !== null);
      if (facts !== painted) schedule();
    },
    repaint() {
      ({ clientWidth: width, clientHeight: height } = canvas);
      paintedMs = Number.NEGATIVE_INFINITY;
      schedule();
    },
    probe: probeAt,
    pointAt(place) {
      const probe = place === null ? null : probeAt(place);
      tip.hidden = probe === null;
      if (place === null || probe === null) return;
      tip.textContent = tipWords(probe);
      // 100% is the tip's own width.
      tip.style.transform = `translateX(clamp(0px, ${place.x - 12}px, ${width}px - 100%))`;
    },
  };
}

/** The painter is not needed for the first frame, and the slider works fully without it. */
async function fetchPainter(): Promise<typeof paintStrip | null> {
  return (await prefetchCode(() => import("./strip-painter.ts")))?.paintStrip ?? null;
}

function describe(slider: HTMLElement, facts: TimelineAssigns, atUs: number): void {
  slider.setAttribute("aria-valuemax", String(facts.frontierUs / SECOND_US));
  slider.setAttribute("aria-valuenow", String(atUs / SECOND_US));
  slider.setAttribute("aria-valuetext", valueWords(facts, atUs));
}

interface Layout {
  readonly axis: Axis;
  readonly marks: readonly DrawnMark[];
}

/** Memoizes the layout of axis and marks until the axis, the width or the marks change. */
function createLayout(): (facts: TimelineAssigns, width: number) => Layout {
  let laid: Layout | null = null;
  let of: TimelineAssigns["marks"] = [];
  return (facts, width) => {
    const axis = axisOf(facts, width);
    const isSame = laid?.axis.endUs === axis.endUs && laid.axis.width === axis.width && of === facts.marks;
    if (laid === null || !isSame) laid = { axis, marks: layMarks(facts.marks, axis) };
    of = facts.marks;
    return laid;
  };
}

function axisOf({ branches, frontierUs }: TimelineAssigns, width: number): Axis {
  const reachedUs = Object.values(branches).reduce(
    (max, branch) => Math.max(max, branch.frontierUs),
    frontierUs,
  );
  return { endUs: axisEndUs(reachedUs), left: EDGE_PX, width: Math.max(0, width - 2 * EDGE_PX) };
}

function probeOf(picture: Layout & { readonly lanes: Lanes }, frontierUs: number, { x, y }: Place): Probe {
  const us = timeAt(picture.axis, x);
  const mark = y < STRIP.bodyHeight ? nearestMark(picture.marks, x, REACH_PX) : null;
  return { us, mark, lane: laneAt(picture.lanes, y, us), isKnown: us <= frontierUs };
}

function laneAt({ lanes }: Lanes, y: number, us: number): Lane | null {
  const at = lanes.findIndex((_, index) => Math.abs(y - laneY(index)) <= STRIP.laneHeight / 2);
  const lane = lanes[at];
  return lane !== undefined && us >= lane.fromUs ? lane : null;
}

/** What a press at this place would do, or what is there. */
function tipWords({ us, mark, lane, isKnown }: Probe): string {
  if (lane !== null) return `Branch ${lane.name}, reached ${formatTime(lane.toUs)}: click to open it`;
  if (mark !== null) return markWords(mark.mark, mark.count);
  return isKnown ? formatTime(us) : `${formatTime(us)}, not simulated yet: click to run to here`;
}
