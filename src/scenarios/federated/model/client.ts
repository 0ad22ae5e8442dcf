/**
 * The agents' side of FedAvg: adopt the global model, train a copy on the own shard, and send it back.
 *
 * Invariant: the agent's own model is always a committed global model, so the platform's pages show the federation's result.
 */

import { createPrng } from "#beam/base/index.ts";
import { type Context, isTagged } from "#beam/kernel/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import { getDataset, optionsOf, saveAgent } from "#mabeam/agents/core/index.ts";
import {
  type AgentRole,
  type AgentState,
  canComputeNow,
  computeFirst,
  computeThen,
  observeAgentStep,
  requestTrialIfDue,
  roleOf,
  roleState,
} from "#mabeam/platform/index.ts";
import { heldAnswer, type Request, requestIn, sendIfAnswer } from "#mabeam/rounds/index.ts";
import {
  type StepOptions,
  startBatches,
  trainSteps,
  WEIGHT_MAX,
  weightsAtWidth,
  withWeights,
} from "#ml/learning/index.ts";
import {
  behaviourOf,
  type GlobalModel,
  type RoundParameters,
  type Settings,
  type Update,
} from "./federation.ts";
import { FEDERATION, KEEPS_LOCAL_MODEL, STRAGGLE, WAITS_IN_LINE } from "./names.ts";
import { offeredModel, offerLastGood } from "./restore.ts";
import { onTrialRequest, startsFromOwnValues, takeTrialRequests, withTrialResults } from "./trial-client.ts";

type RoundRequest = Request<GlobalModel, Settings>;

/** A straggler's update is delayed by up to this many deadlines, so it misses most rounds. */
const STRAGGLER_DEADLINES = 3;
/** An update that begins later than this share of the deadline would be wasted. */
const LATEST_START = 0.75;
/** An agent that may not train yet tries again: a permit, a bought slot or an invocation seldom comes at the moment of a request. */
const RETRY_US = 50_000;
/** As the Agents page calls it. */
const SERVER = "the federation server";
const TRY_AGAIN = "federation_try_again";

type Attempt = { readonly request: RoundRequest; readonly waitedUs: number };

/** Live: the id of the last request. Saved: the round whose global model the agent holds. */
const HELD = roleState<string, number>("held");

export function shardName(index: number): string {
  return `federated/${index}`;
}

/** The round whose global model the agent holds; undefined before its first. */
export function heldRound({ learnt }: AgentState): number | undefined {
  return HELD.saved(learnt);
}

export function isUpdate({ result }: AgentState["jobs"][number]): boolean {
  return result.kind === "role" && [FEDERATION, STRAGGLE].some((tag) => isTagged(result.message, tag));
}

export function clientRole(parameters: RoundParameters, shardCount: number): AgentRole {
  return {
    // The platform's votes use the agent's dataset too, and must not see more than its shard.
    onStart(ctx, agent) {
      const { spec, learnt } = agent;
      const dataset = shardName(spec.index % shardCount);
      const source = createPrng("first pass", ctx.draw(`agent:${spec.id}`));
      const cursor = startBatches(getDataset(ctx, dataset).rows, source);
      return {
        ...agent,
        spec: { ...spec, config: { ...spec.config, dataset } },
        learnt: { ...learnt, cursor },
      };
    },
    ownsModel: true,
    // Adam starts afresh in each round, so its steps never get small. It wins a short trial, and ends less accurate.
    beforeTrial: (_ctx, agent, candidate) => ({
      agent,
      candidate: candidate.value === "adam" ? undefined : candidate,
    }),
    // Until the next request the agent holds the model of no particular round.
    afterRestore: (_ctx, agent, proposal) =>
      HELD.withSaved(offerLastGood(agent, proposal, heldRound(agent) ?? 0), 0),
    onMessage(ctx, message, agent) {
      if (sendIfAnswer(ctx, FEDERATION, message)) {
        observeAgentStep(ctx, agent, { kind: "sent", peer: SERVER, what: "its update" });
        return agent;
      }
      if (isTagged(message, STRAGGLE)) {
        const longestUs = Math.round(STRAGGLER_DEADLINES * parameters.roundDeadlineMs * 1_000);
        ctx.sendAfter(ctx.drawBetween(`agent:${agent.spec.id}`, 0, longestUs), ctx.self, message[1]);
        return agent;
      }
      if (isTagged(message, TRY_AGAIN)) {
        const attempt = message[1] as Attempt;
        return HELD.live(agent) === attempt.request.id ? sendUpdate(ctx, agent, attempt, parameters) : agent;
      }
      const request = requestIn<GlobalModel, Settings>(FEDERATION, message);
      if (request === undefined) return onTrialRequest(message, agent);
      if (HELD.live(agent) === request.id || request.step < (heldRound(agent) ?? 0)) return agent;
      const adopted = withTrialResults(adopt(ctx, agent, request), request.value.trialResults);
      return takePart(ctx, adopted, request, parameters);
    },
  };
}

