/** The evidence of one trial as a forest plot shows it: what each node or agent has measured, and the pooled result. */

import { nodeName } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { findInterest, studySeenBy } from "../../tuning/interests/index.ts";
import { ownEstimate } from "../../tuning/judge/index.ts";
import {
  gainBetween,
  isLogarithmic,
  levelledByRatio,
  lossOf,
  lossOfLevel,
  sampleIn,
  sampleOf,
  samplesBySide,
  samplesOverTime,
  valueOfLoss,
  Z_95,
} from "../../tuning/measure/index.ts";
import {
  comparesWithPast,
  criteriaOf,
  decisiveGoal,
  type Goal,
  goalText,
  type Effect as InterestEffect,
  isProbation,
  isSameGoal,
  type Loop,
  type Purpose,
  type Sample,
  type Trial,
  type Verdict,
  type Window,
} from "../../tuning/model/index.ts";
import { RELATIVE_COST } from "../../variables/index.ts";
import { loopOn } from "./proposals.ts";
import { type Quantity, quantityOf } from "./quantity.ts";
import { quotedQuantile } from "./quoted-quantile.ts";
import { readMetric } from "./sample.ts";

export interface Effect {
  /** The figures with the old and with the new values. */
  readonly before: number;
  readonly after: number;
  /** Their difference, of the logarithms if the quantity is pooled so, and the half-width of its 95% interval if that is known. */
  readonly size: number;
  readonly margin: number | null;
}

export interface EvidenceRow extends Effect {
  readonly name: string;
  /** The coordinator has measured it again with another result, so it does not count. */
  readonly isRefuted?: true;
}

export interface Evidence {
  readonly purpose: Purpose;
  readonly quantity: Quantity;
  /** Present if a constraint has decided: its limit, or null for a guardrail. */
  readonly limit?: number | null;
  /** Only the changes mean something: they leave out what the control models have lost too. */
  readonly isAdjusted?: true;
  readonly by: "node" | "agent";
  readonly rows: readonly EvidenceRow[];
  readonly pooled: Effect | null;
  /** Null where each agent judges alone. */
  readonly verdict: Verdict | "running" | null;
}

export function figureOf(goal: Goal, loss: number): number {
  return goalText(goal).scale * valueOfLoss(goal, loss);
}

/** The figure of these windows together; undefined if they had no events. */
export function figureIn(goal: Goal, windows: readonly Window[]): number | undefined {
  const sample = sampleIn(goal, windows);
  return sample.count === 0 ? undefined : figureOf(goal, lossOfLevel(goal, sample));
}

/** A live trial's samples of one goal with the old and the new values. A probation compares the nodes with their own past. */
export function samplesOf(goal: Goal, trial: Trial): readonly [old: Sample, next: Sample] {
  return comparesWithPast(trial) ? samplesOverTime(goal, trial.nodes) : samplesBySide(goal, trial);
}

function effectBetween(goal: Goal, old: Sample, next: Sample): Effect | null {
  if (old.count === 0 || next.count === 0) return null;
  const { error } = gainBetween(goal, old, next);
  const [before, after] = [lossOfLevel(goal, old), lossOfLevel(goal, next)];
  const share = isLogarithmic(goal) ? 1 : Math.max(Math.abs(old.mean), Math.abs(next.mean)) || 1;
  return {
    before: figureOf(goal, before),
    after: figureOf(goal, after),
    size: (goal.isMaximized ? -1 : 1) * (after - before) + 0,
    margin: error === null ? null : Z_95 * error * share,
  };
}

/** The effect that the log keeps of an ended trial, so that the plot has the figures of the vote. */
function votedEffect(goal: Goal, { current, candidate, error }: InterestEffect): Effect {
  const { scale } = goalText(goal);
  const size = (goal.isMaximized ? -1 : 1) * (lossOf(goal, candidate) - lossOf(goal, current)) + 0;
  const margin = error && Z_95 * error * (isLogarithmic(goal) ? 1 : Math.abs(candidate));
  return { before: scale * current, after: scale * candidate, size, margin };
}

