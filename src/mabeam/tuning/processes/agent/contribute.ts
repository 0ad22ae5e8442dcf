/** An agent's part in the trials that agents measure: one report in each round, sent to the coordinator. */

import { memoizeByObject } from "#beam/base/index.ts";
import type { Context, Term } from "#beam/kernel/index.ts";
import {
  type Dataset,
  flopsOfForward,
  isPending,
  type PackedModel,
  validationOf,
} from "#ml/learning/index.ts";
import type { AgentState } from "../../../agents/agent-state.ts";
import { getDataset } from "../../../agents/core/index.ts";
import { canComputeNow, roleOf } from "../../../agents/role.ts";
import { localView } from "../../../coordination/index.ts";
import { type Behaviour, behaviourOf, DELAY_US, opposesMeasurement } from "../../../protocols/index.ts";
import { findProposal, variableOf } from "../../../variables/index.ts";
import { ROUND_US } from "../../log/index.ts";
import { costUsOf, measurePaired, Z_95 } from "../../measure/index.ts";
import type { Measurement, Report, Sampling } from "../../model/index.ts";
import { isRunning, type LoopView, loopOf, type Trial, TUNING } from "../../model/index.ts";
import { measureChanges } from "../compare.ts";
import { loopView, tellCoordinator } from "../node/view.ts";
import {
  type Contribution,
  flopsIn,
  type LastGood,
  lastGoodOf,
  measureFor,
  memberOf,
  withMember,
} from "./state.ts";

/** The agent's message to itself, `[MEASURED, report]`, when the virtual time of a measurement is over. */
export const MEASURED = "tuning_measured";

const RESEND_US = 700_000;
const MILLIONTHS = 1_000_000;
/** In nats: what a diverged copy loses by. */
const DIVERGED = 10;
/** Of accuracy: how far two sound models of the same age may be apart. */
const CONTROL_SLACK = 0.07;
/** The validation rows of one comparison of training. */
const TRAINING_SAMPLES = 200;

type Taken = { readonly measurement: Measurement & { readonly sampling?: Sampling }; readonly flops: number };

export function samplingOf(ctx: Context, { spec }: AgentState): Sampling {
  return { agent: spec.id, agentIndex: spec.index, seed: ctx.draw(`tuning:${spec.id}`), nowUs: ctx.now() };
}

/** Measures for every running trial whose round it has not answered yet. */
export function contribute(ctx: Context, before: AgentState, view: LoopView): AgentState {
  const running = view[TUNING].trials.filter((one) => isRunning(one) && one.source !== "live");
  const known = memberOf(before).contributions;
  if (running.length === 0 && known.length === 0) return before;
  let agent = before;
  const contributions = running.map((trial): Contribution => {
    // A probation begins when the new values have had time to act.
    const atUs = ctx.now() - (trial.purpose === "probation" ? 0 : ROUND_US);
    const first = { trial: trial.number, round: 0, atUs, isMeasuring: false, report: null, sentUs: 0 };
    const last: Contribution = known.find((one) => one.trial === trial.number) ?? first;
    if (last.isMeasuring) return last;
    if (last.round > trial.rounds) return ctx.now() - last.sentUs < RESEND_US ? last : send(ctx, last);
    const taken = ctx.now() - last.atUs < ROUND_US ? undefined : measure(ctx, agent, view, trial);
    if (taken === undefined || !canComputeNow(ctx, agent, taken.flops)) return last;
    const round = trial.rounds + 1;
    const report: Report = { ...taken.measurement, trial: trial.number, round, agent: agent.spec.id };
    const admitted = roleOf(ctx).admitJob?.(ctx, agent, { flops: taken.flops, message: null }).agent ?? agent;
    agent = measureFor(ctx, admitted, taken.flops, [MEASURED, report as Term]);
    return { ...last, round, atUs: ctx.now(), isMeasuring: true, report: null };
  });
  return withMember(agent, { contributions });
}

export function onMeasured(ctx: Context, agent: AgentState, [, honest, isLate]: readonly Term[]): AgentState {
  const behaviour = behaviourOf(ctx, agent.spec.id);
  if (behaviour === "delayed" && isLate === undefined) {
    ctx.sendAfter(DELAY_US, ctx.self, [MEASURED, honest, true]);
    return agent;
  }
  const report = behaviour === "silent" ? null : reported(behaviour, honest as Report);
  const contributions = memberOf(agent).contributions.map((one) =>
    one.trial === (honest as Report).trial ? send(ctx, { ...one, isMeasuring: false, report }) : one,
  );
  return withMember(agent, { contributions });
}

function send(ctx: Context, contribution: Contribution): Contribution {
  if (contribution.report !== null) tellCoordinator(ctx, loopView(ctx), ["report", contribution.report]);
  return { ...contribution, sentUs: ctx.now() };
}

