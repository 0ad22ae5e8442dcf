/**
 * Training, model sharing and validation of a platform agent, always for two models at once: its own and the control.
 *
 * Invariant: the control gets the same shard, the same number of examples, the same peer and the same faults. It differs
 * only in keeping the initial hyperparameters, so while no variable changes the two models are equal bit for bit.
 */

import { createPrng } from "#beam/base/index.ts";
import type { Context, Term } from "#beam/kernel/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import {
  averageWithPeer,
  flopsOfForward,
  type StepOptions,
  trainSteps,
  validationOf,
} from "#ml/learning/index.ts";
import { isScoreInDoubt } from "../platform/slo/training.ts";
import { trainingToken } from "../tuning/processes/agent/last-good.ts";
import type { AgentState, Track } from "./agent-state.ts";
import { endTask, getDataset, hasDrifted, optionsOf, takeModel } from "./core/index.ts";
import { queueJob } from "./jobs.ts";
import { roleOf } from "./role.ts";
import { validationPauseUs } from "./settings.ts";
import { observeAgentStep } from "./step-record.ts";

/** Seeded bug: every step is taken with a learning rate of 1e-12, so tasks finish and nothing is learnt. */
const LEARNS_NOTHING = "learning_rate_vanishes";

/** Computes a task. Its outcome counts when its virtual time has passed; see `finishTask`. */
export function startTask(ctx: Context, state: AgentState): AgentState {
  const options = optionsOf(state);
  if (
    state.isSuspended ||
    state.isHeld ||
    state.training !== null ||
    options === undefined ||
    state.data.tasks === 0
  )
    return state;
  const role = roleOf(ctx);
  if (role.ownsModel || role.mayTrain?.(ctx, state) === false) return state;
  const { spec, learnt } = state;
  const dataset = getDataset(ctx, spec.config.dataset);
  const seed = state.data.echoSeed ?? ctx.draw(`agent:${spec.id}`);
  // With nothing further loaded or bought, both cursors stay where they are.
  const isEchoed = state.data.tasks === 1 || role.echoesNext?.(ctx, state) === true;
  const budget = (learnt.tasks + 1) * spec.examplesPerTask;
  const train = ({ model, cursor, examples }: Track, settings: StepOptions) => {
    // What does not fill a batch is carried over to the next task.
    const steps = Math.floor((budget - examples) / settings.batchSize);
    const outcome =
      steps === 0
        ? { model, cursor, diverged: false as const, lossMean: learnt.lastLoss ?? 0, flops: 0 }
        : trainSteps(model, dataset, { steps, cursor, ...settings }, createPrng("task", seed));
    return {
      outcome: isEchoed ? { ...outcome, cursor } : outcome,
      steps,
      examples: examples + steps * settings.batchSize,
    };
  };
  const own = train(learnt, ctx.hasDefect(LEARNS_NOTHING) ? { ...options, learningRate: 1e-12 } : options);
  const twin = train(learnt.control, spec.initial);
  const control = { model: twin.outcome.model, cursor: twin.outcome.cursor, examples: twin.examples };
  const next: AgentState = {
    ...state,
    spec:
      own.steps === spec.config.stepsPerTask
        ? spec
        : { ...spec, config: { ...spec.config, stepsPerTask: own.steps } },
    training: own.outcome,
    pending: { examples: own.examples, control },
    gossip: null,
    data: isEchoed
      ? { tasks: state.data.tasks, echoSeed: seed }
      : { tasks: state.data.tasks - 1, echoSeed: null },
  };
  return queueJob(ctx, next, own.outcome.flops + twin.outcome.flops, { kind: "task" });
}

export function finishTask(ctx: Context, state: AgentState): AgentState {
  if (state.pending === null) return state;
  observeAgentStep(ctx, state, { kind: "trained", examples: state.pending.examples - state.learnt.examples });
  const trained = { ...state, learnt: { ...state.learnt, ...state.pending }, pending: null };
  // Sharing may have to wait, so it follows in `shareTask`.
  const next = endTask(ctx, trained);
  return roleOf(ctx).afterTask?.(ctx, next) ?? next;
}

