/** The server's side of FedAvg: one step of the round coordinator aggregates the updates and validates the result. */

import { type EventsOf, emit } from "../../../engine/kernel/index.ts";
import { MODEL_NAME, shapeFor } from "../../../platform/cluster/index.ts";
import { currentRows, initialModelOf } from "../../../platform/mabeam/agents/index.ts";
import {
  type Dataset,
  emptyPredictions,
  evaluate,
  type PackedModel,
  shapeOfWeights,
  weightsAtWidth,
  withWeights,
} from "../../../platform/mabeam/learning/index.ts";
import type { RoundProtocol } from "../../../platform/mabeam/rounds/index.ts";
import { aggregate, trimmedCount, updatesNeeded } from "./aggregators.ts";
import {
  configure,
  type GlobalModel,
  type RoundParameters,
  type Settings,
  type Update,
  type Weights,
} from "./federation.ts";
import { FEDERATION, TRIMS_ONE_SIDE } from "./names.ts";
import { projectionOf } from "./projection.ts";

export const FEDERATED_EVENTS = {
  "federated.round_committed": {
    description: "The global model of a round is in the Raft log.",
    importance: 2,
    measurements: ["round", "updates"],
    metadata: ["aggregator"],
  },
} as const;

declare module "../../../engine/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof FEDERATED_EVENTS> {}
}

function validate({ weights, control, baseline }: Weights, first: PackedModel, heldOut: Dataset) {
  const accuracyOf = (other: Float32Array): number => evaluate(withWeights(first, other), heldOut).accuracy;
  const predictions = emptyPredictions(heldOut);
  const { accuracy, loss } = evaluate(withWeights(first, weights), heldOut, predictions);
  const controlAccuracy = control ? accuracyOf(control) : accuracy;
  const compared = baseline && { baseline, baselineAccuracy: accuracyOf(baseline) };
  return { weights, control, accuracy, controlAccuracy, loss, predictions, ...compared };
}

/** While agents apply a new width their updates differ in length, and only those of one width can be aggregated. */
function ofCommonestWidth<A extends { readonly payload: Update }>(answers: readonly A[]): readonly A[] {
  return answers
    .map((one) => answers.filter(({ payload }) => payload.weights.length === one.payload.weights.length))
    .reduce((most, group) => (group.length > most.length ? group : most), []);
}

export function federatedProtocol(
  parameters: RoundParameters,
  heldOut: Dataset,
): RoundProtocol<GlobalModel, Update, Settings> {
  const { aggregator, poisoned, stragglers, dropoutPercent, assumedAttackers } = parameters;
  const first = initialModelOf({ shape: shapeFor(heldOut), modelName: MODEL_NAME });
  const compared = parameters.meanBaseline && { baseline: first.weights };
  return {
    name: FEDERATION,
    initial: {
      ...validate({ weights: first.weights, control: null, ...compared }, first, heldOut),
      aggregator: null,
      trimmed: 0,
      contributions: [],
    },
    settings: { aggregator, poisoned, stragglers, dropoutPercent },
    configure,
    minUs: Math.round(parameters.roundMs * 1_000),
    deadlineUs: Math.round(parameters.roundDeadlineMs * 1_000),
    conclude(ctx, { step: committed, value, settings }, received) {
      const answers = ofCommonestWidth(received);
      if (answers.length === 0) return undefined;
      const updates = answers.map(({ payload }) => payload);
      const combine = (pick: (update: Update) => Float32Array, rule = settings.aggregator) =>
        aggregate(updates.map(pick), {
          rule,
          rows: updates.map(({ rows }) => rows),
          assumedAttackers,
          keepsLargest: ctx.hasDefect(TRIMS_ONE_SIDE),
        });
      const { weights, usedShares } = combine((update) => update.weights);
      const hasControl = updates.some(({ control }) => control !== null);
      const control = hasControl ? combine((update) => update.control ?? update.weights).weights : null;
      const baseline =
        value.baseline && combine((update) => update.baseline ?? update.weights, "mean").weights;
      const { hidden } = shapeOfWeights(first.shape, weights);
      const arrowTo = projectionOf(weightsAtWidth(first.shape, value.weights, hidden), updates);
      const contributions = answers.map(({ agent, step, payload }, i) => ({
        agent,
        baseRound: step,
        ...arrowTo(payload.weights),
        isPoisoned: payload.isPoisoned,
        usedShare: usedShares[i] as number,
      }));
      const trimmed = trimmedCount(settings.aggregator, updates.length, assumedAttackers);
      const last = { round: committed + 1, rule: settings.aggregator, updates: updates.length };
      const isShort = last.updates < updatesNeeded(last.rule, assumedAttackers);
      const shortRounds = isShort ? { count: (value.shortRounds?.count ?? 0) + 1, last } : value.shortRounds;
      return {
        ...validate({ weights, control, ...(baseline && { baseline }) }, first, currentRows(ctx, heldOut)),
        aggregator: settings.aggregator,
        trimmed,
        contributions,
        step: arrowTo(weights),
        ...(shortRounds && { shortRounds }),
      };
    },
    announce(ctx, { step: round, value }) {
      const updates = value.contributions.length;
      emit(ctx, "federated.round_committed", { round, updates, aggregator: value.aggregator });
    },
  };
}
