/** Makes a role of the platform's agents of a feature's `agent` or `agents`. */

import type { Context, Term } from "../../engine/kernel/index.ts";
import { reportRefused } from "../../engine/world/outcomes.ts";
import type { AgentRole, AgentState } from "../../platform/cluster/index.ts";
import { requestIn } from "./actions.ts";
import { BehaviourHooks } from "./agent-hooks.ts";
import type { Behaviour } from "./agent-options.ts";

/** `hooksOf` gives undefined for an agent that does not run the feature's behaviour. */
function roleOf(
  feature: string,
  behaviours: readonly Behaviour[],
  hooksOf: (
    agent: AgentState,
  ) => { readonly hooks: BehaviourHooks; readonly behaviour: Behaviour } | undefined,
): AgentRole {
  const refuseForeign = (ctx: Context, message: Term, agent: AgentState): void => {
    const request = behaviours.map(({ actions }) => requestIn(message, actions)).find(Boolean);
    if (request !== undefined && requestIn(message, hooksOf(agent)?.behaviour.actions) === undefined) {
      const { id, kind } = agent.spec;
      const reason = kind
        ? `is of the kind ${kind}, which has no such action`
        : `does not run the behaviour of ${feature}`;
      reportRefused(ctx, request.inputSeq, `${id} ${reason}`);
    }
  };
  return {
    onStart: (ctx, agent) => hooksOf(agent)?.hooks.start(ctx, agent) ?? agent,
    onMessage: (ctx, message, agent) => hooksOf(agent)?.hooks.onOwnMessage(ctx, message, agent),
    onOtherMessage(ctx, message, agent) {
      refuseForeign(ctx, message, agent);
      return hooksOf(agent)?.hooks.onOtherMessage(ctx, message, agent) ?? agent;
    },
    mayTrain: (ctx, agent) => hooksOf(agent)?.hooks.mayTrain(ctx, agent) ?? true,
    afterTask: (ctx, agent) => hooksOf(agent)?.hooks.afterTask(ctx, agent) ?? agent,
    beforeVote: (ctx, agent, ballot) => hooksOf(agent)?.hooks.beforeVote(ctx, agent, ballot),
  };
}

/** The role for a feature's `agent`, which is added to the learning agents. */
export function addedRole(where: string, feature: string, behaviour: Behaviour): AgentRole {
  const chosen = { behaviour, hooks: new BehaviourHooks(where, feature, behaviour, false) };
  const { only } = behaviour;
  const isChosen = ({ spec: { id: name, index } }: AgentState): boolean =>
    typeof only === "function" ? only({ name, index }) : (only?.includes(name) ?? true);
  return roleOf(feature, [behaviour], (agent) => (isChosen(agent) ? chosen : undefined));
}

/** The role for a feature's `agents`. Each agent runs the behaviour of its kind. */
export function teamRole(
  where: string,
  feature: string,
  kinds: Readonly<Record<string, Behaviour>>,
): AgentRole {
  const byKind = new Map(
    Object.entries(kinds).map(([kind, behaviour]) => [
      kind,
      { behaviour, hooks: new BehaviourHooks(where, feature, behaviour, true) },
    ]),
  );
  return roleOf(feature, Object.values(kinds), ({ spec }) => byKind.get(spec.kind ?? ""));
}
