/** Draw a digit, and see what the agents make of it. */

import { pixelsOf } from "../../../../platform/drawing.ts";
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
import { createPad } from "./digit-pad.ts";
import "./digit.css";

const HANDWRITING =
  "The agents know only the handwriting of their training data, where most 7s have a crossbar.";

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
