/** Pointer and wheel input for a canvas that pans and zooms. Points are in CSS pixels from the element's corner. */
import { type PointerEvent, type RefObject, useEffect, useRef } from "react";

interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Drag {
  readonly from: Point;
  readonly to: Point;
  /** With a second finger: where that one is, and by what factor the distance between the two has grown. */
  readonly pinch?: { readonly other: Point; readonly scale: number | undefined };
}

interface PointerGestures {
  readonly onHover: (at: Point, event: PointerEvent) => void;
  readonly onDrag: (drag: Drag) => void;
  readonly onClick: (at: Point, event: PointerEvent) => void;
}

interface Touch {
  readonly start: Point;
  at: Point;
}

/** Pixels, lines and pages of a wheel event in pixels. */
const WHEEL_UNIT_PX = [1, 30, 400];
const WHEEL_STEP_MAX = 240;
/** A press that moves less than this is a click, not a drag. */
const SLOP_PX = 5;

const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

function pointOf(element: Element, { clientX, clientY }: Pick<MouseEvent, "clientX" | "clientY">): Point {
  const box = element.getBoundingClientRect();
  return { x: clientX - box.left, y: clientY - box.top };
}

function dragOf(from: Point, to: Point, other: Point | undefined): Drag {
  if (other === undefined) return { from, to };
  const before = distance(from, other);
  return { from, to, pinch: { other, scale: before > 0 ? distance(to, other) / before : undefined } };
}

/** Returns the element's pointer handlers, and whether a pointer is down on it. */
export function usePointers({ onHover, onDrag, onClick }: PointerGestures) {
  const touches = useRef(new Map<number, Touch>()).current;
  const isDragged = useRef(false);
  const onPointerDown = (event: PointerEvent) => {
    if (event.button !== 0) return;
    const at = pointOf(event.currentTarget, event);
    if (touches.size === 0) isDragged.current = false;
    touches.set(event.pointerId, { start: at, at });
    event.currentTarget.setPointerCapture?.(event.pointerId);
  };
  const onPointerMove = (event: PointerEvent) => {
    const at = pointOf(event.currentTarget, event);
    const touch = touches.get(event.pointerId);
    if (touch === undefined) return onHover(at, event);
    if (distance(at, touch.start) > SLOP_PX) isDragged.current = true;
    if (isDragged.current)
      onDrag(dragOf(touch.at, at, [...touches.values()].find((one) => one !== touch)?.at));
    touch.at = at;
  };
  const onPointerUp = (event: PointerEvent) => {
    const touch = touches.get(event.pointerId);
    touches.delete(event.pointerId);
    if (touch !== undefined && !isDragged.current && touches.size === 0) onClick(touch.at, event);
  };
  const onPointerCancel = (event: PointerEvent) => void touches.delete(event.pointerId);
  return {
    handlers: { onPointerDown, onPointerMove, onPointerUp, onPointerCancel },
    isPressed: () => touches.size > 0,
  };
}

/** One of the event's deltas in pixels, bounded so that a fast wheel does not jump. */
export function wheelPx(event: WheelEvent, delta: number): number {
  return Math.max(-WHEEL_STEP_MAX, Math.min(WHEEL_STEP_MAX, delta * (WHEEL_UNIT_PX[event.deltaMode] ?? 1)));
}

/** Uses a native listener, because React's wheel listeners are passive and cannot prevent the page from scrolling. */
export function useWheel<Target>(
  frame: RefObject<HTMLElement | null>,
  target: Target,
  onWheel: (target: Target, event: WheelEvent, at: Point) => void,
): void {
  useEffect(() => {
    const element = frame.current;
    if (element === null) return undefined;
    const listener = (event: WheelEvent) => {
      event.preventDefault();
      onWheel(target, event, pointOf(element, event));
    };
    element.addEventListener("wheel", listener, { passive: false });
    return () => element.removeEventListener("wheel", listener);
  }, [frame, target, onWheel]);
}
