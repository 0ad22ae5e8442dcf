/** A field that shows a value of the run until the user types. Enter submits the draft, or shows what is wrong with it. */
import { type ChangeEvent, type FormEvent, useId, useState } from "react";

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
    },
  };
}
