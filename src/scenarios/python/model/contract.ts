/** A user's function in Python or Elixir as simulated code sees it: pure, `(input, state) → (result, state)`. */

import type { Code, Module, Term } from "#beam/kernel/index.ts";

/** The names of a run's processes, events and invariants begin with `id`. */
export interface Language {
  readonly id: "python" | "elixir";
  readonly name: string;
  /** The state of a process's first call. */
  readonly noState: string;
}

export const PYTHON: Language = { id: "python", name: "Python", noState: "None" };
export const ELIXIR: Language = { id: "elixir", name: "Elixir", noState: "nil" };

/** A literal, which only the language reads, or a term together with the text that shows it. */
export type State = string | { readonly term: Term; readonly text: string };

export function stateText(state: State): string {
  return typeof state === "string" ? state : state.text;
}

export type Call = {
  readonly input: Term;
  readonly state: State;
  readonly seed: number;
  readonly timeUs: number;
};

export type Failure = {
  /** Such as "ZeroDivisionError: division by zero". */
  readonly error: string;
  /** The innermost line of the user's file. */
  readonly line: number | null;
  readonly traceback: string;
};

/** `steps` is the number of lines that Python executed. `inputText` shows the input where JSON would not. */
export type Outcome = { readonly steps: number; readonly inputText?: string } & (
  | { readonly ok: true; readonly result: Term; readonly state: State }
  | ({ readonly ok: false } & Failure)
);

export interface UserFunction {
  readonly name: "vote" | "objective";
  readonly language: Language;
  /** Null where steps are not counted: in Elixir, and for the stand-in that a scenario has until a file is loaded. */
  readonly stepBudget: number | null;
  readonly call: (call: Call) => Outcome;
}

/** A function cannot be process state, so it is part of the nodes' code. */
const FUNCTION = "python_function";

export function functionModule(callbacks: UserFunction): Module {
  return { name: FUNCTION, callbacks };
}

export function functionIn(code: Code): UserFunction | undefined {
  return code.get(FUNCTION)?.callbacks as UserFunction | undefined;
}

/** Lets a scenario run without an interpreter. Its state counts its calls; any other state fails, as it would in Python. */
export function standIn<Input>(name: UserFunction["name"], rule: (input: Input) => Term): UserFunction {
  return {
    name,
    language: PYTHON,
    stepBudget: null,
    call({ input, state }) {
      const calls = state === PYTHON.noState ? 0 : Number(state);
      if (!Number.isNaN(calls))
        return { ok: true, result: rule(input as Input), state: String(calls + 1), steps: 0 };
      const error = `NameError: name '${stateText(state)}' is not defined`;
      return { ok: false, error, line: null, traceback: error, steps: 0 };
    },
  };
}

/** Tracebacks are hashed, so they name the file by a placeholder until they are shown. */
export function withFileName(traceback: string, fileName: string): string {
  return traceback.replaceAll('File "<user code>"', () => `File "${fileName}"`);
}
