/**
 * The replicated state machine of a round protocol. Invariant: each step is committed once, and in order. An advance is a
 * compare-and-set on the step number, so a step counts once even while two coordinators believe that they lead.
 */

import type { Term } from "#beam/kernel/index.ts";
import type { StateMachine } from "#foundation/consensus/index.ts";
import type { Agreed, RoundProtocol, RoundSettings } from "./protocol.ts";

type Protocol = RoundProtocol<Term, Term>;

/** Commands are `[name, "advance", step, value]` and `[name, "configure", settings]`; a change is announced as `[name, state]`. */
export function roundMachine({
  name,
  initial,
  settings,
  configure = (before, change) => ({ ...before, ...change }),
}: Pick<Protocol, "name" | "initial" | "settings" | "configure">): StateMachine<Term> {
  return {
    name,
    initial: { step: 0, value: initial, settings },
    apply(before, { command }) {
      const state = applied(before as Agreed<Term>, command as readonly Term[], configure);
      if (state === before) return { state, answer: "refused", notices: [] };
      return { state, answer: "ok", notices: [[name, state]] };
    },
  };
}

function applied(
  state: Agreed<Term>,
  [, verb, first, value]: readonly Term[],
  configure: NonNullable<Protocol["configure"]>,
): Agreed<Term> {
  if (verb === "advance" && first === state.step) return { ...state, step: state.step + 1, value };
  if (verb !== "configure") return state;
  return { ...state, settings: configure(state.settings, first as RoundSettings) };
}

/** The name and the open step of each round protocol in the platform's replicated state. */
export function openStepsIn(state: object): readonly { readonly name: string; readonly step: number }[] {
  return Object.entries(state).flatMap(([name, field]: [string, Partial<Agreed<Term>> | null]) =>
    typeof field?.step === "number" && field.settings !== undefined ? [{ name, step: field.step }] : [],
  );
}
