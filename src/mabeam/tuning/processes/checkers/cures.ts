/** A candidate that has repaired a missed service-level objective (SLO) goes to the vote without delay. */

import { isCurrent, studyOf, type Trial, TUNING, winnersOf } from "../../model/index.ts";
import { changeText } from "../node/narrate.ts";
import { areClocksClose, openedIn, SKEW_MAX_US, type Step, stepChecker } from "./observers.ts";

function isDiscarded(cure: Trial, { before, after }: Step): boolean {
  const { epoch, cause } = studyOf(after[TUNING], cure.study);
  const kept = after[TUNING].trials.find(({ number }) => number === cure.number);
  return (
    epoch === cure.epoch + 1 &&
    (cause === "load" || cause === "nodes") &&
    before.variables === after.variables &&
    kept?.proposal === null &&
    !isCurrent(after, kept)
  );
}

/** The first further trial may have been asked for before the cure won, so only a second one counts. */
function isDelayed(cure: Trial, step: Step): boolean {
  const { trials, nowUs } = step.before[TUNING];
  const isFurther = ({ study, purpose, number, startedUs }: Trial): boolean =>
    study === cure.study &&
    purpose === "search" &&
    number > cure.number &&
    (startedUs ?? 0) > (cure.endedUs ?? 0);
  return (
    cure.interest === undefined &&
    openedIn(step).some(({ study }) => study === cure.study) &&
    trials.some((one) => isFurther(one) && nowUs - (one.endedUs ?? 0) < SKEW_MAX_US) &&
    areClocksClose(step)
  );
}

export const keepsCure = stepChecker<Trial>(
  {
    id: "tuning_keeps_cure",
    title:
      "A candidate that has repaired an SLO outlasts a crash or a change of load, and the search stops until it is proposed.",
  },
  {
    subjects: ({ before, after }) =>
      before[TUNING] !== after[TUNING]
        ? winnersOf(before, Math.max(before[TUNING].nowUs, after[TUNING].nowUs)).filter(
            ({ finding }) => finding?.kind === "slo",
          )
        : [],
    problemWith(cure, step) {
      if (isDiscarded(cure, step))
        return `${changeText(cure)} has repaired an SLO, and is discarded without a vote`;
      return isDelayed(cure, step)
        ? `the search goes on, although ${changeText(cure)} has repaired an SLO`
        : undefined;
    },
  },
);
