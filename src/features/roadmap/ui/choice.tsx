/** A labelled drop-down that takes effect at once. */
import { type ReactNode, useId } from "react";

interface ChoiceProps<T> {
  readonly label: string;
  readonly value: T;
  readonly options: readonly T[];
  readonly disabled?: boolean;
  readonly onChoose: (value: T) => void;
}

export function Choice<T extends string | number>(props: ChoiceProps<T>): ReactNode {
  const { label, value, options, disabled, onChoose } = props;
  const id = useId();
  return (
    <span className="roadmap-choice">
      <label htmlFor={id}>{label}</label>
      <select
        id={id}
        value={value}
        disabled={disabled}
        onChange={({ currentTarget }) => onChoose(options[currentTarget.selectedIndex] ?? value)}
      >
        {options.map((option) => (
          <option key={option}>{option}</option>
        ))}
      </select>
    </span>
  );
}
