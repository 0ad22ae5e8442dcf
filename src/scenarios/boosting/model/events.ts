/** The domain events of a training. */

import { createLanes, lanesToHex } from "#beam/base/index.ts";
import { type Context, type EventsOf, emit, mixTerm } from "#beam/kernel/index.ts";
import { agentName } from "#mabeam/platform/index.ts";
import { type BoostedModel, bestRounds } from "#ml/boosting/index.ts";
import { type Agreed, type Fit, openFit, roundsOf } from "./machine.ts";
import type { Trial } from "./search.ts";
import type { Holders } from "./shards.ts";

const HYPERPARAMETERS = ["depth", "learningRate", "l2"] as const;

export const BOOSTING_EVENTS = {
  "boosting.trial_finished": {
    description: "An agent has measured some hyperparameters.",
    importance: 2,
    measurements: [...HYPERPARAMETERS, "loss"],
    metadata: ["agent"],
  },
  "boosting.fit_started": {
    description: "A fit begins with the variables' values.",
    importance: 2,
    measurements: HYPERPARAMETERS,
    metadata: [],
  },
  "boosting.round_committed": {
    description: "The trees of a round are in the Raft log.",
    importance: 1,
    measurements: ["round"],
    metadata: ["phase"],
  },
  "boosting.shard_taken_over": {
    description: "Another agent holds a shard in place of one that has failed.",
    importance: 3,
    measurements: ["shard"],
    metadata: ["agent", "from"],
  },
  "boosting.shard_returned": {
    description: "A shard is back with its owner.",
    importance: 2,
    measurements: ["shard"],
    metadata: ["agent"],
  },
  "boosting.tested": {
    description: "The model has been scored on the test rows.",
    importance: 3,
    measurements: ["rounds", "loss"],
    metadata: [],
  },
  "boosting.finished": {
    description: "The training has ended.",
    importance: 3,
    measurements: ["trees"],
    metadata: ["fingerprint"],
  },
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof BOOSTING_EVENTS, { agent: string; from: string }> {}
}

/** A hash of every split and leaf value. */
export function fingerprintOf(model: BoostedModel): string {
  const lanes = createLanes();
  mixTerm(lanes, model);
  return lanesToHex(lanes);
}

const bestModels = new WeakMap<Fit, BoostedModel>();

/** Without the rounds that early stopping discards. It keeps its identity. */
export function bestModelOf(fit: Fit): BoostedModel {
  const { model, hyperparameters, validationLosses } = fit;
  if (hyperparameters.patience === 0) return model;
  const trees = bestRounds(hyperparameters, validationLosses) * model.base.length;
  const best = bestModels.get(fit) ?? { ...model, trees: model.trees.slice(0, trees) };
  bestModels.set(fit, best);
  return best;
}

/** For a change of this kind, which has led to `agreed`. */
export function announce(ctx: Context, agreed: Agreed, kind: string): void {
  const fit = openFit(agreed);
  if (kind === "trial") {
    const { agent, values, validationLoss } = agreed.trials.at(-1) as Trial;
    emit(ctx, "boosting.trial_finished", { agent, ...values, loss: validationLoss });
  }
  if (fit === null) return;
  const { depth, learningRate, l2 } = fit.hyperparameters;
  if (kind === "begin") emit(ctx, "boosting.fit_started", { depth, learningRate, l2 });
  if (kind === "round")
    emit(ctx, "boosting.round_committed", { round: roundsOf(fit), phase: fit.isRefit ? "refit" : "fit" });
  if (kind === "test" && agreed.fit !== null && agreed.test !== null) {
    const rounds = bestRounds(agreed.fit.hyperparameters, agreed.fit.validationLosses);
    emit(ctx, "boosting.tested", { rounds, loss: agreed.test.loss });
  }
  if (agreed.phase !== "done") return;
  const model = bestModelOf(fit);
  emit(ctx, "boosting.finished", { trees: model.trees.length, fingerprint: fingerprintOf(model) });
}

/** Returns the number of takeovers. */
export function announceHolders(ctx: Context, before: Holders, after: Holders): number {
  let takeovers = 0;
  for (const [shard, agent] of after.entries()) {
    const owner = agentName(shard);
    const from = before[shard] ?? owner;
    if (agent === null || agent === from) continue;
    if (agent === owner) emit(ctx, "boosting.shard_returned", { shard: shard + 1, agent });
    else emit(ctx, "boosting.shard_taken_over", { shard: shard + 1, agent, from });
    takeovers += Number(agent !== owner);
  }
  return takeovers;
}
