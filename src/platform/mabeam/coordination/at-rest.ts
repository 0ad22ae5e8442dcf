/**
 * A fast check for whether a variables server has any work. It runs five times a second and the answer is nearly always no. Its
 * inputs are immutable, so the answer is memoized.
 *
 * Invariant: when it reports no work, `tellAgents` sends nothing and `dutiesOf` is empty.
 */

import { isTerminal, type VariablesState, variablesOf } from "../variables/index.ts";
import { type CoordinatorState, NO_TICKS, SILENCE_TICKS } from "./coordinator-state.ts";
import { dutiesOf } from "./duties.ts";
import type { LocalAgent } from "./local-agent.ts";

type Locals = readonly LocalAgent[];

interface Answer {
  readonly locals: Locals;
  readonly isLeader: boolean;
  readonly isAtRest: boolean;
}

/** The newest answer for each view: a node has one view at a time, and its agents seldom change under it. */
const answers = new WeakMap<VariablesState, Answer>();

export function isAtRest(state: CoordinatorState, node: number): boolean {
  const { view, locals, isLeader, outstanding, tick, silentTicks } = state;
  if (outstanding.length > 0 || tick < SILENCE_TICKS || silentTicks !== NO_TICKS) return false;
  const known = answers.get(view);
  if (known?.locals === locals && known.isLeader === isLeader) return known.isAtRest;
  const isDecided = view.proposals.every((proposal) => isTerminal(proposal.state));
  const isAtRest = isDecided && isUpToDate(view, locals) && dutiesOf(state, node).length === 0;
  answers.set(view, { locals, isLeader, isAtRest });
  return isAtRest;
}

function isUpToDate(view: VariablesState, locals: Locals): boolean {
  const variables = variablesOf(view);
  return locals.every(({ applied }) =>
    variables.every(({ spec, version }) => (applied[spec.name] ?? 0) >= version),
  );
}
