/**
 * Pointer and keyboard input for the diagram. Drag and wheel pan; Control-wheel, pinch, + and − zoom. Arrows move between
 * marks, Enter selects, and Shift-Enter selects a second event.
 */
import { type KeyboardEvent, type PointerEvent, type RefObject, useEffect, useRef } from "react";
import type { CanvasController, Point } from "./canvas-controller.ts";
import type { Step } from "./walk.ts";

/** Callbacks for pointing and selecting. Marks are indices into the scene, or -1 for none. */
export interface Gestures {
  readonly onPoint: (mark: number, by: "hand" | "keyboard") => void;
  readonly onPick: (mark: number, isSecond: boolean) => void;
  readonly onName: (line: string) => void;
  /** Returns true if Escape was handled. */
  readonly onEscape: () => boolean;
}

const ZOOM_STEP = 1.6;
const WHEEL_SPEED = 0.009;
const WHEEL_UNIT_PX = [1, 30, 400];
const WHEEL_STEP_MAX = 240;
/** A press that moves less than this is a click, not a drag. */
const SLOP_PX = 5;
const NEAR_PX = { mouse: 9, pen: 12, touch: 20 } as const;
const PAGE_SHARE = 0.8;

interface Touch {
  readonly start: Point;
  at: Point;
}

export function useSpacetimeInput(
  canvasController: CanvasController,
  frame: RefObject<HTMLElement | null>,
  gestures: Gestures,
) {
  const touches = useRef(new Map<number, Touch>());
  const isDragged = useRef(false);
  useWheel(canvasController, frame);

  const pointOf = (event: PointerEvent): Point => {
    const box = event.currentTarget.getBoundingClientRect();
    return { x: event.clientX - box.left, y: event.clientY - box.top };
  };
  const nearOf = (event: PointerEvent) => NEAR_PX[event.pointerType as keyof typeof NEAR_PX] ?? NEAR_PX.mouse;
  const onPointerDown = (event: PointerEvent) => {
    if (event.button !== 0) return;
    const at = pointOf(event);
    if (touches.current.size === 0) isDragged.current = false;
    touches.current.set(event.pointerId, { start: at, at });
    event.currentTarget.setPointerCapture?.(event.pointerId);
  };
  const onPointerMove = (event: PointerEvent) => {
    const at = pointOf(event);
    const touch = touches.current.get(event.pointerId);
    if (touch === undefined) {
      gestures.onPoint(canvasController.markAt(at, nearOf(event)), "hand");
      return;
    }
    if (Math.hypot(at.x - touch.start.x, at.y - touch.start.y) > SLOP_PX) isDragged.current = true;
    if (isDragged.current) moveWith(canvasController, touches.current, touch, at);
    touch.at = at;
  };
  const onPointerUp = (event: PointerEvent) => {
    const touch = touches.current.get(event.pointerId);
    touches.current.delete(event.pointerId);
    if (touch === undefined || isDragged.current || touches.current.size > 0) return;
    const name = canvasController.nameAt(touch.at);
    const mark = canvasController.markAt(touch.at, nearOf(event));
    if (name !== undefined) gestures.onName(name);
    else if (mark >= 0) gestures.onPick(mark, event.shiftKey);
  };
  const onPointerCancel = (event: PointerEvent) => void touches.current.delete(event.pointerId);
  const onPointerLeave = () => gestures.onPoint(-1, "hand");
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (!press(canvasController, gestures, event)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  return { onPointerDown, onPointerMove, onPointerUp, onPointerCancel, onPointerLeave, onKeyDown };
}

/** Uses a native listener, because React's wheel listeners are passive and cannot prevent the page from scrolling. */
function useWheel(canvasController: CanvasController, frame: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const element = frame.current;
    if (element === null) return undefined;
    const onWheel = (event: WheelEvent) => {
      event.preventDefault();
      const unit = WHEEL_UNIT_PX[event.deltaMode] ?? 1;
      const delta = Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : event.deltaY;
      const px = Math.max(-WHEEL_STEP_MAX, Math.min(WHEEL_STEP_MAX, delta * unit));
      if (!event.ctrlKey) {
        canvasController.pan(-px);
        return;
      }
      const box = element.getBoundingClientRect();
      const { along } = canvasController.plotPoint({
        x: event.clientX - box.left,
        y: event.clientY - box.top,
      });
      canvasController.zoom(Math.exp(-px * WHEEL_SPEED), along);
    };
    element.addEventListener("wheel", onWheel, { passive: false });
    return () => element.removeEventListener("wheel", onWheel);
  }, [canvasController, frame]);
}

