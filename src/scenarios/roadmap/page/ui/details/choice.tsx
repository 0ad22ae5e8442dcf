/** A labelled drop-down that takes effect at once. */
import { type ReactNode, useId } from "react";

interface ChoiceProps<T> {
  readonly label: string;
  readonly value: T;
  readonly options: readonly T[];
  readonly textOf?: (option: T) => string;
  readonly onChoose: (value: T) => void;
}

export function Choice<T extends string | number>(props: ChoiceProps<T>): ReactNode {
  const { label, value, options, textOf = String, onChoose } = props;
  const id = useId();
  return (
    <span className="control-row">
      <label htmlFor={id}>{label}</label>
      <select
        id={id}
        value={value}
        onChange={({ currentTarget }) => onChoose(options[currentTarget.selectedIndex] ?? value)}
      >
        {options.map((option) => (
          <option key={option} value={option}>
            {textOf(option)}
          </option>
        ))}
      </select>
    </span>
  );
}
