/**
 * Pointer and keyboard input for the diagram. Drag and wheel pan; Control-wheel, pinch, + and − zoom. Arrows move between
 * marks, Enter selects, and Shift-Enter selects a second event.
 */
import type { KeyboardEvent, PointerEvent, RefObject } from "react";
import { type Drag, usePointers, useWheel, wheelPx } from "../../../shared/ui/use-canvas-input.ts";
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
const NEAR_PX = { mouse: 9, pen: 12, touch: 20 } as const;
const PAGE_SHARE = 0.8;

export function useSpacetimeInput(
  canvasController: CanvasController,
  frame: RefObject<HTMLElement | null>,
  gestures: Gestures,
) {
  useWheel(frame, canvasController, turnWheel);
  const nearOf = (event: PointerEvent) => NEAR_PX[event.pointerType as keyof typeof NEAR_PX] ?? NEAR_PX.mouse;
  const { handlers } = usePointers({
    onHover: (at, event) => gestures.onPoint(canvasController.markAt(at, nearOf(event)), "hand"),
    onDrag: (drag) => moveWith(canvasController, drag),
    onClick(at, event) {
      const name = canvasController.nameAt(at);
      const mark = canvasController.markAt(at, nearOf(event));
      if (name !== undefined) gestures.onName(name);
      else if (mark >= 0) gestures.onPick(mark, event.shiftKey);
    },
  });
  const onPointerLeave = () => gestures.onPoint(-1, "hand");
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (!press(canvasController, gestures, event)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  return { ...handlers, onPointerLeave, onKeyDown };
}

function turnWheel(canvasController: CanvasController, event: WheelEvent, at: Point): void {
  const px = wheelPx(event, Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : event.deltaY);
  if (event.ctrlKey) canvasController.zoom(Math.exp(-px * WHEEL_SPEED), canvasController.plotPoint(at).along);
  else canvasController.pan(-px);
}

function moveWith(canvasController: CanvasController, { from, to, pinch }: Drag): void {
  const alongOf = (at: Point): number => canvasController.plotPoint(at).along;
  const middle = (alongOf(to) + alongOf(pinch?.other ?? to)) / 2;
  canvasController.pan((alongOf(to) - alongOf(from)) / (pinch === undefined ? 1 : 2));
  if (pinch?.scale !== undefined) canvasController.zoom(pinch.scale, middle);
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
