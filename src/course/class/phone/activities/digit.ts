/** Draw a digit, and see what the agents make of it. */

import { type Point, pixelsOf, type Stroke } from "#ml/drawing.ts";
import {
  answerText,
  type DigitMessage,
  type DigitOwn,
  type DigitShared,
  inksOf,
  packPixels,
} from "../../model/activities/digit.ts";
import { definePhoneActivity } from "../activity.ts";
import { element, setText } from "../element.ts";
import "./digit.css";

const HANDWRITING =
  "The agents know only the handwriting of their training data, where most 7s have a crossbar.";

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

/** A pad on which to draw with a finger, a mouse or the keyboard. Its keys are those of the dashboard's pad. */
function createPad(onEnter: () => void, onInk: (hasInk: boolean) => void): Pad {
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

export const digitScreen = definePhoneActivity<DigitShared, DigitOwn, DigitMessage>({
  id: "digit",
  title: "Draw",
  mount(root, send) {
    const submit = (): void => {
      if (pad.strokes().length > 0) send({ pixels: packPixels(pixelsOf(pad.strokes())) });
      pad.clear();
    };
    const sendButton = element("button", { className: "primary", disabled: true, onclick: submit }, "Send");
    const pad = createPad(submit, (hasInk) => {
      sendButton.disabled = !hasInk;
    });
    const cells = Array.from({ length: 64 }, () => element("i"));
    const [digit, text] = [element("b"), element("p")];
    const sent = element(
      "div",
      { className: "digit-pixels", role: "img", ariaLabel: "Your drawing" },
      ...cells,
    );
    const result = element("div", { className: "digit-answer", role: "status" }, sent, digit, text);
    root.append(
      element("h2", {}, "Draw a digit"),
      ...pad.elements,
      element("div", { className: "row" }, element("button", { onclick: pad.clear }, "Clear"), sendButton),
      result,
      element("p", { className: "hint" }, HANDWRITING),
    );
    return ({ shared, own, pending }) => {
      const pixels = pending.at(-1)?.pixels ?? own?.pixels;
      const answer = pending.length > 0 ? null : (own?.answer ?? null);
      result.hidden = pixels === undefined;
      for (const [at, ink] of inksOf(pixels ?? "").entries())
        cells[at]?.style.setProperty("opacity", String(ink));
      setText(digit, String(answer?.digit ?? "?"));
      const waiting = pending.length > 0 ? "Sending…" : (shared.waitsFor ?? "The agents are being asked…");
      setText(text, answer === null ? waiting : answerText(answer));
    };
  },
});
