/**
 * The log of a study: all its trials in start order, with pure functions that update it.
 *
 * Invariants
 * - A trial's number is its index in the log.
 * - A trial ends once, and never changes afterwards.
 * - A trial that its agent did not finish is retried once, by the next agent that asks.
 */

import type { Pid } from "#beam/kernel/index.ts";
import type { Place, Trial, TrialState } from "#ml/samplers/index.ts";
import { byMerit, isTold } from "#ml/samplers/index.ts";

export type StudyTrial = Trial & {
  readonly number: number;
  readonly agent: string;
  /** Process of the agent that runs it, or has run it. */
  readonly runner: Pid;
  /** The validation error reported at each step. */
  readonly reports: readonly number[];
  readonly beganUs: number;
  readonly endedUs: number | null;
  /** The failed trial whose point this one retries. */
  readonly retryOf: number | null;
};

export type TrialLog = readonly StudyTrial[];

export function withTrial(log: TrialLog, trial: StudyTrial): TrialLog {
  return trial.number === log.length
    ? [...log, trial]
    : log.map((one) => (one.number === trial.number ? trial : one));
}

export function runningTrialOf(log: TrialLog, agent: string): StudyTrial | undefined {
  return log.find((trial) => trial.state === "running" && trial.agent === agent);
}

/**
 * A failed trial that has not been retried. A failed retry is blamed on its point and is not repeated. The retry starts from
 * the beginning.
 */
export function abandonedTrial(log: TrialLog): StudyTrial | undefined {
  return log.find(
    ({ state, retryOf, number, isInfeasible }) =>
      state === "fail" &&
      isInfeasible !== true &&
      retryOf === null &&
      !log.some((other) => other.retryOf === number),
  );
}

/** The trial with what was reported last, and ended when `state` says so. */
export function reported(
  trial: StudyTrial,
  reports: readonly number[],
  state: TrialState,
  nowUs: number,
): StudyTrial {
  const hasEnded = state !== "running";
  const value = state === "complete" || state === "pruned" ? (reports.at(-1) ?? null) : null;
  return {
    place: trial.place,
    state,
    value,
    number: trial.number,
    agent: trial.agent,
    runner: trial.runner,
    reports,
    beganUs: trial.beganUs,
    endedUs: hasEnded ? nowUs : null,
    retryOf: trial.retryOf,
    ...(trial.isInfeasible && { isInfeasible: true }),
  };
}

export function begun(
  log: TrialLog,
  place: Place,
  by: Pick<StudyTrial, "agent" | "runner" | "beganUs" | "retryOf">,
): StudyTrial {
  return {
    place,
    state: "running",
    value: null,
    number: log.length,
    agent: by.agent,
    runner: by.runner,
    reports: [],
    beganUs: by.beganUs,
    endedUs: null,
    retryOf: by.retryOf,
  };
}

/** The best completed trial. */
export function bestTrial(log: TrialLog): StudyTrial | undefined {
  let best: (StudyTrial & { readonly value: number }) | undefined;
  for (const trial of log)
    if (trial.state === "complete" && isTold(trial) && (best === undefined || byMerit(trial, best) < 0))
      best = trial as StudyTrial & { readonly value: number };
  return best;
}
