/** A Python function as simulated code sees it: pure, `(input, state) → (result, state)`. */

import type { Term } from "../../../engine/kernel/index.ts";

/** States are Python literals, which only Python reads. */
export const NO_STATE = "None";

export type Call = {
  readonly input: Term;
  readonly state: string;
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

/** `steps` is the number of lines that Python executed. */
export type Outcome = { readonly steps: number } & (
  | { readonly ok: true; readonly result: Term; readonly state: string }
  | ({ readonly ok: false } & Failure)
);

export interface PythonFunction {
  readonly name: "vote" | "objective";
  /** Null for the stand-in that a scenario has until a file is loaded. */
  readonly stepBudget: number | null;
  readonly call: (call: Call) => Outcome;
}

/** Lets a scenario run without an interpreter. Its state counts its calls; any other state fails, as it would in Python. */
export function standIn<Input>(name: PythonFunction["name"], rule: (input: Input) => Term): PythonFunction {
  return {
    name,
    stepBudget: null,
    call({ input, state }) {
      const calls = state === NO_STATE ? 0 : Number(state);
      if (!Number.isNaN(calls))
        return { ok: true, result: rule(input as Input), state: String(calls + 1), steps: 0 };
      const error = `NameError: name '${state}' is not defined`;
      return { ok: false, error, line: null, traceback: error, steps: 0 };
    },
  };
}

/** Tracebacks are hashed, so they name the file by a placeholder until they are shown. */
export function withFileName(traceback: string, fileName: string): string {
  return traceback.replaceAll('File "<user code>"', () => `File "${fileName}"`);
}
