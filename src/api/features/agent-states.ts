/** Where an agent keeps the state of a user's behaviour. Checkers read it without loading the platform. */

import type { Node, Term } from "../../engine/kernel/index.ts";
import { serverStateOf } from "../../engine/otp/index.ts";

type Holder = { readonly [field: string]: Term };

/** The prefix keeps it apart from the fields of the agent and of built-in roles. */
export function behaviourField(featureId: string): string {
  return `own:${featureId}`;
}

export function agentStatesOf<State>(
  nodes: readonly Node[],
  featureId: string,
): Readonly<Record<string, State>> {
  const field = behaviourField(featureId);
  const states: Record<string, State> = {};
  for (const node of nodes)
    for (const [name, pid] of node.up ? node.names : []) {
      const process = name.startsWith("agent_") ? node.find(pid) : undefined;
      const agent = (process && serverStateOf(process)?.state) as Holder | null | undefined;
      const state =
        agent?.[field] === undefined ? (agent?.["learnt"] as Holder | undefined)?.[field] : agent[field];
      if (state !== undefined) states[name] = state as State;
    }
  return states;
}
