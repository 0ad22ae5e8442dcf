/**
 * A learning agent's search for a better learning rate. Occasionally it multiplies the rate by a factor, measures the result on its
 * own model, and proposes it only if the improvement is statistically significant.
 *
 * A factor that has helped is tried again; otherwise the next one is tried. After failures the agent backs off.
 */

import type { Context } from "#beam/kernel/index.ts";
import { record } from "#foundation/telemetry/index.ts";
import { verdictOf } from "#ml/learning/index.ts";
import { localView, proposeAsync } from "../../coordination/index.ts";
import {
  changeOf,
  isUndecidedOrPending,
  type Variable,
  type VariablesState,
  variableOf,
} from "../../variables/index.ts";
import { askForTurn } from "./experiment-turn.ts";
import { type LearnerState, optionsOf, type Trials } from "./learner-state.ts";
import { compare } from "./voting.ts";

const RATE = "learning_rate";

/** Factors in the order in which they are tried. */
const FACTORS = [3, 1 / 3, 1.8, 1 / 1.8] as const;

/** The pause between experiments grows with failures up to this many times its length. */
const PATIENCE_MAX = 4;

/** An agent that hears nothing about its turn asks again after this many tasks. */
const TURN_PATIENCE = 4;

/** Asks for the turn to experiment, or begins at once where there are no turns. */
export function beginTrial(ctx: Context, state: LearnerState): LearnerState {
  if (state.isSuspended) return state;
  if (!askForTurn(ctx, state.spec.id, RATE)) return tryCandidate(ctx, state);
  return { ...state, trials: { ...state.trials, dueTask: state.learnt.tasks + TURN_PATIENCE } };
}

/** Tries another learning rate if this is a good moment for it. */
export function tryCandidate(ctx: Context, state: LearnerState): LearnerState {
  const options = optionsOf(state);
  const view = localView(ctx);
  const variable = variableOf(view, RATE);
  if (state.isSuspended || options === undefined || variable === undefined) return state;
  const applied = state.learnt.applied[RATE];
  const isBusy = view.proposals.some(
    (proposal) => isUndecidedOrPending(proposal.state) && changeOf(proposal, RATE) !== undefined,
  );
  if (isBusy || variable.isFrozen || applied?.version !== variable.version)
    return postponed(ctx, state, state.trials);
  const candidate = candidateFor(variable, options.learningRate, FACTORS[state.trials.factor] ?? 1);
  if (candidate === undefined || wasRejected(view, variable, candidate)) return failed(ctx, state);
  const comparison = compare(ctx, state, options, { ...options, learningRate: candidate });
  const verdict = verdictOf(comparison);
  const score = comparison.kind === "scored" ? comparison.score : 0;
  record(ctx, "agent.tried", {
    agent: state.spec.id,
    candidate,
    learningRate: options.learningRate,
    score,
    verdict,
  });
  if (verdict !== "better") return failed(ctx, state);
  const { version: baseVersion } = applied;
  const changes = [{ variable: RATE, value: candidate, baseVersion }];
  proposeAsync(ctx, { changes, proposer: state.spec.id });
  return postponed(ctx, state, { ...state.trials, failures: 0 });
}

/** The value times the factor, within the bounds and rounded to two significant digits; undefined if that changes nothing. */
export function candidateFor({ spec }: Variable, value: number, factor: number): number | undefined {
  if (spec.type !== "float") return undefined;
  const candidate = Math.min(Math.max(roundTo2Digits(value * factor), spec.min), spec.max);
  return candidate === value ? undefined : candidate;
}

/** People read 0.018, not 0.018000000000000002. Powers of ten by repeated products: the same bits in every engine. */
export function roundTo2Digits(value: number): number {
  let scale = 1;
  while (value * scale < 10) scale *= 10;
  return Math.round(value * scale) / scale;
}

/** True when the cluster has already refused this value for the version at hand. */
function wasRejected(view: VariablesState, variable: Variable, candidate: number): boolean {
  return view.proposals.some((proposal) => {
    const change = proposal.state === "rejected" ? changeOf(proposal, RATE) : undefined;
    return change?.baseVersion === variable.version && change.value === candidate;
  });
}

function failed(ctx: Context, state: LearnerState): LearnerState {
  const { factor, failures } = state.trials;
  const trials = { ...state.trials, factor: (factor + 1) % FACTORS.length, failures: failures + 1 };
  return postponed(ctx, state, trials);
}

/** Schedules the next experiment with random jitter, so that agents take turns. */
export function postponed<S extends LearnerState>(ctx: Context, state: S, trials: Trials): S {
  const { id, config } = state.spec;
  const patience = Math.min(PATIENCE_MAX, 1 + Math.floor(trials.failures / FACTORS.length));
  const pause = ctx.drawBetween(`agent:${id}`, 1, 2 * config.trialEveryTasks) * patience;
  return { ...state, trials: { ...trials, dueTask: state.learnt.tasks + pause } };
}
