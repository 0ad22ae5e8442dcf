/**
 * Pointer and keyboard input for the process map. Drag or arrows pan; wheel, pinch, + and − zoom; Home shows everything.
 * A click or Enter selects a process, or zooms in if processes are still too small to tell apart.
 */
import type { KeyboardEvent, PointerEvent, RefObject } from "react";
import { type Drag, usePointers, useWheel, wheelPx } from "../../../shared/ui/use-canvas-input.ts";
import type { CanvasController, Point } from "./canvas-controller.ts";
import { APART_PX, placeAt } from "./density-camera.ts";

/** Callbacks for pointing and selecting. Points are in CSS pixels of the viewport. */
export interface DensityGestures {
  readonly onPoint: (at: Point | null) => void;
  readonly onPick: (place: Point) => void;
}

const ZOOM_STEP = 2;
const NEARER = 4;
const WHEEL_SPEED = 0.0018;
const PAN_SHARE = 1 / 8;

export function useDensityInput(
  canvasController: CanvasController,
  frame: RefObject<HTMLDivElement | null>,
  gestures: DensityGestures,
) {
  useWheel(frame, canvasController, turnWheel);
  const { handlers, isPressed } = usePointers({
    onHover: (at) => gestures.onPoint(at),
    onDrag(drag) {
      moveWith(canvasController, drag);
      gestures.onPoint(null);
    },
    onClick(at) {
      gestures.onPoint(at);
      pick(canvasController, gestures, at);
    },
  });
  const onPointerDown = (event: PointerEvent) => {
    if (event.button === 0) canvasController.byKeyboard = false;
    handlers.onPointerDown(event);
  };
  const onPointerMove = (event: PointerEvent) => {
    canvasController.byKeyboard = false;
    handlers.onPointerMove(event);
  };
  const onPointerLeave = () => {
    if (!isPressed()) gestures.onPoint(null);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey || !isPictureKey(event.key)) return;
    event.preventDefault();
    event.stopPropagation();
    canvasController.byKeyboard = true;
    const middle = { x: canvasController.viewport.width / 2, y: canvasController.viewport.height / 2 };
    if (event.key === "Enter") pick(canvasController, gestures, middle);
    else press(canvasController, event.key);
    gestures.onPoint(middle);
  };
  return { ...handlers, onPointerDown, onPointerMove, onPointerLeave, onKeyDown };
}

function turnWheel(canvasController: CanvasController, event: WheelEvent, at: Point): void {
  // A pinch on a touchpad comes as a wheel with the control key, in smaller steps.
  const speed = event.ctrlKey ? 5 * WHEEL_SPEED : WHEEL_SPEED;
  canvasController.zoom(Math.exp(-wheelPx(event, event.deltaY) * speed), at);
}

function moveWith(canvasController: CanvasController, { from, to, pinch }: Drag): void {
  const fingers = pinch === undefined ? 1 : 2;
  canvasController.pan({ x: (to.x - from.x) / fingers, y: (to.y - from.y) / fingers });
  if (pinch?.scale !== undefined)
    canvasController.zoom(pinch.scale, { x: (to.x + pinch.other.x) / 2, y: (to.y + pinch.other.y) / 2 });
}

function pick(canvasController: CanvasController, gestures: DensityGestures, at: Point): void {
  if (canvasController.eye.scale < APART_PX) canvasController.zoom(NEARER, at);
  else gestures.onPick(placeAt(canvasController.eye, at, canvasController.viewport));
}

const ARROWS: Readonly<Record<string, Point>> = {
  ArrowLeft: { x: 1, y: 0 },
  ArrowRight: { x: -1, y: 0 },
  ArrowUp: { x: 0, y: 1 },
  ArrowDown: { x: 0, y: -1 },
};

const ZOOMS: Readonly<Record<string, number>> = {
  "+": ZOOM_STEP,
  "=": ZOOM_STEP,
  "-": 1 / ZOOM_STEP,
  _: 1 / ZOOM_STEP,
};

function isPictureKey(key: string): boolean {
  return Object.hasOwn(ARROWS, key) || Object.hasOwn(ZOOMS, key) || key === "Home" || key === "Enter";
}

/** An arrow goes an eighth of the viewport, or to the next process where they are large. */
function press(canvasController: CanvasController, key: string): void {
  const arrow = ARROWS[key];
  const zoom = ZOOMS[key];
  if (zoom !== undefined) canvasController.zoom(zoom);
  else if (arrow === undefined) canvasController.fit();
  else {
    const { width, height } = canvasController.viewport;
    const { scale } = canvasController.eye;
    const far = Math.min(width, height) * PAN_SHARE;
    const step = scale >= far / 2 ? scale : far;
    canvasController.pan({ x: arrow.x * step, y: arrow.y * step });
  }
}
