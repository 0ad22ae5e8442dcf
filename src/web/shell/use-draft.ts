/**
 * A field that shows a value of the run until somebody types: then it holds a draft, which Enter takes over and Escape
 * drops. What cannot be read is said below the field and stays there to be mended.
 */
import { type ChangeEvent, type FormEvent, type KeyboardEvent, useId, useState } from "react";

interface DraftOptions<T> {
  /** The value, or what is wrong with the text. */
  readonly parse: (text: string) => T | string;
  readonly take: (value: T) => void;
}

export function useDraft<T extends number | null>({ parse, take }: DraftOptions<T>) {
  const [draft, setDraft] = useState<string | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  const inputId = useId();
  const problemId = useId();
  const reset = () => {
    setDraft(null);
    setProblem(null);
  };
  return {
    draft,
    problem,
    inputId,
    problemId,
    reset,
    submit(event: FormEvent) {
      event.preventDefault();
      if (draft === null) return;
      const value = parse(draft);
      if (typeof value === "string") return setProblem(value);
      reset();
      take(value);
    },
    /** For the input element. */
    field: {
      id: inputId,
      className: "data",
      autoComplete: "off",
      "aria-invalid": problem !== null,
      "aria-describedby": problem === null ? undefined : problemId,
      onChange(event: ChangeEvent<HTMLInputElement>) {
        setDraft(event.currentTarget.value);
        setProblem(null);
      },
      onKeyDown(event: KeyboardEvent<HTMLInputElement>) {
        if (event.key !== "Escape") return;
        reset();
        event.currentTarget.blur();
      },
    },
  };
}
