/** Inputs that one press of a button has made, and that one undo therefore takes back. Links and journals do not record this. */

import type { InputRecord } from "#beam/world/input.ts";

/** The first input of each one's group. */
const firstOfGroup = new WeakMap<InputRecord, InputRecord>();

export function joinInputs(inputs: readonly InputRecord[]): void {
  for (const input of inputs) firstOfGroup.set(input, inputs[0] ?? input);
}

/** Where the last intervention begins among these inputs; -1 if there is none. */
export function startOfLast(applied: readonly InputRecord[]): number {
  const last = applied.at(-1);
  const first = last && firstOfGroup.get(last);
  return first !== undefined && applied.includes(first) ? applied.indexOf(first) : applied.length - 1;
}
