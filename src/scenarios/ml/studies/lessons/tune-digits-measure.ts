/** Measures lesson 17: the same networks, trained to completion by one study and pruned by another. */

import type { Measured } from "../../../../analysis/experiments/order.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { assert, ensure } from "../../../../engine/base/index.ts";
import type { LessonMeasure, OpenRun } from "../../../../teaching/lessons/model/lesson.ts";
import { bestTrial, type StudyTrial, type TrialLog } from "../model/index.ts";
import { readStudy } from "../readings/study.ts";
import { END_US, NETWORKS, parametersOf, scenario } from "./tune-digits-setup.ts";

const DIGITS = 1_000;

function measureTuneDigits(open: OpenRun): Measured {
  const [patient, hasty] = (["none", "successive_halving"] as const).map((pruner) => {
    const run = open({ scenario, parameters: parametersOf(pruner) });
    run.advance(END_US, Number.POSITIVE_INFINITY);
    const trials = trialsOf(run);
    assert(trials.length === NETWORKS && trials.every(hasEnded), "the study has ended");
    return { trials, best: bestOf(trials), wrong: Math.round(DIGITS * errorOf(bestOf(trials))) };
  }) as [Study, Study];
  return {
    place: placeOf(patient.best, patient.trials, 1),
    saved: 100 * (1 - trainingOf(hasty.trials) / trainingOf(patient.trials)),
    cost: hasty.wrong - patient.wrong,
    patient: patient.wrong,
    hasty: hasty.wrong,
    same: hasty.best.number === patient.best.number ? 100 : 0,
  };
}

interface Study {
  readonly trials: TrialLog;
  readonly best: StudyTrial;
  /** Misclassified digits per thousand. */
  readonly wrong: number;
}

function trialsOf({ world }: Run): TrialLog {
  return ensure(readStudy(world.nodes), "nobody stops the study").trials;
}

function bestOf(trials: TrialLog): StudyTrial {
  return ensure(bestTrial(trials), "a network has been trained to its end");
}

/** The trial's latest validation error. */
const errorOf = ({ reports }: StudyTrial): number => reports.at(-1) ?? 1;

/** A trial's rank by its error at the given measurement; 1 is the best. */
function placeOf(trial: StudyTrial, trials: TrialLog, measurement: number): number {
  const errorThen = ({ reports }: StudyTrial): number => reports[measurement - 1] ?? 1;
  return 1 + trials.filter((other) => errorThen(other) < errorThen(trial)).length;
}

const hasEnded = ({ endedUs }: StudyTrial): boolean => endedUs !== null;

/** The total training effort in eighths of a full trial. Every network sees equally many digits between two measurements. */
function trainingOf(trials: TrialLog): number {
  return trials.reduce((sum, { reports }) => sum + reports.length, 0);
}

export const tuneDigitsMeasure: LessonMeasure = {
  id: "tune-digits",
  measure: measureTuneDigits,
  counterExamples: {
    "slow-starters": (run) => placeOf(bestOf(trialsOf(run)), trialsOf(run), 1) === 1,
    "the-best-is-lost": (run) =>
      trialsOf(run).filter(({ state }) => state === "pruned").length > NETWORKS / 2 &&
      errorOf(bestOf(trialsOf(run))) < 0.05,
    "everybody-deserves-a-chance": (run) =>
      trialsOf(run).filter((trial) => errorOf(trial) > 0.3).length > NETWORKS / 2,
    "half-is-half": (run) =>
      trialsOf(run).filter(({ state }) => state === "complete").length > (2 * NETWORKS) / 8,
  },
};
