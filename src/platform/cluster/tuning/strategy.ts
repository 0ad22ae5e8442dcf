/** Where an agent's tuning depends on the edition: alone in `edition-1/`, or as a member of the loop in `agent/`. */

import type { Context, Term } from "../../../engine/kernel/index.ts";
import { defineHook } from "../../foundation/hooks/index.ts";
import type { Proposal } from "../../mabeam/variables/index.ts";
import { TUNING_BUGS } from "../../tuning/model/index.ts";
import type { AgentState, Candidate, Checkpoint } from "../model/agent-state.ts";

/** Every callback runs in the agent's process and never waits. */
export interface Strategy {
  /** At each task interval. */
  onTick(ctx: Context, agent: AgentState): AgentState;
  /** Undefined for a message that is not the strategy's. */
  onMessage(ctx: Context, message: Term, agent: AgentState): AgentState | undefined;
  /** Leads to one `finishVote` on the proposal's values, now or later. */
  evaluate(ctx: Context, agent: AgentState, proposal: Proposal): AgentState;
  afterApply?(ctx: Context, before: AgentState, agent: AgentState): AgentState;
  /** Whether the search on training may try this candidate. */
  mayTry?(ctx: Context, candidate: Candidate): "now" | "later" | "never";
  /** Agents average their models only while it is the same for both. */
  sharingToken?(agent: AgentState): number;
  /** For a new agent that has copied this teammate's model. */
  inherit?(first: Checkpoint, teammate: Checkpoint): Checkpoint;
}

export const STRATEGY = defineHook<Strategy>("tuning_strategy");

/** Has a value with `tuning=off`. */
export const SEARCH_OFF = defineHook<true>("search_off");

export function strategyOf(where: Pick<Context, "code">): Strategy {
  return STRATEGY.valuesIn(where)[0] as Strategy;
}

/** Whether agents run trials and make proposals of their own. */
export function isSearchOn(ctx: Context): boolean {
  return SEARCH_OFF.valuesIn(ctx).length === 0 || ctx.hasDefect(TUNING_BUGS.ignoresOff);
}
