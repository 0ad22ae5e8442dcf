/** Makes one role of the roles of a run's features; `AgentRole` states the rules. */

import type { AgentState, Candidate } from "../model/agent-state.ts";
import type { AgentRole } from "../model/role.ts";

export function chainRoles(given: readonly AgentRole[]): AgentRole | undefined {
  if (given.length <= 1) return given[0];
  const ownsModel = given.some((role) => role.ownsModel);
  const roles = given.map((role) => (ownsModel && !role.ownsModel ? keepingModel(role) : role));
  const fold = (first: AgentState, step: (role: AgentRole, agent: AgentState) => AgentState | undefined) =>
    roles.reduce((agent, role) => step(role, agent) ?? agent, first);
  return {
    ownsModel,
    onStart: (ctx, first) => fold(first, (role, agent) => role.onStart?.(ctx, agent)),
    onOtherMessage: (ctx, message, first) =>
      fold(first, (role, agent) => role.onOtherMessage?.(ctx, message, agent)),
    afterTask: (ctx, first) => fold(first, (role, agent) => role.afterTask?.(ctx, agent)),
    afterValidation: (ctx, first) => fold(first, (role, agent) => role.afterValidation?.(ctx, agent)),
    afterTrial: (ctx, first, result) => fold(first, (role, agent) => role.afterTrial?.(ctx, agent, result)),
    afterRestore: (ctx, first, proposal) =>
      fold(first, (role, agent) => role.afterRestore?.(ctx, agent, proposal)),
    mayTrain: (ctx, agent) => roles.every((role) => role.mayTrain?.(ctx, agent) !== false),
    echoesNext: (ctx, agent) => roles.some((role) => role.echoesNext?.(ctx, agent) === true),
    mayShare: (ctx, agent) => roles.every((role) => role.mayShare?.(ctx, agent) !== false),
    mayGossip: (ctx, agent) => roles.every((role) => role.mayGossip?.(ctx, agent) !== false),
    onMessage(ctx, message, agent) {
      for (const role of roles) {
        const next = role.onMessage?.(ctx, message, agent);
        if (next !== undefined) return next;
      }
      return undefined;
    },
    declineVote: (ctx, agent, proposal) =>
      roles.reduce<ReturnType<NonNullable<AgentRole["declineVote"]>>>(
        (declined, role) => declined ?? role.declineVote?.(ctx, agent, proposal),
        undefined,
      ),
    deferVote: (ctx, agent, ballot) =>
      roles.reduce<AgentState | undefined>(
        (deferred, role) => deferred ?? role.deferVote?.(ctx, agent, ballot),
        undefined,
      ),
    mayCompute: (ctx, agent, work) => roles.every((role) => role.mayCompute?.(ctx, agent, work) !== false),
    admitJob: (ctx, agent, work) =>
      roles.reduce<{ agent: AgentState; isAdmitted: boolean }>(
        (last, role) => (last.isAdmitted ? (role.admitJob?.(ctx, last.agent, work) ?? last) : last),
        { agent, isAdmitted: true },
      ),
    beforeTrial(ctx, agent, candidate) {
      let chosen: { agent: AgentState; candidate: Candidate | undefined } = { agent, candidate };
      for (const role of roles)
        if (chosen.candidate !== undefined)
          chosen = role.beforeTrial?.(ctx, chosen.agent, chosen.candidate) ?? chosen;
      return chosen;
    },
    beforeVote(ctx, agent, ballot) {
      let vote: ReturnType<NonNullable<AgentRole["beforeVote"]>>;
      for (const role of roles) {
        const decision = vote?.decision ?? ballot.decision;
        const next = role.beforeVote?.(ctx, vote?.agent ?? agent, { ...ballot, decision });
        // A reason stays with the decision that it explains.
        if (next !== undefined) vote = next.decision === decision ? { ...vote, ...next } : next;
      }
      return vote;
    },
  };
}

/** The same role, without its changes to the agent's model and control model. */
function keepingModel(role: AgentRole): AgentRole {
  const kept = ({ learnt: { model, control } }: AgentState, next: AgentState): AgentState =>
    next.learnt.model === model && next.learnt.control === control
      ? next
      : { ...next, learnt: { ...next.learnt, model, control } };
  return {
    ...role,
    onOtherMessage: (ctx, message, agent) => kept(agent, role.onOtherMessage?.(ctx, message, agent) ?? agent),
    afterTask: (ctx, agent) => kept(agent, role.afterTask?.(ctx, agent) ?? agent),
    onMessage(ctx, message, agent) {
      const next = role.onMessage?.(ctx, message, agent);
      return next && kept(agent, next);
    },
  };
}
