/**
 * A model server: it runs the batches that gateways send it, one after the other. Each node has one for each track, so that
 * a canary that crashes or hangs leaves the stable version running.
 */

import { memoizeByObject } from "#beam/base/index.ts";
import { type Context, isTagged, type Module, type Pid, type Term } from "#beam/kernel/index.ts";
import { defineServer, type From, noreply, reply, replyTo, started } from "#beam/otp/index.ts";
import { taskOf } from "#mabeam/platform/index.ts";
import { type ClassScores, flopsOfLayers } from "#ml/learning/index.ts";
import { batchCostUs } from "./batch-cost.ts";
import { MIXES_UP_BATCH } from "./names.ts";
import { type ModelVersion, versionIn } from "./registry.ts";
import { localRegistry } from "./registry-server.ts";
import { predictRow } from "./served-rows.ts";
import { loadModel } from "./stored-model.ts";

/** The version is not in this node's copy of the registry: the copy lags, or the version was withdrawn. */
export const VERSION_NOT_LOADED = "version_not_loaded";

export type Rows = readonly Float32Array[];

export type Inference = {
  readonly version: number;
  /** For each row, the last layer's outputs. */
  readonly outputs: readonly (readonly number[])[];
  /** What a classifier's outputs are; absent for logits. */
  readonly classScores?: ClassScores;
  readonly batchSize: number;
  readonly startedUs: number;
  readonly repliedUs: number;
};

export type Job = {
  readonly gateway: Pid;
  readonly id: number;
  readonly version: number;
  readonly paddedRows: number;
  readonly requests: readonly Rows[];
};

export type JobResult = Pick<Inference, "classScores" | "startedUs"> & {
  /** For each request. */
  readonly outputs: readonly Inference["outputs"][];
  /** Absent where the reply takes no time to arrive. */
  readonly repliedUs?: number;
};

export type Replica = { readonly batches: number; readonly served: number };

interface LoadedModel extends Pick<Inference, "classScores"> {
  readonly flopsPerRow: number;
  predict(row: Float32Array): readonly number[];
}

/** A prediction is a pure function of model and row, and the load generator repeats its rows. This saves host time only. */
const loadedModels = memoizeByObject((code: Context["code"]) =>
  memoizeByObject((model: ModelVersion): LoadedModel => {
    const [task, predictor] = [taskOf({ code }), loadModel({ code }, model)];
    return {
      classScores: predictor.classScores,
      flopsPerRow: flopsOfLayers(predictor.layers),
      predict: memoizeByObject((row: Float32Array) => predictRow(task, predictor, row)),
    };
  }),
);

/** Answers `["predict", Job]` with `["ok", JobResult]` or `["error", reason]`. */
export function createReplica(name: string): Module {
  return defineServer<Replica>(name, {
    init: () => started({ batches: 0, served: 0 }),
    handleCall(ctx: Context, request: Term, from, state) {
      if (!isTagged(request, "predict")) return reply(["error", "unknown_request"], state);
      const job = request[1] as Job;
      const registry = localRegistry(ctx);
      const model = registry && versionIn(registry, job.version);
      if (model === undefined) return reply(["error", VERSION_NOT_LOADED], state);
      const result = run(ctx, model, job);
      const next = { batches: state.batches + 1, served: state.served + job.requests.length };
      if (model.delayUs === 0 && job.gateway.node === ctx.node) return reply(["ok", result], next);
      ctx.send(ctx.self, ["computed", from as Term, job.gateway, job.id, model.delayUs, result]);
      return noreply(next);
    },
    handleInfo(ctx, message, state) {
      if (isTagged(message, "computed")) {
        const [, from, gateway, id, delayUs, result] = message;
        // A slow version waits without the accelerator, so the gateway can start its next batch.
        if (delayUs !== 0) ctx.send(gateway as Pid, ["computed", id]);
        ctx.sendAfter(Number(delayUs), ctx.self, ["reply", from, result]);
      }
      if (isTagged(message, "reply"))
        replyTo(ctx, message[1] as From, ["ok", { ...(message[2] as JobResult), repliedUs: ctx.now() }]);
      return noreply(state);
    },
  });
}

function run(ctx: Context, model: ModelVersion, { requests, paddedRows }: Job): JobResult {
  const { classScores, flopsPerRow, predict } = loadedModels(ctx.code)(model);
  const outputs = requests.map((rows) => rows.map(predict));
  if (ctx.hasDefect(MIXES_UP_BATCH)) outputs.reverse();
  const startedUs = ctx.now();
  ctx.spend(batchCostUs(paddedRows, flopsPerRow));
  return {
    outputs,
    startedUs,
    ...(classScores !== undefined && classScores !== "logits" && { classScores }),
  };
}
