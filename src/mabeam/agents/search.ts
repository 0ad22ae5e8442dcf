/**
 * Hyperparameter search by coordinate steps. Now and then an agent tries one step on copies of its own model, and
 * proposes it only if the validation loss falls by more than chance. The team's vote then decides.
 *
 * A step that helped is tried again; after a failure the agent takes the next one, and tries less and less often.
 */

import type { Context } from "#beam/kernel/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import { type Comparison, isPending, type Optimiser, verdictOf } from "#ml/learning/index.ts";
import { localView, proposeAsync } from "../coordination/index.ts";
import { MAX_LEARNING_RATE } from "../platform/model/hyperparameters.ts";
import { publishAsAgent } from "../platform/model/publish.ts";
import { isKnownHarm, isRunning, TUNING, TUNING_BUGS } from "../tuning/model/index.ts";
import { observeSoloTrial } from "../tuning/processes/evidence-log.ts";
import { loopView } from "../tuning/processes/node/view.ts";
import {
  changeOf,
  checkValue,
  isUndecidedOrPending,
  type VariablesState,
  type VariableValue,
  variableOf,
  variablesOf,
} from "../variables/index.ts";
import type { AgentState, Candidate, PlatformAgentSpec, TrialResult } from "./agent-state.ts";
import { compareUntimed, optionsOf, optionsWith, postponed, roundTo2Digits } from "./core/index.ts";
import { queueJob } from "./jobs.ts";
import { roleOf } from "./role.ts";
import { observeAgentStep } from "./step-record.ts";

/** Momentum m averages over 1 / (1 − m) steps; this multiplies that horizon. */
export function scaleHorizon(momentum: number, factor: number): number {
  return Math.max(0, Math.round(100 * (1 - (1 - momentum) / factor)) / 100);
}

type SearchStep = readonly [variable: string, step: (value: never) => VariableValue];

/** Agents widen the network up to here. A vote sees the loss, but not what a wider network costs. */
export const SEARCHED_UNITS_MAX = 64;

const TRAINING_STEPS: readonly (readonly [variable: string, step: (value: number) => number])[] = [
  ["learning_rate", (rate) => roundTo2Digits(rate * 3)],
  ["momentum", (momentum) => scaleHorizon(momentum, 2.5)],
  ["batch_size", (size) => Math.round(size / 2)],
  ["learning_rate", (rate) => roundTo2Digits(rate / 2)],
  ["momentum", (momentum) => scaleHorizon(momentum, 1 / 2.5)],
  ["batch_size", (size) => size * 2],
];

const OTHER_OPTIMISER: SearchStep = ["optimiser", (name: Optimiser) => (name === "sgd" ? "adam" : "sgd")];
const WIDER: SearchStep = [
  "hidden_units",
  (units: number) => Math.max(units, Math.min(SEARCHED_UNITS_MAX, 2 * units)),
];

/** The optimiser decides which other values are good, so it is tried before each other step. */
const ALL_STEPS = [...TRAINING_STEPS, WIDER].flatMap((step) => [OTHER_OPTIMISER, step]);

function searchStepsOf({ config }: PlatformAgentSpec): readonly SearchStep[] {
  return config.network === undefined ? TRAINING_STEPS : ALL_STEPS;
}

/** Agents begin at different places in the list. */
export function firstStepOf(spec: PlatformAgentSpec): number {
  return (spec.config.network === undefined ? spec.index : 2 * spec.index) % searchStepsOf(spec).length;
}

/** A trial that raises the loss by this many millionths of a nat is unstable. */
const UNSTABLE_SCORE = -500_000;

const EAGER_AGENTS = 3;
const EAGER_TASKS = 4;

/** Of many trials some look better by luck, so a proposer needs more evidence than a voter. */
const PROPOSAL_MARGINS = 1.5;

/**
 * For so long after the data have changed, an agent tries a step after every task. The best values are then different for
 * only a few seconds, so it proposes a likely gain, and leaves the proof to the team's pooled trial.
 */
const AFTER_DRIFT = { forUs: 8_000_000, margins: 0.5 } as const;

function isAfterDrift(ctx: Context, { validationRows }: AgentState): boolean {
  return validationRows !== undefined && ctx.now() - validationRows.sinceUs < AFTER_DRIFT.forUs;
}

function atNextTask(state: AgentState): AgentState {
  return { ...state, trials: { ...state.trials, dueTask: state.learnt.tasks + 1 } };
}

/** Begins a trial, if this is a good moment for one. */
export function startTrial(ctx: Context, before: AgentState): AgentState {
  const view = localView(ctx);
  const options = optionsOf(before);
  if (before.isSuspended || options === undefined || !isQuiet(view, before)) return retryLater(ctx, before);
  const next = candidateOf(view, before);
  const when = next && whenToTry(ctx, next);
  if (when === "later") return atNextTask(before);
  if (when === "never") return failed(ctx, before);
  const chosen = next && roleOf(ctx).beforeTrial?.(ctx, before, next);
  const { agent: state, candidate } = chosen ?? { agent: before, candidate: next };
  const proposed = candidate && optionsWith(options, candidate.variable, candidate.value);
  if (candidate === undefined || proposed === undefined) return failed(ctx, state);
  const comparison = compareUntimed(ctx, state, options, proposed);
  if (isPending(comparison)) return atNextTask(state);
  const raisesLearningRate = proposed.learningRate > options.learningRate;
  const result = { kind: "trial", candidate, comparison, raisesLearningRate, opened: view.opened } as const;
  return queueJob(ctx, state, comparison.flops, result);
}

