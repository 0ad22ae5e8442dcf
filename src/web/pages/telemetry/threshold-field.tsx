/** The threshold of a rule, to be changed in place: Enter or leaving the field gives the order, Escape takes the text back. */
import { type KeyboardEvent, useState } from "react";
import type { AlertRuleRow } from "../../../host/assigns/alerts.ts";
import type { Action } from "../../../host/protocol.ts";

export interface ThresholdFieldProps {
  readonly rule: AlertRuleRow;
  readonly act: (action: Action) => void;
}

export function ThresholdField({ rule: { rule, target, when, threshold, unit }, act }: ThresholdFieldProps) {
  const [text, setText] = useState(String(threshold));
  /** What was ordered last: leaving the field after Enter is no second order. */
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
