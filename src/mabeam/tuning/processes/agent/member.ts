/** How an agent tunes as a member of the loop: it explores, measures for the team's trials, votes on their results, and takes turns to plan. */

import { type Context, isTagged, type Term } from "#beam/kernel/index.ts";
import type { AgentState } from "../../../agents/agent-state.ts";
import { canComputeNow } from "../../../agents/role.ts";
import { localView, type ProposeRequest, proposeAsync } from "../../../coordination/index.ts";
import { behaviourOf } from "../../../protocols/index.ts";
import { agentsUp, isUndecidedOrPending } from "../../../variables/index.ts";
import { planWithoutTrial } from "../../control/index.ts";
import { orderStudies, planLive } from "../../live/index.ts";
import { blocksSearch } from "../../log/index.ts";
import {
  changesTo,
  isSearchOn,
  type LoopView,
  loopOf,
  sourceOf,
  TUNING,
  winnersOf,
} from "../../model/index.ts";
import { loopView, NUDGE, tellCoordinator } from "../node/view.ts";
import { voteOnResults } from "./ballot.ts";
import { contribute, MEASURED, onMeasured, samplingOf } from "./contribute.ts";
import { EXPLORED, explore, onExplored } from "./explore.ts";
import { complainOfRuin, settleLastGood } from "./last-good.ts";
import { memberOf, withMember } from "./state.ts";
import { plannerOf } from "./turns.ts";

/** How long an agent waits for its request or proposal to come back from the log, before it plans again. */
const PLAN_AGAIN_US = 450_000;
/** By then the whole team has joined, and can vote on a declared range. */
const START_US = 1_500_000;

function onNudge(ctx: Context, before: AgentState): AgentState {
  const view = loopView(ctx);
  const agent = settleLastGood(ctx, before);
  if (agent.isSuspended) return agent;
  return plan(ctx, contribute(ctx, voteOnResults(ctx, agent, view), view), view);
}

function plan(ctx: Context, agent: AgentState, view: LoopView): AgentState {
  const { id } = agent.spec;
  const { plannedUs } = memberOf(agent);
  if (!isSearchOn(ctx) || plannerOf(ctx, view) !== id || behaviourOf(ctx, id) === "silent") return agent;
  if (plannedUs !== null && ctx.now() - plannedUs < PLAN_AGAIN_US) return agent;
  const planned = withMember(agent, { plannedUs: ctx.now() });
  const propose = ({ changes }: Pick<ProposeRequest, "changes">): AgentState => {
    proposeAsync(ctx, { changes, proposer: id });
    return planned;
  };
  const undecided = localView(ctx)
    .proposals.filter(({ state }) => isUndecidedOrPending(state))
    .flatMap(({ changes }) => changes);
  const winners = winnersOf(view, ctx.systemTimeUs());
  const measured = winners.find(
    ({ source, basis }) => source !== "live" && undecided.every(({ variable }) => !(variable in basis)),
  );
  if (measured !== undefined) return propose(measured);
  const loop = loopOf(ctx);
  const studies = orderStudies(loop, view, winners).filter(
    ({ variables }) =>
      agent.settings.trialEveryTasks !== 0 || variables.some(({ definition }) => definition.trialEveryTasks),
  );
  for (const study of ctx.now() < START_US ? [] : studies) {
    const wish = planWithoutTrial(loop, { ...localView(ctx), ...view }, study, {
      agent: id,
      nowUs: ctx.systemTimeUs(),
    });
    if (wish && undecided.every(({ variable }) => variable !== wish.variable))
      return propose({ changes: [wish] });
  }
  const isBusy =
    view[TUNING].trials.some((one) => blocksSearch(one, [])) ||
    undecided.some(({ variable }) => sourceOf(loop, variable) === "live");
  // One node has no other to compare a candidate with.
  if (isBusy || loop.nodes === 1) return agent;
  for (const study of studies) {
    const names = study.variables.map(({ spec }) => spec.name);
    if (view[TUNING].trials.some((one) => blocksSearch(one, names))) continue;
    const sampler = {
      loop,
      view,
      sampling: samplingOf(ctx, agent),
      hasDefect: (bug: string) => ctx.hasDefect(bug),
      team: agentsUp(localView(ctx)).map((one) => one.agent),
    };
    const next = planLive(
      sampler,
      study,
      winners.filter((one) => one.study === study.id),
    );
    if (next === undefined) continue;
    if ("propose" in next) return propose(next.propose);
    const { tryValues, further, epoch, interest } = next;
    const request = { by: id, changes: changesTo(view, tryValues), proposal: null };
    const more = {
      ...(further && { further: further.map((one) => changesTo(view, one)) }),
      ...(epoch !== undefined && { epoch }),
      ...(interest !== undefined && { interest }),
    };
    tellCoordinator(ctx, view, ["request", { ...request, ...more }]);
    return planned;
  }
  return agent;
}

/** Undefined for a message that is not the loop's. */
export function handleTuningMessage(ctx: Context, message: Term, agent: AgentState): AgentState | undefined {
  if (message === NUDGE) return onNudge(ctx, agent);
  if (isTagged(message, MEASURED)) return onMeasured(ctx, agent, message);
  return isTagged(message, EXPLORED) ? onExplored(ctx, agent, message[1]) : undefined;
}

/** Called at each task interval. */
export function tickTuning(ctx: Context, before: AgentState): AgentState {
  const agent = settleLastGood(ctx, before);
  complainOfRuin(ctx, agent);
  return agent.isSuspended || !isSearchOn(ctx) || !canComputeNow(ctx, agent, 0) ? agent : explore(ctx, agent);
}
