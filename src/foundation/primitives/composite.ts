/**
 * Several state machines on one log, side by side: a command goes to the machine whose name is its tag, and each machine sees
 * its own part of the state only. Answers and notices pass as they are; machines tag their notices themselves.
 */

import type { Term } from "#beam/kernel/index.ts";
import type { AppliedEntry, StateMachine } from "../consensus/index.ts";

/** The parts by the name of their machine. */
export type CompositeState = { readonly [machine: string]: Term };

/** One machine made of these; commands are `[name of the machine, …]`. */
export function composeMachines(
  name: string,
  machines: readonly StateMachine<never>[],
): StateMachine<CompositeState> {
  const parts = machines as unknown as readonly StateMachine<Term>[];
  return {
    name,
    initial: Object.fromEntries(parts.map((part) => [part.name, part.initial])),
    apply(state: CompositeState, entry: AppliedEntry) {
      const { command } = entry;
      const part = Array.isArray(command) ? parts.find((one) => one.name === command[0]) : undefined;
      if (part === undefined) return { state, answer: ["error", "bad_command"], notices: [] };
      const applied = part.apply(state[part.name] as Term, entry);
      return { ...applied, state: { ...state, [part.name]: applied.state } };
    },
  };
}
