/** Where an agent keeps the state of a user's behaviour. Checkers read it without loading the platform. */

import type { Node, Term } from "../../engine/kernel/index.ts";
import { serverStateOf } from "../../engine/otp/index.ts";
import type { AgentState } from "../../platform/cluster/index.ts";

type Holder = { readonly [field: string]: Term };

/** The prefix keeps it apart from the fields of the agent and of built-in roles. */
export function behaviourField(featureId: string): string {
  return `own:${featureId}`;
}

/** Of two copies of an agent in a partition it gives the newer, whose work will be kept. */
export function agentStatesOf<State>(
  nodes: readonly Node[],
  featureId: string,
  kind?: string,
): Readonly<Record<string, State>> {
  const field = behaviourField(featureId);
  const newest = new Map<string, { readonly incarnation: number; readonly state: Term }>();
  for (const node of nodes)
    for (const [name, pid] of node.up ? node.names : []) {
      const process = name.startsWith("agent_") ? node.find(pid) : undefined;
      const agent = (process && serverStateOf(process)?.state) as (AgentState & Holder) | null | undefined;
      const state =
        agent?.[field] === undefined ? (agent?.learnt as Holder | undefined)?.[field] : agent[field];
      if (!agent || state === undefined || (kind !== undefined && agent.spec.kind !== kind)) continue;
      const { incarnation } = agent;
      if (incarnation >= (newest.get(name)?.incarnation ?? 0)) newest.set(name, { incarnation, state });
    }
  const byName = [...newest].sort(([a], [b]) => a.length - b.length || (a < b ? -1 : 1));
  return Object.fromEntries(byName.map(([name, { state }]) => [name, state as State]));
}