/** The validation interval grows to 10 s, which is too long to notice a ruined model or its repair. */
const PAUSE_IN_DOUBT_US = 1_000_000;

/** Scores on other rows say nothing, so new rows are validated at once, and then at intervals that grow back to the usual one. */
function validateIfDue(ctx: Context, state: AgentState): void {
  const { validatedUs, validationRows, settings, spec } = state;
  const sinceUs = ctx.now() - validatedUs;
  const usualUs = validationPauseUs(settings, spec.teamSize);
  const pauseUs = validationRows ? Math.min(usualUs, (validatedUs - validationRows.sinceUs) / 2) : usualUs;
  const isEarly = settings.isValidationAdaptive && sinceUs >= PAUSE_IN_DOUBT_US && isScoreInDoubt(ctx, state);
  if (isEarly || sinceUs >= pauseUs || hasDrifted(ctx) !== validationRows?.isDrifted)
    ctx.send(ctx.self, "validate");
}

/** A task's averaging is over, has failed, or will not take place. The model is now the one that the agent goes on with. */
export function afterAveraging(ctx: Context, state: AgentState): AgentState {
  if (!roleOf(ctx).ownsModel) validateIfDue(ctx, state);
  return state;
}

/** The request that a peer answers with `modelsOf`. */
export const MODELS = "models";

export function modelsOf(state: AgentState): Term {
  const { agent, model, control } = state.learnt;
  return [MODELS, agent, model.weights, control.model.weights, trainingToken(state)];
}

/** Averages both models with the peer's, or neither. */
export function mergeModels(ctx: Context, state: AgentState, answer: readonly Term[]): AgentState {
  if (answer[4] !== trainingToken(state)) return state;
  const next = takeModel(state, [answer[1], state.gossip?.round, answer[2]]);
  if (next.learnt === state.learnt) return next;
  observeAgentStep(ctx, state, { kind: "averaged", peer: answer[1] as string });
  const { control } = next.learnt;
  const model = averageWithPeer(control.model, answer[3] as Float32Array);
  return { ...next, learnt: { ...next.learnt, control: { ...control, model } } };
}

/** Measures both models on the validation rows. */
export function validate(ctx: Context, state: AgentState): AgentState {
  const { spec, learnt } = state;
  const { tasks } = learnt;
  const heldOut = getDataset(ctx, spec.config.heldOut);
  const { evaluation, predictions } = validationOf(learnt.model, heldOut);
  const { accuracy, loss, rows } = evaluation;
  const controlAccuracy = validationOf(learnt.control.model, heldOut).evaluation.accuracy;
  record(ctx, "agent.evaluated", { agent: spec.id, accuracy, loss, tasks, rows });
  const isDrifted = hasDrifted(ctx);
  observeAgentStep(ctx, state, { kind: "validated", predictions, isDrifted: isDrifted === true });
  const hasNewRows = isDrifted !== undefined && isDrifted !== state.validationRows?.isDrifted;
  const next: AgentState = {
    ...state,
    ...(hasNewRows && {
      validationRows: { isDrifted, sinceUs: ctx.now() },
      // Steps that failed on the old rows may help on the new ones.
      trials: { ...state.trials, failures: 0, dueTask: tasks },
    }),
    learnt: { ...learnt, lastAccuracy: accuracy, validationLoss: loss, controlAccuracy },
    // A copy, because the memory of a process counts a shared array only once.
    predictions: predictions.slice(),
    validatedUs: ctx.now(),
  };
  const report = { accuracy, loss, controlAccuracy, tasks, ...(heldOut.targets && { metric: "r2" }) };
  const flops = flopsOfForward(learnt.model.shape, rows) + flopsOfForward(learnt.control.model.shape, rows);
  const queued = queueJob(ctx, next, flops, { kind: "validation", report });
  return roleOf(ctx).afterValidation?.(ctx, queued) ?? queued;
}
