/**
 * An agent's vote. It waits for the trial of the values in question, and follows the pooled verdict, unless its own
 * measurements show that the change harms it. Protocols that weigh objections, such as negotiation, then hear it. In a run with
 * interests, it votes on a live change for its own interest instead.
 */

import type { Context } from "#beam/kernel/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { SCORE_MAX } from "#ml/learning/index.ts";
import type { AgentState, Evaluation, MeasuredComparison } from "../../../agents/agent-state.ts";
import { queueJob } from "../../../agents/jobs.ts";
import { finishVote } from "../../../agents/votes.ts";
import { localView } from "../../../coordination/index.ts";
import { behaviourOf, keyOfValues, opposesMeasurement, stateOf, valuesOf } from "../../../protocols/index.ts";
import { findProposal, type Proposal, stanceOf } from "../../../variables/index.ts";
import { stakesWithoutTrial } from "../../control/index.ts";
import { findInterest, REASONS_WITHOUT_TRIAL, stanceText } from "../../interests/index.ts";
import { ownEstimate } from "../../judge/index.ts";
import { changesOf, isVoid } from "../../log/index.ts";
import { isSignificant, reversed, Z_95 } from "../../measure/index.ts";
import {
  definitionOf,
  isProbation,
  isSameChange,
  type Loop,
  type LoopView,
  loopOf,
  parseBoundName,
  sourceOfAll,
  type Trial,
  TUNING,
  type Verdict,
} from "../../model/index.ts";
import { measureChanges } from "../compare.ts";
import { loopView, tellCoordinator } from "../node/view.ts";
import { memberOf, withMember } from "./state.ts";

const MILLIONTHS = 1_000_000;

const REASONS: Partial<Record<Verdict, string>> = {
  harmful: "did harm in its trial",
  harmless: "did no harm in its trial",
  not_sure: "no clear gain in the time that the vote allows",
};

export function awaitEvidence(ctx: Context, agent: AgentState, proposal: Proposal): AgentState {
  const loop = loopOf(ctx);
  const source = sourceOfAll(loop, proposal.changes);
  const now = (comparison: MeasuredComparison | string): AgentState =>
    queueJob(ctx, agent, 0, { kind: "vote", proposal, comparison });
  // A protocol can amend a value to one that the variable's validator refuses.
  const isInvalid = proposal.changes.some(
    ({ variable, value }) => definitionOf(loop, variable)?.validate?.(value) !== undefined,
  );
  const isRange = proposal.changes.some(({ variable }) => parseBoundName(loop, variable));
  if ((source === undefined && !isRange) || isInvalid) return now(measureChanges(ctx, agent, proposal));
  const key = keyOfValues(valuesOf(proposal));
  const opened = findProposal(localView(ctx), proposal.id) ?? proposal;
  if ((source === "live" || isRange) && key !== keyOfValues(valuesOf(opened)))
    return now({ kind: "scored", score: -MILLIONTHS, margin: 0, flops: 0, reason: "not tried on any node" });
  if (isRange || opened.isInForce) {
    const reason = REASONS_WITHOUT_TRIAL[isRange ? "range" : "in_force"];
    // The proposal can reach an agent before its stakes do.
    const stakes = opened.stakes ?? stakesWithoutTrial(loop, loopView(ctx), opened);
    return now(
      ballotByInterest(loop, { ...(stakes && { stakes }) }, agent.spec.id) ?? {
        kind: "scored",
        score: 1,
        margin: 0,
        flops: 0,
        reason,
      },
    );
  }
  const { awaited } = memberOf(agent);
  if (awaited.some((one) => one.id === proposal.id && keyOfValues(valuesOf(one)) === key)) return agent;
  return voteOnResults(ctx, withMember(agent, { awaited: [...awaited, proposal] }), loopView(ctx));
}

/** Votes where the trial is over, and asks for one where there is none. */
export function voteOnResults(ctx: Context, before: AgentState, view: LoopView): AgentState {
  const { awaited } = memberOf(before);
  if (awaited.length === 0) return before;
  let agent = before;
  const left = awaited.filter((proposal) => {
    const trial = view[TUNING].trials.findLast(
      (one) =>
        one.proposal === proposal.id &&
        !isProbation(one) &&
        !isVoid(one) &&
        isSameChange(one.changes, proposal.changes),
    );
    const isOpen = stateOf(ctx, proposal) === "open";
    if (trial === undefined && isOpen)
      tellCoordinator(ctx, view, [
        "request",
        { by: agent.spec.id, changes: changesOf(proposal), proposal: proposal.id },
      ]);
    if (trial?.verdict == null || trial.verdict === "stale") return isOpen;
    const { id } = agent.spec;
    const known = opposesMeasurement(behaviourOf(ctx, id)) ? asMeasuredBy(trial, id) : trial;
    agent = finishVote(ctx, agent, {
      kind: "vote",
      proposal,
      comparison: ballotByInterest(loopOf(ctx), trial, id) ?? comparisonOf(known, id),
    });
    return false;
  });
  return left.length === awaited.length ? agent : withMember(agent, { awaited: left });
}

