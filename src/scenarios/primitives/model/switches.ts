/** The safeguards that a user has switched off, as part of a state machine's state. */

import type { Term } from "#beam/kernel/index.ts";
import type { AppliedEntry, StateMachine } from "#foundation/consensus/index.ts";
import { BUG_OF, type Safeguard } from "./names.ts";

export type Switches = {
  readonly off: readonly Safeguard[];
  /** Also those that are on again: what began without a safeguard may still go wrong. */
  readonly everOff: readonly Safeguard[];
};

export const ALL_ON: Switches = { off: [], everOff: [] };

export function isOff(
  { off }: Switches,
  safeguard: Safeguard,
  run: Pick<AppliedEntry, "hasDefect">,
): boolean {
  return off.includes(safeguard) || run.hasDefect?.(BUG_OF[safeguard]) === true;
}

/** Adds the command `[name, "switch", safeguard, isOn]`, which is announced as `[name, state]`. */
export function withSwitches<S extends Switches>(machine: StateMachine<S>): StateMachine<Term> {
  const switchable: StateMachine<S> = {
    ...machine,
    apply(before, entry) {
      const [, verb, safeguard, isOn] = entry.command as readonly [string, string, Safeguard, boolean];
      if (verb !== "switch") return machine.apply(before, entry);
      const others = before.off.filter((other) => other !== safeguard);
      const off = isOn ? others : [...others, safeguard];
      const state = { ...before, off, everOff: [...new Set([...before.everOff, ...off])] };
      return { state, answer: "ok", notices: [[machine.name, state]] };
    },
  };
  return switchable as unknown as StateMachine<Term>;
}
