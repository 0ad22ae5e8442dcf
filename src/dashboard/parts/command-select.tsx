/** A select whose choice is a command. A button runs it, because the arrow keys change a closed select at each press. */

import { type ReactNode, useId, useState } from "react";
import { Button } from "./widgets/button.tsx";
import "./command-select.css";

interface CommandSelectProps {
  readonly label: string;
  readonly isLabelHidden?: boolean;
  readonly placeholder?: string;
  readonly options: readonly (readonly [value: string, text: string])[];
  /** The button's text. */
  readonly verb: string;
  readonly onRun: (value: string) => void;
}

export function CommandSelect(props: CommandSelectProps): ReactNode {
  const { label, isLabelHidden, placeholder = "Choose…", options, verb, onRun } = props;
  const id = useId();
  const [chosen, setChosen] = useState("");
  const value = options.some(([option]) => option === chosen) ? chosen : "";
  return (
    <div className="control-row command-select">
      <label htmlFor={id} className={isLabelHidden ? "visually-hidden" : undefined}>
        {label}
      </label>
      <select id={id} value={value} onChange={(event) => setChosen(event.currentTarget.value)}>
        <option value="">{placeholder}</option>
        {options.map(([option, text]) => (
          <option key={option} value={option}>
            {text}
          </option>
        ))}
      </select>
      <Button disabled={value === ""} onPress={() => onRun(value)}>
        {verb}
      </Button>
    </div>
  );
}
