/**
 * The parameter server: holds the weights, sends them to the workers and applies their updates in one of three modes. Once a
 * second it evaluates the model on held-out rows and reports the result.
 */

import { createPrng } from "#beam/base/index.ts";
import { type Context, emit, error, type Process } from "#beam/kernel/index.ts";
import { EMPTY_HISTOGRAM, type Histogram, quantileOfHistogram, recordValue } from "#beam/numeric/index.ts";
import { defineServer, noreply, serverStateOf, started } from "#beam/otp/index.ts";
import { getDataset } from "#mabeam/agents/core/index.ts";
import { evaluate, initModel, type ModelShape, withPushes } from "#ml/learning/index.ts";
import { type Delivery, type Gathered, type Gathering, gather } from "./gathering.ts";

export const PARAMETER_SERVER = "parameter_server";
const TEST_EVERY_US = 1_000_000;

export type TrainingPlan = {
  readonly way: Gathering;
  readonly workers: number;
  readonly shape: ModelShape;
  readonly heldOut: string;
};

export type ServerState = TrainingPlan & {
  readonly weights: Float32Array;
  readonly gathered: Gathered<Float32Array>;
  /** Changes that came too late to be used. */
  readonly wasted: number;
  readonly staleness: Histogram;
  /** The last test; null before there was one. */
  readonly tested: { readonly loss: number; readonly accuracy: number } | null;
};

export const parameterServerModule = defineServer<ServerState & { readonly [key: string]: never }>(
  PARAMETER_SERVER,
  {
    init(ctx, plan: TrainingPlan) {
      // All servers start from the same weights, so that only the mode differs.
      const { weights } = initModel(plan.shape, createPrng("data-parallel", "first weights"));
      ctx.sendAfter(TEST_EVERY_US, ctx.self, "test");
      return started({
        ...plan,
        weights: new Float32Array(weights),
        gathered: { version: 0, waiting: [] },
        wasted: 0,
        staleness: EMPTY_HISTOGRAM,
        tested: null,
      } as never);
    },
    handleCast: (ctx, message: Wish, state) => noreply(served(ctx, message, state) as never),
    handleInfo: (ctx, message, state) => noreply(message === "test" ? (tested(ctx, state) as never) : state),
  },
);

/** A worker's message: it joins, or it pushes an update. */
type Wish = readonly ["join", number] | readonly ["push", Delivery<Float32Array>];

function served(ctx: Context, wish: Wish, state: ServerState): ServerState {
  if (wish[0] === "join") {
    feed(ctx, wish[1], state);
    return state;
  }
  if (wish[0] !== "push") error("function_clause");
  const step = gather(state.way, state.workers, state.gathered, wish[1]);
  const next = {
    ...state,
    gathered: step.next,
    weights: step.changes.length === 0 ? state.weights : withPushes(state, step.changes),
    wasted: state.wasted + (step.isWasted ? 1 : 0),
    staleness: step.isWasted ? state.staleness : recordValue(state.staleness, step.staleness),
  };
  for (const worker of step.feed) feed(ctx, worker, next);
  return next;
}

function feed(ctx: Context, worker: number, { gathered, weights }: ServerState): void {
  const name = workerName(worker);
  if (ctx.whereis(name) !== undefined) ctx.send(name, ["weights", gathered.version, weights]);
}

function tested(ctx: Context, state: ServerState): ServerState {
  ctx.sendAfter(TEST_EVERY_US, ctx.self, "test");
  const { shape, weights, way, gathered, staleness } = state;
  const model = { shape, weights, velocity: new Float32Array(weights.length) };
  const { loss, accuracy } = evaluate(model, getDataset(ctx, state.heldOut));
  emit(ctx, "training.measured", {
    way,
    updates: gathered.version,
    loss,
    accuracy,
    staleness: Math.round(quantileOfHistogram(staleness, 0.95)),
  });
  return { ...state, tested: { loss, accuracy } };
}

/** Local name of a worker. */
export function workerName(worker: number): string {
  return `worker_${worker + 1}`;
}

export interface TrainingReading {
  readonly way: Gathering;
  readonly updates: number;
  /** The 95th percentile of the staleness of applied updates, in steps. */
  readonly stalenessP95: number;
  readonly loss: number | null;
  readonly accuracy: number | null;
}

/** Reads the training's progress from the server's state, without a message. */
export function readTraining(process: Process): TrainingReading | undefined {
  const server = serverStateOf(process);
  if (server?.module !== PARAMETER_SERVER) return undefined;
  const { way, gathered, staleness, tested: last } = server.state as unknown as ServerState;
  return {
    way,
    updates: gathered.version,
    stalenessP95: Math.round(quantileOfHistogram(staleness, 0.95)),
    loss: last?.loss ?? null,
    accuracy: last?.accuracy ?? null,
  };
}
