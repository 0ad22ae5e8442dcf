/**
 * Pointer and keyboard input on the lanes. The wheel, dragging and the minimap move the window; arrow keys move between cells,
 * and Enter selects one.
 *
 * The pointer acts on the displayed window. Keys act on the last requested one, because they can outpace the worker.
 */
import { type KeyboardEvent, type PointerEvent, useRef } from "react";
import type { ReplicationAssigns } from "../../../../host/assigns/raft-log.ts";
import type { Params } from "../../../../web/state/ui-store.ts";
import { cellAt } from "./lane-cells.ts";
import { fromOnMap, isOnMap, type LaneLayout, type Place, placeAt } from "./lane-layout.ts";

export interface LaneInput {
  readonly assigns: ReplicationAssigns;
  readonly askedFrom: number;
  readonly layout: LaneLayout;
  readonly cursor: Place | null;
  readonly setCursor: (place: Place | null) => void;
  readonly push: (change: Params) => void;
  readonly onEntry: (place: Place) => void;
}

/** A press that moves less than this is a click, not a drag. */
const SLOP_PX = 5;
const PAGE_SHARE = 0.8;

interface Drag {
  readonly x: number;
  readonly from: number;
  readonly isMap: boolean;
  isMoved: boolean;
}

export function useLaneInput(input: LaneInput) {
  const { assigns, layout, setCursor, push, onEntry } = input;
  const { window } = assigns;
  const drag = useRef<Drag | null>(null);
  const pointOf = (event: PointerEvent) => {
    const box = event.currentTarget.getBoundingClientRect();
    return { x: event.clientX - box.left, y: event.clientY - box.top };
  };
  const onPointerDown = (event: PointerEvent) => {
    if (event.button !== 0) return;
    const { x, y } = pointOf(event);
    const isMap = isOnMap(layout, y);
    drag.current = { x, from: window.from, isMap, isMoved: false };
    event.currentTarget.setPointerCapture?.(event.pointerId);
    if (isMap) push({ from: fromOnMap(layout, x, window.last) });
  };
  const onPointerMove = (event: PointerEvent) => {
    const { x, y } = pointOf(event);
    const moving = drag.current;
    if (moving === null) {
      const place = placeAt(layout, window.from, x, y);
      setCursor(place !== undefined && hasCell(assigns, place) ? place : null);
      return;
    }
    if (Math.abs(x - moving.x) > SLOP_PX) moving.isMoved = true;
    if (!moving.isMoved) return;
    if (moving.isMap) push({ from: fromOnMap(layout, x, window.last) });
    else push({ from: fromAt(input, moving.from - Math.round((x - moving.x) / layout.cellWidth)) });
  };
  const onPointerUp = (event: PointerEvent) => {
    const moved = drag.current;
    drag.current = null;
    if (moved === null || moved.isMoved || moved.isMap) return;
    const { x, y } = pointOf(event);
    const place = placeAt(layout, window.from, x, y);
    if (place === undefined) return;
    setCursor(place);
    onEntry(place);
  };
  const onPointerLeave = () => {
    if (drag.current === null) setCursor(null);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey || !press(input, event.key)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  return {
    onPointerDown,
    onPointerMove,
    onPointerUp,
    onPointerCancel: () => {
      drag.current = null;
    },
    onPointerLeave,
    onKeyDown,
    onBlur: () => setCursor(null),
  };
}

function hasCell({ servers, order }: ReplicationAssigns, { lane, index }: Place): boolean {
  const server = servers[order[lane] ?? ""];
  return server !== undefined && (index <= server.baseIndex || cellAt(server, index) !== undefined);
}

/** The `from` parameter for a window that starts here. At the end of the log it is 0, which follows the newest entry. */
function fromAt(input: LaneInput, from: number): number {
  return from >= newestFrom(input) ? 0 : Math.max(1, from);
}

function newestFrom({ assigns, layout }: LaneInput): number {
  return Math.max(1, assigns.window.last - layout.count + 1);
}

function askedWindow(input: LaneInput) {
  const from = Math.min(input.askedFrom || Number.POSITIVE_INFINITY, newestFrom(input));
  return { from, to: from + input.layout.count - 1, last: input.assigns.window.last };
}

const STEPS: Readonly<Record<string, readonly [lanes: number, indexes: number]>> = {
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
};

/** Returns true if the key was handled. */
function press(input: LaneInput, key: string): boolean {
  const { layout, cursor, setCursor, push, onEntry } = input;
  const { from, last } = askedWindow(input);
  const step = STEPS[key];
  if (step !== undefined) {
    setCursor(stepped(input, step));
    return true;
  }
  const page = Math.max(1, Math.floor(PAGE_SHARE * layout.count));
  switch (key) {
    case "Enter":
      if (cursor === null) return false;
      onEntry(cursor);
      return true;
    case "Escape":
      if (cursor === null) return false;
      setCursor(null);
      return true;
    case "PageUp":
      push({ from: fromAt(input, from - page) });
      return true;
    case "PageDown":
      push({ from: fromAt(input, from + page) });
      return true;
    case "Home":
      push({ from: fromAt(input, 1) });
      setCursor({ lane: cursor?.lane ?? 0, index: 1 });
      return true;
    case "End":
      push({ from: 0 });
      setCursor({ lane: cursor?.lane ?? 0, index: Math.max(1, last) });
      return true;
    default:
      return false;
  }
}

/** Moves the cursor one step, scrolling the window if necessary. It starts on the newest entry. */
function stepped(input: LaneInput, [lanes, indexes]: readonly [number, number]): Place {
  const { assigns, layout, cursor, push } = input;
  const { from, to, last } = askedWindow(input);
  if (cursor === null) return { lane: 0, index: Math.max(1, Math.min(to, last)) };
  const lane = Math.min(assigns.order.length - 1, Math.max(0, cursor.lane + lanes));
  const index = Math.min(Math.max(1, last), Math.max(1, cursor.index + indexes));
  // Pins the window, so that the entry under the cursor does not scroll away.
  if (index < from) push({ from: index });
  else if (index > to) push({ from: fromAt(input, index - layout.count + 1) });
  else push({ from: last <= layout.count ? 0 : from });
  return { lane, index };
}
