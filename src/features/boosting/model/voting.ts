/** Puts a trial to the platform's vote, and reads the outcome from the variables. */

import type { Context } from "../../../engine/kernel/index.ts";
import {
  type AgentRecord,
  changeOf,
  isUndecidedOrPending,
  type VariablesState,
} from "../../../platform/mabeam/variables/index.ts";
import { BOOSTING } from "./names.ts";
import type { Move, Trial } from "./search.ts";
import { VARIABLE_NAMES } from "./variables.ts";

/** The log refuses a proposal on a frozen variable without a trace, so attempts need an end. */
export const PROPOSING = { everyUs: 1_000_000, attempts: 4 } as const;

function wantedBy({ values, move }: Trial): { readonly variable: string; readonly value: number } {
  const { field } = move as Move;
  return { variable: VARIABLE_NAMES[field], value: values[field] };
}

/** Undefined until its proposal has been opened. */
export function voteOn(view: VariablesState, trial: Trial): "open" | "accepted" | "rejected" | undefined {
  const { variable, value } = wantedBy(trial);
  for (const proposal of view.proposals) {
    const change = proposal.number > trial.opened ? changeOf(proposal, variable) : undefined;
    if (change === undefined || (change.proposedValue ?? change.value) !== value) continue;
    if (isUndecidedOrPending(proposal.state)) return "open";
    return change.version > 0 ? "accepted" : "rejected";
  }
  return undefined;
}

/** The agent that ran the trial proposes it; at later attempts the others take turns. */
export function askToPropose(
  ctx: Context,
  trial: Trial,
  running: readonly AgentRecord[],
  attempt: number,
): void {
  const own = running.findIndex(({ agent }) => agent === trial.agent);
  const proposer = running[(Math.max(0, own) + attempt) % running.length];
  if (proposer !== undefined)
    ctx.send({ name: proposer.agent, node: proposer.node }, [BOOSTING, "propose", [wantedBy(trial)]]);
}