function byNodes(nodes: readonly Node[], trial: Trial): Omit<Evidence, "purpose" | "verdict"> {
  const loop = loopOn(nodes) as Loop;
  const { study, constraints } = criteriaOf(loop, trial.changes);
  const decisive = decisiveGoal(loop, trial);
  // A guard decides before any interest, and the objective shows its harm.
  const isGuarded =
    decisive !== undefined || trial.finding?.kind === "slo" || trial.finding?.kind === "unfinished";
  const interest = isGuarded ? undefined : findInterest(loop, trial.interest);
  const goal = decisive ?? (study && studySeenBy(interest, study).objective) ?? (constraints[0] as Goal);
  const isOfObjective = decisive === undefined && (study === undefined || goal === study.objective);
  const isVotedOn = interest !== undefined || (trial.purpose === "vote" && !isGuarded);
  const own = isVotedOn ? loop.interests.find((one) => isSameGoal(one.goal, goal)) : undefined;
  const voted = own ? trial.effects?.[own.id] : quotedQuantile(loop, trial, goal);
  const [old, next] = samplesOf(goal, trial);
  const sampleAt = levelledByRatio(goal, trial.nodes);
  const rows = trial.nodes.flatMap((one) => {
    const hasNew = trial.leased.includes(one.node) !== isProbation(trial);
    const effect = comparesWithPast(trial)
      ? effectBetween(goal, sampleOf(goal, one.before), sampleOf(goal, one.during))
      : effectBetween(goal, old, sampleAt(one));
    return hasNew && effect !== null ? { name: nodeName(one.node), ...effect } : [];
  });
  return {
    quantity: quantityOf(nodes, goal, isOfObjective ? trial.metric.name : undefined),
    ...(decisive && { limit: decisive.limit && decisive.limit * goalText(decisive).scale }),
    by: "node",
    rows,
    pooled: voted ? votedEffect(goal, voted) : effectBetween(goal, old, next),
  };
}

function byAgents(nodes: readonly Node[], trial: Trial): Omit<Evidence, "purpose" | "verdict"> {
  const { metric, pooled, agents } = trial;
  const isRelative = metric.name === RELATIVE_COST.name;
  const isScore = trial.source === "training" && trial.purpose === "probation";
  const isPercent = isScore ? readMetric(nodes) === "accuracy" : isRelative;
  const scale = (isPercent ? 100 : 1) * (metric.isMaximized ? -1 : 1);
  // Several measures are pooled by the mean of their relative gains, so the figure before is no gain at all.
  const shownAs = (effect: Effect): Effect =>
    isRelative ? { ...effect, before: 0, after: -effect.size, size: -effect.size } : effect;
  const effectOf = (baseLoss: number, gain: number, margin: number | null): Effect =>
    shownAs({
      before: scale * baseLoss + 0,
      after: scale * (baseLoss - gain) + 0,
      size: -scale * gain + 0,
      // A probation of training counts the agents whose models have got worse. It has no intervals.
      margin: margin === null || isScore ? null : Math.abs(scale) * margin,
    });
  const rows = agents.map((one): EvidenceRow => {
    const { gain, error } = ownEstimate(one);
    const effect = effectOf(one.baseLoss, gain, error === null ? null : Z_95 * error);
    return { name: one.agent, ...effect, ...(one.audit === "refuted" && { isRefuted: true }) };
  });
  const sign = Math.sign(scale);
  const gain = pooled === null ? 0 : sign * (pooled.current - pooled.candidate);
  const size = Math.abs(pooled?.current ?? 0) || Math.abs(gain) || 1;
  return {
    quantity: {
      ...metric,
      ...(isScore && !isPercent && { name: "R²" }),
      ...(isRelative && { name: "mean relative gain", isMaximized: true }),
      unit: isPercent ? "%" : "",
      isLog: false,
    },
    ...(isScore && { isAdjusted: true }),
    by: "agent",
    rows: rows.toSorted((a, b) => (a.name < b.name ? -1 : 1)),
    pooled: pooled && effectOf(sign * pooled.current, gain, pooled.margin && pooled.margin * size),
  };
}

export function readEvidence(nodes: readonly Node[], trial: Trial): Evidence {
  const measured = trial.source === "live" ? byNodes(nodes, trial) : byAgents(nodes, trial);
  return { purpose: trial.purpose, ...measured, verdict: trial.verdict ?? "running" };
}
