/** Answering a prediction: one option, several, or a number. An answer can be changed until the presenter reveals the result. */

import { NONE_OF_THEM } from "../../../questions/model/question.ts";
import {
  type Asked,
  type Guess,
  guessText,
  type PredictionMessage,
  type PredictionOwn,
  type PredictionShared,
} from "../../model/activities/prediction.ts";
import { definePhoneActivity, type PhoneView } from "../activity.ts";
import { element } from "../element.ts";

type View = PhoneView<PredictionShared, PredictionOwn, PredictionMessage>;
type Answer = (guess: Guess) => void;

export const predictionScreen = definePhoneActivity<PredictionShared, PredictionOwn, PredictionMessage>({
  id: "prediction",
  title: "Predict",
  urgent: ({ round }) => round,
  mount(root, send) {
    const heading = element("h2", { ariaLive: "polite" });
    const status = element("p", { className: "hint", role: "status" });
    let shown = "";
    return (view) => {
      const { round, question, result } = view.shared;
      const pending = view.pending.filter((message) => message.round === round).at(-1)?.guess;
      const guess = pending ?? view.own.guess;
      const stage = `${round} ${result === null}`;
      if (stage !== shown) {
        shown = stage;
        heading.textContent = question.text;
        const answer: Answer = (given) => send({ round, guess: given });
        root.replaceChildren(
          heading,
          result === null ? fieldsOf(question, guess, answer) : verdict(view),
          status,
        );
      }
      if (result !== null)
        status.textContent =
          view.own.guess === null
            ? "No answer of yours arrived before the question closed."
            : `Your answer: ${guessText(question, view.own.guess)}`;
      else if (guess === null) status.textContent = question.kind === "some" ? "Choose all that apply." : "";
      else if (pending !== undefined) status.textContent = "Sending…";
      else status.textContent = `Counted: ${guessText(question, guess)}. You can still change it.`;
    };
  },
});

function fieldsOf(question: Asked, guess: Guess | null, answer: Answer): HTMLElement {
  if (question.kind === "number") return numberField(question, guess, answer);
  let chosen: readonly number[] = [guess ?? []].flat();
  let isNone = guess !== null && chosen.length === 0;
  const submit = element("button", { className: "primary", onclick: () => answer(chosen) }, "Send");
  const mark = (): void => {
    for (const [i, button] of buttons.entries())
      button.setAttribute("aria-pressed", String(chosen.includes(i)));
    none.setAttribute("aria-pressed", String(isNone));
    submit.disabled = chosen.length === 0 && !isNone;
  };
  const press = (i: number): void => {
    isNone = false;
    if (question.kind === "one") chosen = [i];
    else chosen = chosen.includes(i) ? chosen.filter((other) => other !== i) : [...chosen, i];
    mark();
    if (question.kind === "one") answer(i);
  };
  const pressNone = (): void => {
    [chosen, isNone] = [[], !isNone];
    mark();
  };
  const none = element("button", { onclick: pressNone }, NONE_OF_THEM);
  const buttons = question.options.map((option, i) => element("button", { onclick: () => press(i) }, option));
  mark();
  return element(
    "div",
    { className: "choices" },
    ...buttons,
    ...(question.kind === "some" ? [none, submit] : []),
  );
}

function numberField(question: Asked & { kind: "number" }, guess: Guess | null, answer: Answer): HTMLElement {
  const { min, max, step } = question;
  const range = { min: String(min), max: String(max), step: String(step) };
  const field = element("input", { type: "number", ...range, required: true, value: String(guess ?? "") });
  const slider = element("input", {
    type: "range",
    ...range,
    value: String(guess ?? min),
    ariaLabel: "Slider",
  });
  field.oninput = () => {
    slider.value = field.value;
  };
  slider.oninput = () => {
    field.value = slider.value;
  };
  const onsubmit = (event: Event): void => {
    event.preventDefault();
    answer(field.valueAsNumber);
  };
  return element(
    "form",
    { onsubmit },
    element("label", {}, `Your answer, from ${min} to ${guessText(question, max)}`, field),
    slider,
    element("button", { className: "primary" }, "Send"),
  );
}

function verdict({ shared: { result }, own: { isRight } }: View): HTMLElement {
  const title = isRight === null ? "The question is closed" : isRight ? "✓ Correct" : "✗ Not quite";
  return element(
    "div",
    { className: isRight === true ? "verdict right" : "verdict", role: "status" },
    element("strong", {}, title),
    result?.rightAnswer ? element("p", {}, `Correct answer: ${result.rightAnswer}`) : null,
    result?.explanation ? element("p", {}, result.explanation) : null,
  );
}
