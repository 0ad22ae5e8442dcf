/** A native select with its label, for choices that apply at once. */

import type { ReactNode } from "react";
import "./choice.css";

interface ChoiceProps {
  readonly label: string;
  readonly isLabelHidden?: boolean;
  readonly value: string;
  readonly options: readonly (readonly [value: string, text: string])[];
  readonly onChange: (value: string) => void;
}

export function Choice({ label, isLabelHidden, value, options, onChange }: ChoiceProps): ReactNode {
  return (
    <label className="labelled-choice">
      <span className={isLabelHidden ? "visually-hidden" : undefined}>{label}</span>
      <select aria-label={label} value={value} onChange={(event) => onChange(event.target.value)}>
        {options.map(([option, text]) => (
          <option key={option} value={option}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}
