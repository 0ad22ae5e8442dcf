/**
 * Hyperparameter search by coordinate steps. Now and then an agent tries one step on copies of its own model, and
 * proposes it only if the validation loss falls by more than chance. The team's vote then decides.
 *
 * A step that helped is tried again; after a failure the agent takes the next one, and tries less and less often.
 */

import type { Context } from "../../../engine/kernel/index.ts";
import { record } from "../../../platform/foundation/telemetry/index.ts";
import {
  compare,
  optionsOf,
  optionsWith,
  postponed,
  roundTo2Digits,
} from "../../../platform/mabeam/agents/index.ts";
import { localView, proposeAsync } from "../../../platform/mabeam/coordination/index.ts";
import { verdictOf } from "../../../platform/mabeam/learning/index.ts";
import {
  changeOf,
  checkValue,
  isUndecidedOrPending,
  type VariablesState,
  variableOf,
  variablesOf,
} from "../../../platform/mabeam/variables/index.ts";
import type { AgentState } from "./agent-state.ts";
import { MAX_LEARNING_RATE } from "./hyperparameters.ts";
import { publishAsAgent } from "./publish.ts";

/** Momentum m averages over 1 / (1 − m) steps; this multiplies that horizon. */
function scaleHorizon(momentum: number, factor: number): number {
  return Math.max(0, Math.round(100 * (1 - (1 - momentum) / factor)) / 100);
}

export const SEARCH_STEPS: readonly (readonly [variable: string, step: (value: number) => number])[] = [
  ["learning_rate", (rate) => roundTo2Digits(rate * 3)],
  ["momentum", (momentum) => scaleHorizon(momentum, 2.5)],
  ["batch_size", (size) => Math.round(size / 2)],
  ["learning_rate", (rate) => roundTo2Digits(rate / 2)],
  ["momentum", (momentum) => scaleHorizon(momentum, 1 / 2.5)],
  ["batch_size", (size) => size * 2],
];

/** A trial that raises the loss by this many millionths of a nat is unstable. */
const UNSTABLE_SCORE = -500_000;

/** Of many trials some look better by luck, so a proposer needs more evidence than a voter. */
const PROPOSAL_MARGINS = 1.5;

export type Candidate = { readonly variable: string; readonly value: number; readonly baseVersion: number };

/** Runs one trial. If it succeeds, `["propose", Candidate]` reaches the agent when the trial's virtual time is over. */
export function runTrial(ctx: Context, state: AgentState): AgentState {
  const view = localView(ctx);
  const options = optionsOf(state);
  if (state.isSuspended || options === undefined || !isQuiet(view, state))
    return postponed(ctx, state, state.trials);
  const candidate = candidateOf(view, state.trials.factor);
  const proposed = candidate && optionsWith(options, candidate.variable, candidate.value);
  if (candidate === undefined || proposed === undefined) return failed(ctx, state);
  const { variable, value } = candidate;
  const comparison = compare(ctx, state, options, proposed);
  const verdict = verdictOf(comparison);
  const score = comparison.kind === "scored" ? comparison.score : 0;
  record(ctx, "agent.trial_finished", { agent: state.spec.id, variable, value, score, verdict });
  const next = publishAsAgent(ctx, state, "agent.trial_finished", { variable, value, score, verdict });
  if (score <= UNSTABLE_SCORE && proposed.learningRate > options.learningRate) {
    const changes = [{ variable: MAX_LEARNING_RATE, value: roundTo2Digits(value / 2) }];
    proposeAsync(ctx, { changes, proposer: state.spec.id });
  }
  if (comparison.kind !== "scored" || score <= PROPOSAL_MARGINS * comparison.margin) return failed(ctx, next);
  ctx.send(ctx.self, ["propose", candidate, view.opened]);
  return postponed(ctx, next, { ...next.trials, failures: 0 });
}

/** Proposes the result of a trial, unless another proposal was opened meanwhile: two steps at once may overshoot. */
export function proposeCandidate(
  ctx: Context,
  state: AgentState,
  candidate: Candidate,
  opened: number,
): void {
  if (localView(ctx).opened === opened) proposeAsync(ctx, { changes: [candidate], proposer: state.spec.id });
}

/** No vote is under way, and the agent trains with the newest versions. */
function isQuiet(view: VariablesState, { learnt }: AgentState): boolean {
  if (view.proposals.some(({ state }) => isUndecidedOrPending(state))) return false;
  return variablesOf(view).every(({ spec, version }) => learnt.applied[spec.name]?.version === version);
}

function candidateOf(view: VariablesState, stepIndex: number): Candidate | undefined {
  const [name = "", step] = SEARCH_STEPS[stepIndex] ?? [];
  const variable = variableOf(view, name);
  if (variable === undefined || step === undefined || variable.isFrozen) return undefined;
  const limit = name === "learning_rate" ? variableOf(view, MAX_LEARNING_RATE)?.value : undefined;
  const value = Math.min(step(Number(variable.value)), Number(limit ?? Number.POSITIVE_INFINITY));
  if (value === variable.value || !checkValue(variable.spec, value).ok) return undefined;
  const last = view.proposals.at(-1);
  if (last?.state === "rejected" && changeOf(last, name)?.value === value) return undefined;
  return { variable: name, value, baseVersion: variable.version };
}

function failed(ctx: Context, state: AgentState): AgentState {
  const { factor, failures } = state.trials;
  const trials = { ...state.trials, factor: (factor + 1) % SEARCH_STEPS.length, failures: failures + 1 };
  return postponed(ctx, state, trials);
}
