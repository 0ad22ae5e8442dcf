/** A prediction question before the run: a number, a single choice, multiple choices or a curve. All work by keyboard. */
import { useEffect, useId } from "react";
import { uiStore, useUi } from "../../../web/state/hooks.ts";
import { select } from "../../../web/state/ui-store.ts";
import type { Gate } from "../model/lesson.ts";
import { CurveField } from "./curve-field.tsx";
import { readGuess, writeGuess } from "./guess.ts";
import { useGuess, useLesson, useQuantity, useRenderedText, useText } from "./lesson-context.ts";

type GateOf<K extends Gate["kind"]> = Extract<Gate, { readonly kind: K }>;

export function GateField({ gate }: { readonly gate: Gate }) {
  const text = useRenderedText();
  return (
    <fieldset className="slab lesson-gate">
      <legend>{text(gate.question)}</legend>
      {gate.kind === "number" ? <NumberField gate={gate} /> : null}
      {gate.kind === "choice" ? <ChoiceField gate={gate} /> : null}
      {gate.kind === "pick" ? <PickField gate={gate} /> : null}
      {gate.kind === "curve" ? <CurveField gate={gate} /> : null}
    </fieldset>
  );
}

/** Shows the scale's limits below it. A value out of range is not a prediction, but stays in the field to be corrected. */
function NumberField({ gate }: { readonly gate: GateOf<"number"> }) {
  const { lesson, messages, language } = useLesson();
  const text = useText();
  const [guess, setGuess] = useGuess(gate);
  const scale = useId();
  const { min, max, step, figure } = gate;
  const unit = useQuantity().unitOf(lesson.figures[figure]?.unit ?? "");
  const label = text(gate.question);
  const isOutside = Boolean(guess) && readGuess(gate, guess) === undefined;
  const shared = {
    ...{ min, max, step, "aria-label": unit === "" ? label : `${label} (${unit})` },
    ...{ "aria-describedby": scale, "aria-invalid": isOutside },
  };
  return (
    <div className="lesson-gate-number">
      <input
        type="range"
        {...shared}
        data-empty={guess === undefined}
        value={guess ?? min + (max - min) / 2}
        onChange={(event) => setGuess(event.currentTarget.value)}
      />
      <input
        type="number"
        {...shared}
        value={guess ?? ""}
        placeholder="–"
        onChange={(event) => setGuess(event.currentTarget.value)}
      />
      <span>{unit}</span>
      <p id={scale} className="hint" aria-live="polite" data-outside={isOutside}>
        {(isOutside ? messages.outside : messages.scale)
          .replace("{min}", min.toLocaleString(language))
          .replace("{max}", `${max.toLocaleString(language)}\u00a0${unit}`.trim())}
      </p>
    </div>
  );
}

function ChoiceField({ gate }: { readonly gate: GateOf<"choice"> }) {
  const text = useRenderedText();
  const [guess, setGuess] = useGuess(gate);
  return (
    <div className="lesson-gate-options">
      {gate.options.map((option) => (
        <label key={option.id}>
          <input
            type="radio"
            name={gate.figure}
            checked={guess === option.id}
            onChange={() => setGuess(option.id)}
          />
          {text(option.text)}
        </label>
      ))}
    </div>
  );
}

function PickField({ gate }: { readonly gate: GateOf<"pick"> }) {
  const text = useText();
  const { messages } = useLesson();
  const [guess, setGuess] = useGuess(gate);
  const picked = (readGuess(gate, guess) ?? []) as readonly string[];
  const toggle = (id: string): void => {
    const isIn = (one: string): boolean => (one === id ? !picked.includes(id) : picked.includes(one));
    setGuess(writeGuess(gate.options.map((option) => option.id).filter(isIn)));
  };
  usePicture(gate, toggle);
  return (
    <div className="lesson-gate-options control-row lesson-gate-pick">
      {gate.options.map((option) => (
        <label key={option.id}>
          <input type="checkbox" checked={picked.includes(option.id)} onChange={() => toggle(option.id)} />
          {text(option.text)}
        </label>
      ))}
      <label>
        <input type="checkbox" checked={guess === ""} onChange={() => setGuess("")} />
        {messages.none}
      </label>
      {gate.isInPicture === false ? null : <span className="hint">{messages.inPicture}</span>}
    </div>
  );
}

/** Toggles the option clicked in the picture, then clears the selection so that the next click registers too. */
function usePicture(gate: GateOf<"pick">, toggle: (id: string) => void): void {
  const selection = useUi((state) => state.selection);
  const option = gate.options.find(({ id, target = id }) => target === selection);
  useEffect(() => {
    if (option === undefined) return;
    select(uiStore, null);
    toggle(option.id);
  });
}
