/** A data-parallel worker: receives weights, computes an update on its own rows, and sends it back. */

import { type Context, isTagged, type Term } from "#beam/kernel/index.ts";
import { cast, defineServer, noreply, started } from "#beam/otp/index.ts";
import { getDataset } from "#mabeam/agents/core/index.ts";
import { type BatchCursor, drawRows, type ModelShape, pushOf, startBatches } from "#ml/learning/index.ts";
import { PARAMETER_SERVER, workerName } from "./parameter-server.ts";

const GRADIENT_WORKER = "gradient_worker";

/** Workers join after this delay, so that the whole team has started first. */
const JOIN_AFTER_US = 1_000;

export type WorkerPlan = {
  readonly worker: number;
  readonly shape: ModelShape;
  readonly dataset: string;
  readonly batchSize: number;
  readonly learningRate: number;
  /** The time per batch. A slow step takes `slowFactor` times as long. */
  readonly stepUs: number;
  readonly slowFactor: number;
  /** The probability of a slow step, per mille; 1000 means always. */
  readonly slowPerMille: number;
};

type State = { readonly plan: WorkerPlan; readonly cursor: BatchCursor };

export const gradientWorkerModule = defineServer<State & { readonly [key: string]: Term }>(GRADIENT_WORKER, {
  init(ctx, plan: WorkerPlan) {
    ctx.sendAfter(JOIN_AFTER_US, ctx.self, "join");
    const cursor = startBatches(getDataset(ctx, plan.dataset).rows, streamOf(ctx, plan));
    return started({ plan, cursor } as never);
  },
  handleInfo(ctx, message, state) {
    if (message === "join") cast(ctx, PARAMETER_SERVER, ["join", (state as State).plan.worker]);
    if (!isTagged(message, "weights")) return noreply(state);
    const [, version, weights] = message as readonly ["weights", number, Float32Array];
    return noreply(worked(ctx, state as State, version, weights) as never);
  },
});

function worked(ctx: Context, { plan, cursor }: State, version: number, weights: Float32Array): State {
  const { worker, shape, learningRate, stepUs, slowFactor, slowPerMille } = plan;
  const dataset = getDataset(ctx, plan.dataset);
  const drawn = drawRows(cursor, plan.batchSize, streamOf(ctx, plan));
  const { change } = pushOf({ shape, weights }, dataset, drawn.rows, learningRate);
  const isSlow = ctx.drawBetween(`${workerName(worker)} slow`, 1, 1_000) <= slowPerMille;
  ctx.spend(isSlow ? stepUs * slowFactor : stepUs);
  cast(ctx, PARAMETER_SERVER, ["push", { worker, version, change }]);
  return { plan, cursor: drawn.cursor };
}

function streamOf(ctx: Context, { worker }: WorkerPlan) {
  return { nextUint32: () => ctx.draw(`${workerName(worker)} rows`) };
}
