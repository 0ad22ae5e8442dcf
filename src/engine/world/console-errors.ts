/**
 * A console line can put any term into any mailbox or state. From the first one on, a JavaScript exception is therefore no
 * proof of a programming error: it crashes the process that throws it, and an observer skips what it cannot read.
 */

import type { InputRecord } from "./faults/action.ts";

interface Moment {
  readonly nowUs: number;
  readonly inputs: readonly InputRecord[];
}

export function hasConsoleInput({ nowUs, inputs }: Moment): boolean {
  return inputs.some(({ atUs, action }) => atUs <= nowUs && String(action.kind) === "console");
}

/** For observers: the result of `read`, or undefined if it throws after a console line. */
export function tryReading<T>(world: Moment, read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (hasConsoleInput(world)) return undefined;
    throw error;
  }
}