/** The server has validated this very model, so the agent takes over its figures. */
function adopt(ctx: Context, agent: AgentState, { id, step, value }: RoundRequest): AgentState {
  const { learnt, spec } = agent;
  const { weights, accuracy, loss, controlAccuracy, predictions } = value;
  const model = withWeights(learnt.model, weights);
  record(ctx, "agent.evaluated", {
    agent: spec.id,
    accuracy,
    loss,
    tasks: learnt.tasks,
    rows: predictions.length,
  });
  observeAgentStep(ctx, agent, { kind: "received", peer: SERVER, what: "the global model" });
  observeAgentStep(ctx, agent, { kind: "validated", predictions, isDrifted: false });
  const adopted = {
    ...agent,
    predictions,
    learnt: {
      ...learnt,
      model,
      control: { ...learnt.control, model: withWeights(model, value.control ?? weights) },
      lastAccuracy: accuracy,
      validationLoss: loss,
      controlAccuracy,
    },
  };
  return HELD.withSaved(HELD.withLive(adopted, id), step);
}

function takePart(
  ctx: Context,
  agent: AgentState,
  request: RoundRequest,
  setup: RoundParameters,
): AgentState {
  const isDropout =
    ctx.drawBetween(`agent:${agent.spec.id}`, 0, 9_999) < 100 * request.settings.dropoutPercent;
  return isDropout ? agent : sendUpdate(ctx, agent, { request, waitedUs: 0 }, setup);
}

function sendUpdate(
  ctx: Context,
  agent: AgentState,
  { request, waitedUs }: Attempt,
  setup: RoundParameters,
): AgentState {
  const { localTrials, roundDeadlineMs } = setup;
  const { spec, learnt } = agent;
  const options = optionsOf(agent);
  // On a slow node it skips rounds instead of queueing them, which also leaves time for its other jobs.
  if (agent.isSuspended || agent.jobs.some(isUpdate)) return agent;
  const roles = roleOf(ctx);
  if (options === undefined || roles.mayTrain?.(ctx, agent) === false) {
    if (waitedUs + RETRY_US <= LATEST_START * roundDeadlineMs * 1_000)
      ctx.sendAfter(RETRY_US, ctx.self, [TRY_AGAIN, { request, waitedUs: waitedUs + RETRY_US }]);
    return agent;
  }
  const behaviour = behaviourOf(spec.index, spec.teamSize, request.settings);
  const isPoisoned = behaviour.includes("poisoned");
  const { own, update, flops } = trainUpdate(ctx, agent, request.value, { ...setup, options, isPoisoned });
  const trained = {
    ...learnt,
    ...(ctx.hasDefect(KEEPS_LOCAL_MODEL) && { model: own.model }),
    cursor: own.cursor,
    tasks: learnt.tasks + 1,
    steps: learnt.steps + own.steps,
    examples: learnt.examples + own.steps * options.batchSize,
    lastLoss: own.diverged ? null : own.lossMean,
  };
  const [asked, trialRequests] = takeTrialRequests(agent);
  const lastGood = offeredModel(agent, request.step, request.value);
  const payload = {
    ...update,
    ...(lastGood && { lastGood }),
    ...(trialRequests.length > 0 && { trialRequests }),
  };
  const answer = heldAnswer(FEDERATION, request, spec.id, payload);
  const next = behaviour.includes("straggler") ? [STRAGGLE, answer] : answer;
  if (!canComputeNow(ctx, agent, flops, next)) return agent;
  saveAgent(ctx, trained);
  observeAgentStep(ctx, agent, { kind: "trained", examples: trained.examples - learnt.examples });
  // An update has the shortest deadline of an agent's jobs.
  const compute = ctx.hasDefect(WAITS_IN_LINE) ? computeThen : computeFirst;
  const queued = compute(ctx, { ...asked, learnt: trained }, flops, next);
  if (localTrials) requestTrialIfDue(ctx, queued);
  return roles.afterTask?.(ctx, queued) ?? queued;
}

