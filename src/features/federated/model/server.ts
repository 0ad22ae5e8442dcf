/** The server's side of FedAvg: one step of the round coordinator aggregates the updates and validates the result. */

import { MODEL_NAME, shapeFor } from "../../../platform/cluster/index.ts";
import { initialModelOf } from "../../../platform/mabeam/agents/index.ts";
import { type Dataset, emptyPredictions, evaluate } from "../../../platform/mabeam/learning/index.ts";
import type { RoundProtocol } from "../../../platform/mabeam/rounds/index.ts";
import { aggregate, squaredDistance, trimmedCount, updatesNeeded } from "./aggregators.ts";
import type { FederatedParameters, GlobalModel, Settings, Update, Weights } from "./federation.ts";
import { FEDERATION, TRIMS_ONE_SIDE } from "./names.ts";

export const FEDERATED_EVENTS = {
  "federated.round_committed": {
    description: "The global model of a round is in the Raft log.",
    importance: 2,
    measurements: ["round", "updates"],
    metadata: ["aggregator"],
  },
} as const;

export function federatedProtocol(
  parameters: FederatedParameters,
  heldOut: Dataset,
): RoundProtocol<GlobalModel, Update, Settings> {
  const { aggregator, poisoned, stragglers, dropoutPercent, assumedAttackers } = parameters;
  const first = initialModelOf({ shape: shapeFor(heldOut), modelName: MODEL_NAME });
  const validated = ({ weights, control }: Weights) => {
    const predictions = emptyPredictions(heldOut);
    const { accuracy, loss } = evaluate({ ...first, weights }, heldOut, predictions);
    const controlAccuracy = control ? evaluate({ ...first, weights: control }, heldOut).accuracy : accuracy;
    return { weights, control, accuracy, controlAccuracy, loss, predictions };
  };
  return {
    name: FEDERATION,
    initial: {
      ...validated({ weights: first.weights, control: null }),
      aggregator: null,
      trimmed: 0,
      contributions: [],
    },
    settings: { aggregator, poisoned, stragglers, dropoutPercent },
    minUs: Math.round(parameters.roundMs * 1_000),
    deadlineUs: Math.round(parameters.roundDeadlineMs * 1_000),
    conclude(ctx, { step: committed, value, settings }, answers) {
      if (answers.length === 0) return undefined;
      const updates = answers.map(({ payload }) => payload);
      const combine = (pick: (update: Update) => Float32Array) =>
        aggregate(updates.map(pick), {
          rule: settings.aggregator,
          rows: updates.map(({ rows }) => rows),
          assumedAttackers,
          keepsLargest: ctx.hasDefect(TRIMS_ONE_SIDE),
        });
      const { weights, usedShares } = combine((update) => update.weights);
      const hasControl = updates.some(({ control }) => control !== null);
      const control = hasControl ? combine((update) => update.control ?? update.weights).weights : null;
      const contributions = answers.map(({ agent, step, payload }, i) => ({
        agent,
        baseRound: step,
        norm: Math.sqrt(squaredDistance(payload.weights, value.weights)),
        usedShare: usedShares[i] as number,
      }));
      const trimmed = trimmedCount(settings.aggregator, updates.length, assumedAttackers);
      const last = { round: committed + 1, rule: settings.aggregator, updates: updates.length };
      const isShort = last.updates < updatesNeeded(last.rule, assumedAttackers);
      const shortRounds = isShort ? { count: (value.shortRounds?.count ?? 0) + 1, last } : value.shortRounds;
      return {
        ...validated({ weights, control }),
        aggregator: settings.aggregator,
        trimmed,
        contributions,
        ...(shortRounds && { shortRounds }),
      };
    },
    announce(ctx, { step: round, value }) {
      const updates = value.contributions.length;
      ctx.emit("federated.round_committed", { round, updates, aggregator: value.aggregator });
    },
  };
}
