/**
 * The last good model. A harmful value can ruin the weights for good, so an agent keeps its model from before each change that
 * is on probation, and takes it back when the log has rolled that change back. Liars can carry a change through its probation, so an
 * agent whose model is ruined keeps the earlier one beyond that, and complains.
 */

import type { Context } from "#beam/kernel/index.ts";
import type { AgentState } from "../../../agents/agent-state.ts";
import { saveAgent } from "../../../agents/core/index.ts";
import { roleOf } from "../../../agents/role.ts";
import { localView } from "../../../coordination/index.ts";
import { publishAsAgent } from "../../../platform/model/publish.ts";
import { behaviourOf } from "../../../protocols/index.ts";
import { findProposal, variableOf } from "../../../variables/index.ts";
import { ACCURACY } from "../../judge/index.ts";
import { loopOf, sourceOf, TRAINING_VARIABLES, TUNING_BUGS } from "../../model/index.ts";
import { loopView, tellCoordinator } from "../node/view.ts";
import { gainOverLastGood } from "./contribute.ts";
import { type LastGood, lastGoodOf, withLastGood } from "./state.ts";

/** After the agent has switched to new versions. */
export function keepLastGood(ctx: Context, before: AgentState, agent: AgentState): AgentState {
  const view = localView(ctx);
  const known = lastGoodOf(agent.learnt);
  const tasks = before.learnt.tasks + (before.training === null ? 0 : 1);
  const { model, control } = before.learnt;
  const added = view.proposals
    .filter(({ id, state, probation, changes }) => {
      const isNew = ({ variable, version }: (typeof changes)[number]): boolean =>
        sourceOf(loopOf(ctx), variable) === "training" &&
        agent.learnt.applied[variable]?.version === version &&
        (before.learnt.applied[variable]?.version ?? 0) < version;
      return (
        state === "active" &&
        probation !== undefined &&
        changes.some(isNew) &&
        known.every((one) => one.proposal !== id)
      );
    })
    .map(({ id }): LastGood => ({ proposal: id, model, control: control.model, tasks }));
  if (added.length === 0) return agent;
  const next = withLastGood(agent, [...known, ...added]);
  saveAgent(ctx, next.learnt, true);
  return next;
}

/** Restores the model from before a change that was rolled back, and forgets those from before changes that have passed. */
export function settleLastGood(ctx: Context, agent: AgentState): AgentState {
  const known = lastGoodOf(agent.learnt);
  if (known.length === 0) return agent;
  const view = localView(ctx);
  const proposalOf = ({ proposal }: LastGood) => findProposal(view, proposal);
  const isUndone = (one: LastGood): boolean =>
    proposalOf(one)?.changes.every(({ variable, version, baseVersion }) => {
      const undoing = variableOf(view, variable)?.history.find(
        (later) => later.version > version && later.rollback !== null && later.rollback.to <= baseVersion,
      );
      const isDue = proposalOf(one)?.state === "rolled_back" || undoing?.rollback?.reason === "warning";
      return isDue && (agent.learnt.applied[variable]?.version ?? 0) >= (undoing?.version ?? version + 1);
    }) === true;
  // A node that is replaying its log does not know the proposal yet.
  const isAhead = TRAINING_VARIABLES.some(
    (name) => (agent.learnt.applied[name]?.version ?? 0) > (variableOf(view, name)?.version ?? 0),
  );
  const isOver = (one: LastGood): boolean =>
    isUndone(one) ||
    (proposalOf(one) === undefined
      ? !isAhead
      : proposalOf(one)?.state === "settled" && !isRuined(ctx, agent, one));
  const undone = known.find(isUndone);
  // The models from after it have been trained with the harmful values.
  const left = known
    .map((one, at) =>
      undone !== undefined && at > known.indexOf(undone) ? { ...one, model: undone.model } : one,
    )
    .filter((one) => !isOver(one));
  if (left.length === known.length) return agent;
  const next = withLastGood(agent, left);
  return undone === undefined || ctx.hasDefect(TUNING_BUGS.keepsRuinedModel)
    ? next
    : restored(ctx, next, undone);
}

function isRuined(ctx: Context, agent: AgentState, lastGood: LastGood): boolean {
  return gainOverLastGood(ctx, agent, lastGood) < ACCURACY.collapse;
}

/** Call it after `settleLastGood`, which keeps a model from before a settled change only while the agent's own is ruined. */
export function complainOfRuin(ctx: Context, { learnt, spec: { id } }: AgentState): void {
  const kept = lastGoodOf(learnt).find(
    ({ proposal }) => findProposal(localView(ctx), proposal)?.state === "settled",
  );
  if (kept !== undefined && behaviourOf(ctx, id) === "correct")
    tellCoordinator(ctx, loopView(ctx), ["complaint", { agent: id, proposal: kept.proposal }]);
}

function restored(ctx: Context, agent: AgentState, { model, proposal }: LastGood): AgentState {
  const { training, learnt } = agent;
  const own: AgentState = {
    ...agent,
    learnt: { ...learnt, model },
    // The running task and the awaited exchange began with the harmed model.
    training: training && { ...training, model },
    gossip: null,
  };
  const next = roleOf(ctx).afterRestore?.(ctx, own, proposal) ?? own;
  saveAgent(ctx, next.learnt, true);
  ctx.send(ctx.self, "validate");
  return publishAsAgent(ctx, next, "agent.model_restored", { proposal });
}

/** Agents average their models only while this is the same for both, so that a harmed model spreads to no restored one. */
export function trainingToken({ learnt: { applied } }: AgentState): number {
  return Math.max(
    0,
    ...TRAINING_VARIABLES.map((name) =>
      (applied[name]?.version ?? 1) > 1 ? (applied[name]?.token ?? 0) : 0,
    ),
  );
}