/**
 * The trial with the verdict of a forger's own honest measurement, whose sign its reports reverse. Enough forgers reverse the
 * pooled verdict, so opposing that would cancel the lie. A forger that has not reported goes by what the others measured.
 */
function asMeasuredBy(trial: Trial, agent: string): Trial {
  if (trial.agents.length === 0 || trial.verdict === "no_data") return trial;
  const own = trial.agents.filter((one) => one.agent === agent);
  const honest = trial.agents.filter(({ isForged }) => isForged === undefined);
  const evidence = [own, honest].find(({ length }) => length > 0) ?? trial.agents;
  const gain = sumBy(evidence, ({ gains, isForged }) => (isForged ? -gains.mean : gains.mean));
  return { ...trial, verdict: gain > 0 ? "better" : "worse" };
}

function comparisonOf(trial: Trial, agent: string): MeasuredComparison | string {
  const { verdict, pooled, metric, source } = trial;
  if (verdict === "no_data" || verdict === null) return "its trial got no measurements";
  const own = trial.agents.find((one) => one.agent === agent && one.isForged === undefined);
  const estimate = own && ownEstimate(own);
  const isHarmed = own !== undefined && estimate !== undefined && isSignificant(reversed(estimate));
  const sign = metric.isMaximized ? -1 : 1;
  const size = Math.abs(pooled?.current ?? 0) || Math.abs(pooled?.candidate ?? 0) || 1;
  const gain = isHarmed ? estimate.gain / (Math.abs(own.baseLoss) || size) : (pooled?.gain ?? 0);
  // A vote on training scores in nats, and any other in shares of the current value.
  const isInNats = source === "training" && metric.name === "validation loss";
  const unit = MILLIONTHS * (isInNats ? size : 1);
  const amount = Math.max(1, Math.min(SCORE_MAX - 1, Math.round(Math.abs(gain) * unit)));
  const margin = Math.round((pooled?.margin ?? 0) * unit);
  const direction =
    isHarmed || verdict === "worse" || verdict === "harmful"
      ? -1
      : verdict === "better" || verdict === "harmless"
        ? 1
        : 0;
  const shown: Omit<Evaluation, "proposal" | "values"> | undefined =
    own !== undefined && estimate !== undefined
      ? {
          currentLoss: own.baseLoss,
          proposedLoss: own.baseLoss - estimate.gain,
          margin: Z_95 * (estimate.error ?? 0),
        }
      : pooled === null
        ? undefined
        : {
            currentLoss: sign * pooled.current,
            proposedLoss: sign * pooled.candidate,
            margin: (pooled.margin ?? 0) * size,
          };
  const reason = isHarmed && verdict === "better" ? "measured worse for this agent" : REASONS[verdict];
  return {
    kind: "scored",
    // The score and its margin say the verdict.
    score: direction === 0 ? Math.sign(gain) * amount + 0 : direction * amount,
    margin: direction === 0 ? Math.max(amount, margin) : Math.min(amount - 1, margin),
    flops: 0,
    ...(shown && { baseLoss: Math.round(unit), measured: { ...shown, ...(!isInNats && { metric }) } }),
    ...(reason && { reason }),
  };
}

// An agent's vote for its own interest, on the change that the trial has measured in that interest's metric.

/** The log takes no longer reason. */
const REASON_MAX = 200;

/** A text is the reason for an abstention. Undefined if the trial has no stakes. */
function ballotByInterest(
  loop: Loop,
  trial: Pick<Trial, "stakes" | "effects">,
  agent: string,
): MeasuredComparison | string | undefined {
  const stance = trial.stakes && stanceOf(trial.stakes, agent);
  const interest = findInterest(loop, stance?.interest);
  if (stance === undefined || interest === undefined) return undefined;
  const reason = stanceText(interest, stance).slice(0, REASON_MAX);
  if (stance.decision === "abstain") return reason;
  const effect = trial.effects?.[interest.id];
  const { key: name, isMaximized } = interest.goal;
  const sign = isMaximized ? -1 : 1;
  const shown = effect && {
    baseLoss: MILLIONTHS,
    measured: {
      currentLoss: sign * effect.current,
      proposedLoss: sign * effect.candidate,
      margin: Z_95 * (effect.error ?? 0) * Math.abs(effect.candidate),
      metric: { name, isMaximized },
    },
  };
  return { kind: "scored", score: stance.score, margin: 0, flops: 0, reason, ...shown };
}
