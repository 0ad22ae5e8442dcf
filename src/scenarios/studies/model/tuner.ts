/**
 * A tuning agent: asks the study for a point, trains a small network with it, and reports the validation error after each step.
 * The study may prune the trial.
 *
 * Invariants
 * - All reports of a trial are resent until acknowledged, so a lost message loses no data.
 * - If the network diverges, its trial ends with an error of 100%.
 */

import { createPrng } from "#beam/base/index.ts";
import type { Blocking, Context } from "#beam/kernel/index.ts";
import { defineServer, type NoreplyResult, noreply, started, tryCall } from "#beam/otp/index.ts";
import { getDataset } from "#mabeam/agents/core/index.ts";
import {
  type BatchCursor,
  evaluate,
  flopsOfForward,
  initModel,
  type PackedModel,
  packModel,
  startBatches,
  trainSteps,
  virtualDurationUs,
} from "#ml/learning/index.ts";
import type { Point } from "#ml/samplers/index.ts";
import { optionsAt, shapeAt } from "./digits-space.ts";
import { TUNER } from "./names.ts";
import type { Advice, Assignment } from "./study-server.ts";

export type TunerPlan = {
  readonly name: string;
  readonly study: { readonly name: string; readonly node: number };
  /** Names of the datasets to train on and to measure on. */
  readonly dataset: string;
  readonly heldOut: string;
  /** The simulated compute speed. By default it is slow enough that a trial takes about three seconds. */
  readonly flopsPerSecond?: number;
};

/** What is being trained. */
type Work = {
  readonly trial: number;
  readonly point: Point;
  readonly model: PackedModel;
  readonly cursor: BatchCursor;
  readonly reports: readonly number[];
};

type TunerState = { readonly plan: TunerPlan; readonly work: Work | null };

/** The number of reports in a completed trial. */
export const TRIAL_REPORTS_MAX = 8;
/** Digits seen between two reports. */
const ROWS_A_REPORT = 512;
const FLOPS_PER_SECOND = 20_000_000;
const ANSWER_WITHIN_US = 500_000;
const ASK_AGAIN_US = 200_000;
const ALL_WRONG = 1;

export const tunerModule = defineServer<TunerState>(TUNER, {
  init(ctx, plan: TunerPlan) {
    ctx.send(ctx.self, "ask");
    return started({ plan, work: null });
  },
  handleInfo(ctx, message, state) {
    if (message === "ask") return ask(ctx, state);
    const { plan, work } = state;
    if (work === null) return noreply(state);
    if (message === "train") return noreply({ plan, work: trained(ctx, plan, work) });
    return message === "report" ? report(ctx, plan, work) : noreply(state);
  },
});

type Next = NoreplyResult<TunerState>;

function* ask(ctx: Context, { plan }: TunerState): Blocking<Next> {
  const answer = yield* tryCall(ctx, plan.study, ["ask", plan.name], ANSWER_WITHIN_US);
  if (!answer.ok) {
    ctx.sendAfter(ASK_AGAIN_US, ctx.self, "ask");
    return noreply({ plan, work: null });
  }
  const given = answer.value as Assignment;
  if (given === "rest") return noreply({ plan, work: null });
  ctx.send(ctx.self, "train");
  const source = createPrng("tuner", ctx.draw(plan.name));
  const model = packModel(initModel(shapeAt(given.point), source));
  const cursor = startBatches(getDataset(ctx, plan.dataset).rows, source);
  return noreply({ plan, work: { trial: given.trial, point: given.point, model, cursor, reports: [] } });
}

/** Trains for some steps and evaluates the network. The report is sent once the virtual time for that has passed. */
function trained(ctx: Context, plan: TunerPlan, work: Work): Work {
  const { name, dataset, heldOut, flopsPerSecond = FLOPS_PER_SECOND } = plan;
  const { trial, point } = work;
  const options = optionsAt(point);
  const steps = Math.floor(ROWS_A_REPORT / options.batchSize);
  const source = createPrng("rows", ctx.draw(name));
  const training = trainSteps(
    work.model,
    getDataset(ctx, dataset),
    { ...options, steps, cursor: work.cursor },
    source,
  );
  const { model, cursor } = training;
  const test = getDataset(ctx, heldOut);
  const wrong = training.diverged ? ALL_WRONG : 1 - evaluate(model, test).accuracy;
  const flops = training.flops + flopsOfForward(model.shape, test.rows);
  ctx.spend(virtualDurationUs(flops, flopsPerSecond));
  ctx.send(ctx.self, "report");
  return { trial, point, model, cursor, reports: [...work.reports, wrong] };
}

function* report(ctx: Context, plan: TunerPlan, work: Work): Blocking<Next> {
  const { trial, reports } = work;
  const isLast = reports.length >= TRIAL_REPORTS_MAX || reports.at(-1) === ALL_WRONG;
  const answer = yield* tryCall(ctx, plan.study, ["report", trial, reports, isLast], ANSWER_WITHIN_US);
  if (!answer.ok) {
    ctx.sendAfter(ASK_AGAIN_US, ctx.self, "report");
    return noreply({ plan, work });
  }
  const advice = answer.value as Advice;
  ctx.send(ctx.self, advice === "go_on" ? "train" : "ask");
  return noreply({ plan, work: advice === "go_on" ? work : null });
}
