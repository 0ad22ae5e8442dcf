/** The server's side of FedAvg: one step of the round coordinator aggregates the updates and validates the result. */

import { type Context, type EventsOf, emit } from "#beam/kernel/index.ts";
import { currentRows, initialModelOf } from "#mabeam/agents/core/index.ts";
import { MODEL_NAME, shapeFor } from "#mabeam/platform/index.ts";
import type { Agreed, Answer, RoundProtocol } from "#mabeam/rounds/index.ts";
import {
  type Dataset,
  emptyPredictions,
  evaluate,
  lossesOfFirstRows,
  type PackedModel,
  shapeOfWeights,
  weightsAtWidth,
  withWeights,
} from "#ml/learning/index.ts";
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
import { restoredModel } from "./restore.ts";
import { advanceTrials } from "./trials.ts";

/** The losses of a trial go through the Raft log. */
const TRIAL_ROWS_MAX = 1_000;

export const FEDERATED_EVENTS = {
  "federated.round_committed": {
    description: "The global model of a round is in the Raft log.",
    importance: 2,
    measurements: ["round", "updates"],
    metadata: ["aggregator"],
  },
} as const;

declare module "#beam/kernel/events.ts" {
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
function ofCommonestWidth<A>(
  all: readonly A[],
  weightsOf: (one: A) => Float32Array | undefined,
): readonly A[] {
  return all
    .map((one) => all.filter((other) => weightsOf(other)?.length === weightsOf(one)?.length))
    .reduce((most, group) => (group.length > most.length ? group : most), []);
}

interface Setup {
  readonly first: PackedModel;
  readonly heldOut: Dataset;
  readonly assumedAttackers: number;
}

function conclude(
  ctx: Context,
  { step: committed, value, settings }: Agreed<GlobalModel, Settings>,
  received: readonly Answer<Update>[],
  { first, heldOut, assumedAttackers }: Setup,
): GlobalModel | undefined {
  const answers = ofCommonestWidth(received, ({ payload }) => payload.weights);
  if (answers.length === 0) return undefined;
  const updates = answers.map(({ payload }) => payload);
  const combine = (
    pick: (update: Update) => Float32Array,
    rule = settings.aggregator,
    of: readonly Update[] = updates,
  ) =>
    aggregate(of.map(pick), {
      rule,
      rows: of.map(({ rows }) => rows),
      assumedAttackers,
      keepsLargest: ctx.hasDefect(TRIMS_ONE_SIDE),
    });
  const { weights, usedShares } = combine((update) => update.weights);
  const hasControl = updates.some(({ control }) => control !== null);
  const control = hasControl ? combine((update) => update.control ?? update.weights).weights : null;
  const baseline = value.baseline && combine((update) => update.baseline ?? update.weights, "mean").weights;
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
  const validationRows = currentRows(ctx, heldOut);
  const inTrial = ofCommonestWidth(updates, ({ challenger }) => challenger);
  const restored = restoredModel(received.map(({ payload }) => payload));
  // The plain mean has trained with the harmful values too, so its comparison starts again.
  const next = {
    weights: restored?.weights ?? weights,
    control,
    ...(baseline && { baseline: restored?.weights ?? baseline }),
  };
  const restoredFor = restored?.proposal ?? value.restoredFor;
  return {
    ...advanceTrials(restored ? {} : value, {
      round: committed + 1,
      weights: next.weights,
      challenger:
        inTrial[0]?.challenger &&
        combine((one) => one.challenger as Float32Array, settings.aggregator, inTrial).weights,
      requests: updates.flatMap(({ trialRequests = [] }) => trialRequests),
      lossesOf: (of) => lossesOfFirstRows(withWeights(first, of), validationRows, TRIAL_ROWS_MAX),
    }),
    ...validate(next, first, validationRows),
    ...(restoredFor !== undefined && { restoredFor }),
    aggregator: settings.aggregator,
    trimmed,
    contributions,
    step: arrowTo(weights),
    ...(shortRounds && { shortRounds }),
  };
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
    conclude: (ctx, agreed, answers) => conclude(ctx, agreed, answers, { first, heldOut, assumedAttackers }),
    announce(ctx, { step: round, value }) {
      const updates = value.contributions.length;
      emit(ctx, "federated.round_committed", { round, updates, aggregator: value.aggregator });
    },
  };
}