/** Tells the roles, the metrics and the event store of a trial that is over. */
export function reportTrial(ctx: Context, before: AgentState, result: TrialResult): AgentState {
  const state = roleOf(ctx).afterTrial?.(ctx, before, result) ?? before;
  const { candidate, comparison } = result;
  const { variable, value } = candidate;
  const verdict = verdictOf(comparison);
  const score = comparison.kind === "scored" ? comparison.score : 0;
  observeAgentStep(ctx, state, { kind: "tried", variable, value, verdict });
  record(ctx, "agent.trial_finished", { agent: state.spec.id, variable, value, score, verdict });
  return publishAsAgent(ctx, state, "agent.trial_finished", { variable, value, score, verdict });
}

function isWorthProposing(comparison: Comparison, margins = PROPOSAL_MARGINS): boolean {
  return comparison.kind === "scored" && comparison.score > margins * comparison.margin;
}

export function finishTrial(ctx: Context, state: AgentState, result: TrialResult): AgentState {
  const next = reportTrial(ctx, state, result);
  observeSoloTrial(ctx, state.spec.id, result);
  const { candidate, comparison } = result;
  const proposer = state.spec.id;
  const score = comparison.kind === "scored" ? comparison.score : 0;
  if (state.isSuspended) return postponed(ctx, next, next.trials);
  if (score <= UNSTABLE_SCORE && result.raisesLearningRate) {
    const changes = [{ variable: MAX_LEARNING_RATE, value: roundTo2Digits(Number(candidate.value) / 2) }];
    proposeAsync(ctx, { changes, proposer });
  }
  const margins = isAfterDrift(ctx, state) ? AFTER_DRIFT.margins : PROPOSAL_MARGINS;
  if (!isWorthProposing(comparison, margins)) return failed(ctx, next);
  // Not if another proposal was opened meanwhile: two steps at once may overshoot.
  if (localView(ctx).opened === result.opened) proposeAsync(ctx, { changes: [candidate], proposer });
  return retryLater(ctx, { ...next, trials: { ...next.trials, failures: 0 } });
}

/** The initial values are a guess, so the first agents try again after every task until a step fails. */
export function retryLater(ctx: Context, state: AgentState): AgentState {
  const { spec, learnt, trials } = state;
  const isEager = spec.index < EAGER_AGENTS && learnt.tasks < EAGER_TASKS && trials.failures === 0;
  return isEager || isAfterDrift(ctx, state) ? atNextTask(state) : postponed(ctx, state, trials);
}

/** No vote or trial is under way, and the agent trains with the newest versions. */
function isQuiet(view: VariablesState, { learnt, jobs }: AgentState): boolean {
  if (jobs.some(({ result }) => result.kind === "trial")) return false;
  if (view.proposals.some(({ state }) => isUndecidedOrPending(state))) return false;
  return variablesOf(view).every(({ spec, version }) => learnt.applied[spec.name]?.version === version);
}

function candidateOf(view: VariablesState, { spec, trials }: AgentState): Candidate | undefined {
  const [name = "", step] = searchStepsOf(spec)[trials.factor] ?? [];
  const variable = variableOf(view, name);
  if (variable === undefined || step === undefined || variable.isFrozen) return undefined;
  const limit = name === "learning_rate" ? variableOf(view, MAX_LEARNING_RATE)?.value : undefined;
  const stepped = step(variable.value as never);
  const value = limit === undefined ? stepped : Math.min(Number(stepped), Number(limit));
  if (value === variable.value || !checkValue(variable.spec, value).ok) return undefined;
  const last = view.proposals.at(-1);
  const rejected = last?.state === "rejected" ? changeOf(last, name) : undefined;
  if ((rejected?.proposedValue ?? rejected?.value) === value) return undefined;
  return { variable: name, value, baseVersion: variable.version };
}

function failed(ctx: Context, state: AgentState): AgentState {
  const { factor, failures } = state.trials;
  const next = (factor + 1) % searchStepsOf(state.spec).length;
  if (isAfterDrift(ctx, state)) return atNextTask({ ...state, trials: { ...state.trials, factor: next } });
  const trials = { ...state.trials, factor: next, failures: failures + 1 };
  return postponed(ctx, state, trials);
}

/** A candidate waits while the team judges another change of the training, and is dropped if it was rolled back before. */
function whenToTry(ctx: Context, { variable, value }: Candidate): "now" | "later" | "never" {
  const view = loopView(ctx);
  if (view[TUNING].trials.some((one) => isRunning(one) && one.source === "training")) return "later";
  return isKnownHarm(view, { [variable]: value }) && !ctx.hasDefect(TUNING_BUGS.forgetsHarm)
    ? "never"
    : "now";
}
