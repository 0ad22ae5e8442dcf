/** What L17 measures: the same networks, trained to their end by one study and given up early by another. */

import type { Measured, OpenRun } from "../../../analysis/lessons/lesson.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { assert, ensure } from "../../../engine/base/index.ts";
import { bestTrial, type PrunerName, type StudyTrial, type TrialLog } from "../model/index.ts";
import { readStudy } from "../readings/study.ts";

export const scenario = "tune-digits";
export const NETWORKS = 20;
/** By then even the study that gives nobody up has ended, at every seed of the lesson. */
export const END_US = 14_000_000;
const DIGITS = 1_000;

/** Chance says what to try: the same settings in both studies, in the same order. */
export const parametersOf = (pruner: PrunerName) => ({ sampler: "random", pruner, trials: NETWORKS });

export function measureTuneDigits(open: OpenRun): Measured {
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
  /** Of a thousand digits. */
  readonly wrong: number;
}

export function trialsOf({ world }: Run): TrialLog {
  return ensure(readStudy(world.nodes), "nobody stops the study").trials;
}

export function bestOf(trials: TrialLog): StudyTrial {
  return ensure(bestTrial(trials), "a network has been trained to its end");
}

/** Share of digits read wrongly when it was measured last. */
export const errorOf = ({ reports }: StudyTrial): number => reports.at(-1) ?? 1;

/** Where a trial stands among those that were measured so often: 1 is the best. */
export function placeOf(trial: StudyTrial, trials: TrialLog, measurement: number): number {
  const errorThen = ({ reports }: StudyTrial): number => reports[measurement - 1] ?? 1;
  return 1 + trials.filter((other) => errorThen(other) < errorThen(trial)).length;
}

const hasEnded = ({ endedUs }: StudyTrial): boolean => endedUs !== null;

/** In eighths of a whole training: between two measurements all networks see as many digits. */
function trainingOf(trials: TrialLog): number {
  return trials.reduce((sum, { reports }) => sum + reports.length, 0);
}
