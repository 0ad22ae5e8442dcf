/** The course of a training: which job follows the replicated state, and what follows a job's results. It knows no process. */

import type { VariablesState } from "#mabeam/variables/index.ts";
import {
  addHistograms,
  addLosses,
  beginRound,
  bestRounds,
  chooseSplits,
  type Histograms,
  isGrown,
  meanLoss,
  modelOf,
} from "#ml/boosting/index.ts";
import { type Agreed, type Change, type Fit, openFit } from "./machine.ts";
import { hyperparametersOf, isSameValues, type Tuned } from "./parameters.ts";
import type { Answer, Committed, Job, Results } from "./protocol.ts";
import { isWorthProposing, nextCandidate } from "./search.ts";
import type { FitSpec, TrainingData } from "./training-data.ts";
import { trialRowsOf } from "./trials.ts";
import { votedIn } from "./variables.ts";

/** `parents` are the histograms that the job's are subtracted from. */
export type Work = { readonly job: Job; readonly parents: Histograms | null };

export type Next = Work | { readonly change: Change };

/** The first thing to do after a step. Undefined while the variables are not known. */
export function firstAfter(data: TrainingData, agreed: Agreed, view: VariablesState): Next | undefined {
  const fit = openFit(agreed);
  const voted = votedIn(view);
  if (voted === undefined) return undefined;
  const { values, version } = voted;
  if (fit === null) {
    const candidate = candidateFor(data, agreed, values);
    if (candidate !== undefined) return { job: { kind: "trial", candidate, current: values }, parents: null };
  }
  const isOutdated =
    fit === null ||
    (agreed.phase === "fit" && version > fit.version && !isSameValues(values, fit.hyperparameters));
  if (isOutdated) {
    const patience = data.task.validation.length > 0 ? data.parameters.patience : 0;
    const hyperparameters = { ...hyperparametersOf(data.parameters, values), patience };
    return {
      change: { kind: "begin", fit: newFit(data, { hyperparameters, isRefit: false }, agreed, version) },
    };
  }
  const committed = committedOf(fit);
  const job: Job =
    agreed.phase === "test"
      ? { kind: "test", fit: committed, rounds: bestRounds(fit.hyperparameters, fit.validationLosses) }
      : { kind: "histograms", fit: committed, growth: beginRound(data.trainingOf(fit), fit.model.trees) };
  return { job, parents: null };
}

function candidateFor(data: TrainingData, { trials }: Agreed, values: Tuned) {
  const { task, parameters } = data;
  return nextCandidate(trials, values, {
    trials: task.validation.length > 0 ? parameters.tuningTrials : 0,
    rounds: parameters.boostingRounds,
    isSampled: 2 * trialRowsOf(data) < task.train.length,
  });
}

function newFit(data: TrainingData, spec: FitSpec, { step }: Agreed, version: number): Fit {
  const model = modelOf(data.trainingOf(spec), []);
  return { ...spec, id: step, version, model, trainLosses: [], validationLosses: [] };
}

function committedOf({ id, hyperparameters, isRefit, model: { trees, base } }: Fit): Committed {
  return { id, hyperparameters, isRefit, trees: trees.length, newest: trees.slice(-base.length) };
}

interface Finished extends Work {
  /** One for each part of the job. */
  readonly answers: readonly Answer[];
}

export function nextAfter(
  data: TrainingData,
  agreed: Agreed,
  view: VariablesState,
  finished: Finished,
): Next {
  const { job, parents, answers } = finished;
  const resultsOf = <K extends Job["kind"]>(_kind: K) => answers.map(({ result }) => result as Results[K]);
  if (job.kind === "trial") {
    const { loss, rounds } = resultsOf(job.kind)[0] as Results["trial"];
    const verdict = isWorthProposing(agreed.trials, job.current, loss, data.task.validation.length)
      ? "voting"
      : "no_gain";
    const outcome = job.candidate.move === null ? "baseline" : verdict;
    const measured = { agent: (answers[0] as Answer).agent, validationLoss: loss, rounds };
    return {
      change: { kind: "trial", trial: { ...job.candidate, ...measured, outcome, opened: view.opened } },
    };
  }
  const { fit } = job;
  const training = data.trainingOf(fit);
  if (job.kind === "histograms") {
    const level = chooseSplits(training, job.growth, addHistograms(resultsOf(job.kind)), parents);
    const { growth } = level;
    if (!isGrown(growth)) return { job: { ...job, growth }, parents: level.parents };
    if (fit.isRefit) return { change: { kind: "round", trees: growth.trees, losses: null } };
    return { job: { kind: "loss", fit, growth }, parents: null };
  }
  if (job.kind === "loss") {
    const lossOf = (split: "train" | "validation"): number =>
      meanLoss(training, addLosses(resultsOf(job.kind).map((result) => result[split])));
    return {
      change: { kind: "round", trees: job.growth.trees, losses: [lossOf("train"), lossOf("validation")] },
    };
  }
  const sums = addLosses(resultsOf(job.kind));
  const test = { loss: meanLoss(training, sums), rows: sums.rows, correct: sums.correct };
  const hyperparameters = { ...fit.hyperparameters, rounds: refitRounds(data, job.rounds), patience: 0 };
  const refit = data.parameters.refit ? newFit(data, { hyperparameters, isRefit: true }, agreed, 0) : null;
  return { change: { kind: "test", test, refit } };
}

/** More rows bear more trees before they overfit, so the count grows with them. */
function refitRounds({ task, parameters }: TrainingData, best: number): number {
  return Math.min(parameters.boostingRounds, Math.round((best * task.frame.rows) / task.train.length));
}

/** Equal only for jobs that have equal results. */
export function keyOf({ step }: Agreed, job: Job, shards: number): string {
  const detail =
    job.kind === "trial"
      ? [job.candidate.values.depth, job.candidate.values.learningRate, job.candidate.values.l2]
      : job.kind === "histograms"
        ? [job.growth.open[0], job.growth.depth]
        : [];
  return [step, job.kind, shards, ...detail].join("/");
}
