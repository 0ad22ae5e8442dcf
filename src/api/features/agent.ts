/** Makes a role of the platform's agents of a user's behaviour, which sees only its own state and a few facts. */

import type { Context, Term } from "../../engine/kernel/index.ts";
import { reportRefused } from "../../engine/world/outcomes.ts";
import {
  type AgentRole,
  type AgentState,
  changesForPolicy,
  roleState,
} from "../../platform/cluster/index.ts";
import { saveAgent } from "../../platform/mabeam/agents/index.ts";
import { refuseUnknown } from "../arguments.ts";
import type { AgentBehaviour, AgentFacts } from "../feature-options.ts";
import { isActionRequest, requestIn, runAction } from "./actions.ts";
import { behaviourField } from "./agent-states.ts";
import { nextState, requireTypes, withoutWaiting } from "./options.ts";

const HOOKS = ["onStart", "mayTrain", "afterTask", "onMessage", "onVote"];
const DECISIONS: readonly unknown[] = ["accept", "reject", "abstain"];
/** The log refuses a vote with a longer reason. */
const REASON_LENGTH_MAX = 200;

function checkBehaviour(where: string, behaviour: AgentBehaviour<Term>): void {
  refuseUnknown(where, behaviour, ["state", "keep", "only", "actions", ...HOOKS]);
  requireTypes(where, behaviour, "function", HOOKS);
  const { keep = "live", only = [] } = behaviour;
  if (keep !== "live" && keep !== "checkpoint")
    throw new Error(`${where}: keep must be "live" or "checkpoint"`);
  if (
    typeof only !== "function" &&
    !(Array.isArray(only) && only.every((name) => /^agent_\d{2,}$/.test(name)))
  )
    throw new Error(`${where}: only must be a function, or a list of names such as "agent_01"`);
}

function factsOf({ spec, learnt }: AgentState): AgentFacts {
  const { tasks, lastAccuracy: accuracy, validationLoss } = learnt;
  return { name: spec.id, index: spec.index, tasks, accuracy, validationLoss };
}

export function ownRole(where: string, featureId: string, behaviour: AgentBehaviour<Term>): AgentRole {
  checkBehaviour(where, behaviour);
  const { state: first = null, only, actions } = behaviour;
  const slot = roleState<Term, Term>(behaviourField(featureId));
  const isSaved = behaviour.keep === "checkpoint";
  // Undefined in an agent that was not chosen.
  const read = (agent: AgentState): Term => (isSaved ? slot.saved(agent.learnt) : slot.live(agent));
  const write = isSaved ? slot.withSaved : slot.withLive;
  const update = (
    ctx: Context,
    hook: string,
    agent: AgentState,
    step: (state: Term, facts: AgentFacts) => Term,
  ): AgentState => {
    const state = read(agent);
    if (state === undefined) return agent;
    const next = nextState(`${where}: ${hook}`, step(state, factsOf(agent)), state);
    if (next === state) return agent;
    const changed = write(agent, next);
    // The agent itself saves only at the end of a task, before the hooks run.
    if (isSaved) saveAgent(ctx, changed.learnt);
    return changed;
  };
  const isChosen = ({ spec: { id: name, index } }: AgentState): boolean =>
    typeof only === "function" ? only({ name, index }) : (only?.includes(name) ?? true);

  function onRequest(ctx: Context, message: Term, agent: AgentState): AgentState {
    const request = requestIn(message, actions);
    if (request === undefined) return agent;
    if (read(agent) === undefined)
      reportRefused(ctx, request.inputSeq, `${agent.spec.id} does not run the behaviour of ${featureId}`);
    return update(ctx, request.kind, agent, (state) => runAction(ctx, actions, request, state));
  }

  return {
    onStart(ctx, agent) {
      if (!isChosen(agent)) return agent;
      const ready = read(agent) === undefined ? write(agent, first) : agent;
      return update(ctx, "onStart", ready, (state, facts) => behaviour.onStart?.(ctx, state, facts));
    },
    mayTrain: (ctx, agent) =>
      read(agent) === undefined ||
      withoutWaiting(`${where}: mayTrain`, behaviour.mayTrain?.(ctx, read(agent), factsOf(agent))) !== false,
    afterTask: (ctx, agent) =>
      update(ctx, "afterTask", agent, (state, facts) => behaviour.afterTask?.(ctx, state, facts)),
    onOtherMessage: (ctx, message, agent) =>
      isActionRequest(message)
        ? onRequest(ctx, message, agent)
        : update(ctx, "onMessage", agent, (state, facts) =>
            behaviour.onMessage?.(ctx, message, state, facts),
          ),
    beforeVote(ctx, agent, { proposal, decision }) {
      if (read(agent) === undefined || behaviour.onVote === undefined) return undefined;
      const ballot = { proposer: proposal.proposer, changes: changesForPolicy(ctx, proposal), decision };
      const vote = checkedVote(
        `${where}: onVote`,
        behaviour.onVote(ctx, ballot, read(agent), factsOf(agent)),
      );
      const chosen = vote.decision ?? decision;
      const reason = vote.reason || (chosen === decision ? undefined : `decided by ${featureId}`);
      const next = update(ctx, "onVote", agent, () => vote.state);
      return { agent: next, decision: chosen, ...(reason && { reason: reason.slice(0, REASON_LENGTH_MAX) }) };
    },
  };
}

type Vote = NonNullable<ReturnType<NonNullable<AgentBehaviour<Term>["onVote"]>>>;

function checkedVote(where: string, vote: Vote = {}): Vote {
  refuseUnknown(`${where}'s result`, withoutWaiting(where, vote), ["state", "decision", "reason"]);
  requireTypes(where, vote, "string", ["reason"]);
  if (vote.decision === undefined || DECISIONS.includes(vote.decision)) return vote;
  throw new Error(
    `${where}: the decision must be "accept", "reject" or "abstain"; got ${String(vote.decision)}`,
  );
}