/** What a liar claims to have gained: ten times the loss, against its measurement or, if it colludes, for the change. */
export function forgedGain(
  behaviour: Behaviour,
  { gain, baseLoss }: Pick<Measurement, "gain" | "baseLoss">,
): number | undefined {
  const size = 10 * (Math.abs(baseLoss) || 1);
  if (behaviour === "colluding") return size;
  return opposesMeasurement(behaviour) ? (gain > 0 ? -size : size) : undefined;
}

function reported(behaviour: Behaviour, report: Report): Report {
  const gain = forgedGain(behaviour, report);
  return gain === undefined ? report : { ...report, gain, variance: 0, isForged: true };
}

/** Undefined while the agent cannot measure it. */
function measure(ctx: Context, agent: AgentState, view: LoopView, trial: Trial): Taken | undefined {
  if (trial.source === "training")
    return trial.purpose === "probation"
      ? againstLastGood(ctx, agent, trial)
      : byTraining(ctx, agent, view, trial);
  const sampling = samplingOf(ctx, agent);
  const measurement = { ...measurePaired(loopOf(ctx), view, trial.changes, sampling), sampling };
  return { measurement, flops: flopsIn(agent, costUsOf(loopOf(ctx), trial.changes, measurement.samples)) };
}

function byTraining(ctx: Context, agent: AgentState, view: LoopView, trial: Trial): Taken | undefined {
  const proposal = findProposal(localView(ctx), trial.proposal ?? "");
  const isBehind = Object.keys(trial.basis).some(
    (name) => agent.learnt.applied[name]?.version !== variableOf(view, name)?.version,
  );
  // An agent that has declined to vote, as for lack of memory, does not train copies either.
  // One that has voted still measures for the values that only others were asked about, whose trial needs a majority.
  const isAsked =
    memberOf(agent).awaited.some(({ id }) => id === trial.proposal) ||
    agent.evaluations.some((one) => one.proposal === trial.proposal);
  if (proposal === undefined || isBehind || !isAsked) return undefined;
  const changes = trial.changes.map((change) => ({ ...change, version: 0 }));
  const comparison = measureChanges(ctx, agent, { ...proposal, changes });
  if (typeof comparison === "string" || isPending(comparison)) return undefined;
  const { score = 0, margin = 0, baseLoss = MILLIONTHS } = comparison.kind === "scored" ? comparison : {};
  const error = margin / MILLIONTHS / Z_95;
  const gain = Math.max(-DIVERGED, Math.min(DIVERGED, score / MILLIONTHS));
  const measured = { baseLoss: baseLoss / MILLIONTHS, gain, variance: error * error };
  return {
    measurement: { ...measured, samples: TRAINING_SAMPLES, isExact: false, basis: trial.basis },
    flops: comparison.flops,
  };
}

/** The models from before a change are asked about in every round. */
const scoresOf = memoizeByObject((_model: PackedModel) => new WeakMap<Dataset, number>());

function accuracyOf(model: PackedModel, heldOut: Dataset): number {
  const accuracy = scoresOf(model).get(heldOut) ?? validationOf(model, heldOut).evaluation.accuracy;
  scoresOf(model).set(heldOut, accuracy);
  return accuracy;
}

/** How much accuracy the agent's model has gained since then. All models are scored on today's rows, so that a drift of the data is not blamed. */
export function gainOverLastGood(ctx: Context, { learnt, spec }: AgentState, lastGood: LastGood): number {
  const heldOut = getDataset(ctx, spec.config.heldOut);
  const [before, after] = [accuracyOf(lastGood.model, heldOut), accuracyOf(learnt.model, heldOut)];
  const [controlBefore, control] = [
    accuracyOf(lastGood.control, heldOut),
    accuracyOf(learnt.control.model, heldOut),
  ];
  // What the control has lost too is not the change's doing.
  const overPast = after - before + Math.max(0, controlBefore - control);
  // A young model beats its own past with almost any values, so falling far behind the control counts as harm too.
  const overControl = after - control + Math.max(0, controlBefore - before) + CONTROL_SLACK;
  return Math.min(overPast, overControl);
}

function againstLastGood(ctx: Context, agent: AgentState, trial: Trial): Taken | undefined {
  const { learnt, spec } = agent;
  const lastGood = lastGoodOf(learnt).find(({ proposal }) => proposal === trial.proposal);
  // A model that has not been trained with the new values says nothing about them.
  if (lastGood === undefined || learnt.tasks <= lastGood.tasks) return undefined;
  const heldOut = getDataset(ctx, spec.config.heldOut);
  const measurement = {
    baseLoss: -accuracyOf(lastGood.model, heldOut),
    gain: gainOverLastGood(ctx, agent, lastGood),
    variance: 0,
    samples: heldOut.rows,
    isExact: false,
    basis: {},
  };
  return { measurement, flops: flopsOfForward(learnt.model.shape, heldOut.rows) };
}
