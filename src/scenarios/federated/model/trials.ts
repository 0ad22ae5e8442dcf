/**
 * Trial federations: how a change of hyperparameters is measured.
 *
 * Training on one skewed shard makes a copy of the global model worse on the validation rows, so a comparison of such copies
 * prefers whatever learns least. Only the aggregate shows what a value does. An agent therefore asks for a trial with its next
 * update; for some rounds all agents also train a challenger with the proposed values, and the server aggregates it by the same rule.
 *
 * Invariant: the challenger starts from the global model, and gets the same agents, examples and attack. It never replaces it.
 */

import type { Plain } from "#mabeam/agents/core/index.ts";
import type { StepOptions } from "#ml/learning/index.ts";

/** After a single round, the smaller step wins merely by having less noise. */
const TRIAL_ROUNDS = 3;
/** A result serves for so many rounds: long enough for a proposal and its vote. */
const RESULT_ROUNDS = 8;

export type TrialRequest = {
  readonly current: Plain<StepOptions>;
  readonly proposed: Plain<StepOptions>;
  /** A vote has a deadline, so it goes before the agents' own search. */
  readonly isForVote: boolean;
};

export type Trial = TrialRequest & { readonly challenger: Float32Array; readonly roundsLeft: number };

/** The losses of the global model and of the challenger on each validation row. */
export type TrialResult = {
  readonly key: string;
  readonly round: number;
  readonly current: Float32Array;
  readonly proposed: Float32Array;
};

/** Both are absent until an agent has asked for a trial. */
export type Trials = { readonly trial?: Trial; readonly trialResults?: readonly TrialResult[] };

export function keyOfOptions(options: StepOptions): string {
  const { learningRate, momentum, batchSize, weightDecay = 0, optimiser, hiddenUnits } = options;
  return [learningRate, momentum, batchSize, weightDecay, optimiser, hiddenUnits].join();
}

export function keyOfTrial({ current, proposed }: Pick<TrialRequest, "current" | "proposed">): string {
  return `${keyOfOptions(current)} to ${keyOfOptions(proposed)}`;
}

interface ClosedRound {
  readonly round: number;
  readonly weights: Float32Array;
  /** Undefined if the agents have not trained it, as after a change of the current values. */
  readonly challenger: Float32Array | undefined;
  readonly requests: readonly TrialRequest[];
  lossesOf(weights: Float32Array): Float32Array;
}

export function advanceTrials({ trial, trialResults = [] }: Trials, closed: ClosedRound): Trials {
  const { round, weights, challenger, requests, lossesOf } = closed;
  const results = trialResults.filter((result) => round - result.round < RESULT_ROUNDS);
  const advanced = trial && challenger && { ...trial, challenger, roundsLeft: trial.roundsLeft - 1 };
  if (advanced?.roundsLeft === 0) {
    const losses = { current: lossesOf(weights), proposed: lossesOf(advanced.challenger) };
    results.push({ key: keyOfTrial(advanced), round, ...losses });
  }
  const running = advanced?.roundsLeft === 0 ? undefined : advanced;
  const open = requests.filter((request) => results.every(({ key }) => key !== keyOfTrial(request)));
  const next = nextTrial(running, open, weights);
  return { ...(next && { trial: next }), ...(results.length > 0 && { trialResults: results }) };
}

/**
 * The running trial, unless a vote waits for another; otherwise the one that most agents ask for. Only one runs at a time, so
 * a vote on an untried value takes about five rounds, as does each amendment. A proposal's `deadlineMs` must allow for that.
 */
function nextTrial(
  running: Trial | undefined,
  requests: readonly TrialRequest[],
  weights: Float32Array,
): Trial | undefined {
  const forVotes = requests.filter(({ isForVote }) => isForVote);
  const due = forVotes.length > 0 ? forVotes : requests;
  const askingFor = (one: TrialRequest): number =>
    due.filter((other) => keyOfTrial(other) === keyOfTrial(one)).length;
  if (running !== undefined && (forVotes.length === 0 || askingFor(running) > 0)) return running;
  const [wanted] = due.toSorted((a, b) => askingFor(b) - askingFor(a));
  return wanted && { ...wanted, challenger: weights, roundsLeft: TRIAL_ROUNDS };
}
