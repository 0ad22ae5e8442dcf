/** A pad on which to draw with a finger, a mouse or the keyboard. Its keys are those of the dashboard's pad. */

import type { Point, Stroke } from "../../../../platform/drawing.ts";
import { element } from "../element.ts";

const PAD = 100;
const KEY_STEP = 10;
/** Nearer points add nothing to 8 × 8 pixels. */
const POINT_GAP = 1.5;
const ARROWS: Readonly<Record<string, Point>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};
const KEYS = "Arrows move the pen, Space lowers and lifts it, Enter sends, Delete clears.";

interface Pad {
  readonly elements: readonly HTMLElement[];
  strokes(): readonly Stroke[];
  readonly clear: () => void;
}

function shape(tag: string): SVGElement {
  return document.createElementNS("http://www.w3.org/2000/svg", tag);
}

function within(value: number): number {
  return Math.max(0, Math.min(PAD, value));
}

function pointIn(area: HTMLElement, { clientX, clientY }: PointerEvent): Point {
  const { left, top, width, height } = area.getBoundingClientRect();
  return [within((PAD * (clientX - left)) / width), within((PAD * (clientY - top)) / height)];
}

export function createPad(onEnter: () => void, onInk: (hasInk: boolean) => void): Pad {
  let strokes: Point[][] = [];
  let pen: Point = [PAD / 2, 2 * KEY_STEP];
  let isDown = false;
  const [picture, ink, tip] = [shape("svg"), shape("path"), shape("path")];
  picture.setAttribute("viewBox", `0 0 ${PAD} ${PAD}`);
  picture.append(ink, tip);
  const area = element(
    "div",
    { className: "digit-pad", role: "application", ariaLabel: "Drawing pad", tabIndex: 0 },
    picture,
  );
  area.setAttribute("aria-describedby", "digit-keys");
  const move = (to: Point): void => {
    pen = to;
    if (isDown) strokes.at(-1)?.push(to);
    ink.setAttribute("d", strokes.map((stroke) => `M${stroke.join("L")}h0`).join(""));
    tip.setAttribute("d", `M${pen}h0`);
    onInk(strokes.length > 0);
  };
  const lower = (at: Point): void => {
    isDown = true;
    strokes.push([]);
    move(at);
  };
  const lift = (): void => {
    isDown = false;
  };
  const clear = (): void => {
    strokes = [];
    lift();
    move(pen);
  };
  area.onpointerdown = (event) => {
    if (event.button !== 0 || !event.isPrimary) return;
    area.setPointerCapture(event.pointerId);
    lower(pointIn(area, event));
  };
  area.onpointermove = (event) => {
    const to = pointIn(area, event);
    if (area.hasPointerCapture(event.pointerId) && Math.hypot(to[0] - pen[0], to[1] - pen[1]) >= POINT_GAP)
      move(to);
  };
  area.onlostpointercapture = lift;
  area.onblur = lift;
  area.onkeydown = (event) => {
    const [dx, dy] = ARROWS[event.key] ?? [];
    if (dx !== undefined && dy !== undefined)
      move([within(pen[0] + dx * KEY_STEP), within(pen[1] + dy * KEY_STEP)]);
    else if (event.key === " " && isDown) lift();
    else if (event.key === " ") lower(pen);
    else if (event.key === "Enter") onEnter();
    else if (event.key === "Delete" || event.key === "Backspace") clear();
    else return;
    event.preventDefault();
  };
  move(pen);
  return {
    elements: [area, element("p", { id: "digit-keys", className: "hint" }, KEYS)],
    strokes: () => strokes,
    clear,
  };
}
