/** Inline editor for a rule's threshold: Enter or blur submits it, Escape restores the text. */
import { type KeyboardEvent, useState } from "react";
import type { AlertRuleRow } from "../../../host/assigns/alerts.ts";
import type { Action } from "../../../host/protocol.ts";

export interface ThresholdFieldProps {
  readonly rule: AlertRuleRow;
  readonly act: (action: Action) => void;
}

export function ThresholdField({ rule: { rule, target, when, threshold, unit }, act }: ThresholdFieldProps) {
  const [text, setText] = useState(String(threshold));
  /** The last submitted value, so that a blur after Enter does not submit again. */
  const [ordered, setOrdered] = useState(threshold);
  const value = text.trim() === "" ? Number.NaN : Number(text.replace(",", "."));
  const isNumber = Number.isFinite(value);
  const give = () => {
    if (!isNumber) setText(String(threshold));
    if (!isNumber || value === ordered) return;
    setOrdered(value);
    act({ kind: "set_threshold", target, rule, threshold: value });
  };
  const onKeyDown = (event: KeyboardEvent) => {
    event.stopPropagation();
    if (event.key === "Enter") give();
    if (event.key === "Escape") setText(String(threshold));
  };
  return (
    <label className="alert-threshold">
      {when}
      <input
        className="data"
        type="text"
        inputMode="decimal"
        autoComplete="off"
        aria-label={`${rule} fires ${when}, in ${unit}`}
        aria-invalid={!isNumber}
        value={text}
        onChange={(event) => setText(event.currentTarget.value)}
        onKeyDown={onKeyDown}
        onBlur={give}
      />
      {unit}
    </label>
  );
}