function moveWith(
  canvasController: CanvasController,
  touches: ReadonlyMap<number, Touch>,
  touch: Touch,
  at: Point,
): void {
  const other = Array.from(touches.values()).find((entry) => entry !== touch);
  const [was, is] = [canvasController.plotPoint(touch.at).along, canvasController.plotPoint(at).along];
  if (other === undefined) {
    canvasController.pan(is - was);
    return;
  }
  const fixed = canvasController.plotPoint(other.at).along;
  const before = Math.hypot(touch.at.x - other.at.x, touch.at.y - other.at.y);
  const after = Math.hypot(at.x - other.at.x, at.y - other.at.y);
  canvasController.pan((is - was) / 2);
  if (before > 0) canvasController.zoom(after / before, (is + fixed) / 2);
}

const ACROSS: Readonly<Record<string, Step>> = {
  ArrowLeft: "earlier",
  ArrowRight: "later",
  ArrowUp: "lineBefore",
  ArrowDown: "lineAfter",
};

const DOWN: Readonly<Record<string, Step>> = {
  ArrowUp: "earlier",
  ArrowDown: "later",
  ArrowLeft: "lineBefore",
  ArrowRight: "lineAfter",
};

const VIEW_KEYS: Readonly<Record<string, (canvasController: CanvasController) => void>> = {
  "+": (canvasController) => canvasController.zoom(ZOOM_STEP, cursorAlong(canvasController)),
  "=": (canvasController) => canvasController.zoom(ZOOM_STEP, cursorAlong(canvasController)),
  "-": (canvasController) => canvasController.zoom(1 / ZOOM_STEP, cursorAlong(canvasController)),
  _: (canvasController) => canvasController.zoom(1 / ZOOM_STEP, cursorAlong(canvasController)),
  Home: (canvasController) => canvasController.fit(),
  End: (canvasController) => canvasController.follow(),
  PageUp: (canvasController) => canvasController.pan(PAGE_SHARE * canvasController.layout.along),
  PageDown: (canvasController) => canvasController.pan(-PAGE_SHARE * canvasController.layout.along),
};

/** Zooming by key keeps the cursor's mark where it is. */
function cursorAlong(canvasController: CanvasController): number {
  const { cursor } = canvasController;
  const along = cursor < 0 ? -1 : canvasController.plotPoint(canvasController.pointAt(cursor)).along;
  return along >= 0 && along <= canvasController.layout.along ? along : canvasController.layout.along / 2;
}

/** Returns true if the key was handled. */
function press(
  canvasController: CanvasController,
  gestures: Gestures,
  { key, shiftKey }: KeyboardEvent,
): boolean {
  const step = (canvasController.layout.isVertical ? DOWN : ACROSS)[key];
  if (step !== undefined) {
    const mark = canvasController.step(step);
    if (mark >= 0) gestures.onPoint(mark, "keyboard");
    return true;
  }
  if (key === "Enter") {
    if (canvasController.cursor < 0) return false;
    gestures.onPick(canvasController.cursor, shiftKey);
    return true;
  }
  if (key === "Escape") return gestures.onEscape();
  const act = VIEW_KEYS[key];
  act?.(canvasController);
  return act !== undefined;
}