/** Trains the global model and each model that is compared with it, all on the same examples. */
function trainUpdate(
  ctx: Context,
  agent: AgentState,
  { control: globalControl, baseline, trial }: GlobalModel,
  setup: RoundParameters & { readonly options: StepOptions; readonly isPoisoned: boolean },
) {
  const { options, isPoisoned, poisonFactor, localSteps } = setup;
  const { spec, learnt } = agent;
  const shard = getDataset(ctx, spec.config.dataset);
  const seed = ctx.draw(`agent:${spec.id}`);
  // The held model has no velocity, so the optimiser starts afresh in each round.
  const train = (model: typeof learnt.model, settings: StepOptions) => {
    // A round has a budget of examples, as a task has. Otherwise a larger batch would win every trial by training more.
    const steps = Math.max(1, Math.floor((localSteps * spec.initial.batchSize) / settings.batchSize));
    const local = trainSteps(
      model,
      shard,
      { ...settings, steps, cursor: learnt.cursor },
      createPrng("task", seed),
    );
    const { shape, weights } = local.model;
    const start = (): Float32Array => weightsAtWidth(shape, model.weights, shape.hidden);
    return { ...local, steps, sent: isPoisoned ? flipped(start(), weights, poisonFactor) : weights };
  };
  const own = train(learnt.model, options);
  const isControlEqual = globalControl === null && isSameTraining(options, spec.initial);
  const control = isControlEqual ? undefined : train(learnt.control.model, spec.initial);
  const challenger =
    trial && startsFromOwnValues(agent, trial)
      ? train(withWeights(learnt.model, trial.challenger), trial.proposed)
      : undefined;
  const update: Update = {
    weights: own.sent,
    control: control?.sent ?? null,
    rows: shard.rows,
    isPoisoned,
    // The baseline costs no virtual time, so the run takes the same course with and without it.
    ...(baseline && { baseline: train(withWeights(learnt.model, baseline), options).sent }),
    ...(challenger && { challenger: challenger.sent }),
  };
  return { own, update, flops: own.flops + (control?.flops ?? 0) + (challenger?.flops ?? 0) };
}

function isSameTraining(a: StepOptions, b: StepOptions): boolean {
  return (
    a.learningRate === b.learningRate &&
    a.momentum === b.momentum &&
    a.batchSize === b.batchSize &&
    a.optimiser === b.optimiser &&
    a.hiddenUnits === b.hiddenUnits &&
    !a.weightDecay
  );
}

/**
 * The attack: the honest update, scaled and with its sign flipped. Clamped, because models must stay finite. It does not adapt
 * to the aggregation rule, and attackers report their shard size honestly.
 */
function flipped(global: Float32Array, local: Float32Array, factor: number): Float32Array {
  return global.map((weight, at) =>
    Math.max(-WEIGHT_MAX, Math.min(WEIGHT_MAX, weight - factor * ((local[at] as number) - weight))),
  );
}
