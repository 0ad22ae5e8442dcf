/** Checks that a study counts every trial once and never loses its best trial. */

import type { Checker } from "#beam/world/checkers/checker.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { serverRule, serviceChanges, serviceChecker } from "#foundation/checkers/index.ts";
import { bestTrial, readStudy, STUDY, type StudyState } from "../model/index.ts";

const studies = serviceChanges(STUDY, readStudy);

const endOnce = serverRule<StudyState>(
  {
    id: "study_trials_end_once",
    title: "Finished trials are immutable: a result is reported once and never changes.",
    source: "Optuna: a finished trial cannot be told again",
    appliesTo: ({ trials }) => trials.some(({ state }) => state !== "running"),
  },
  studies,
  ({ trials: before }, { trials: after }) => {
    if (after === before) return undefined;
    const changed = before.find((trial) => trial.state !== "running" && after[trial.number] !== trial);
    return changed === undefined
      ? undefined
      : `trial ${changed.number + 1} was ${changed.state} and is now ${after[changed.number]?.state ?? "missing"}`;
  },
);

/** Also checked across restarts of the study server, whose log is on disk. */
const bestStays = serviceChecker<StudyState>(
  {
    id: "study_best_stays",
    title: "Monotonic best value: the best result of a study never gets worse.",
    source: "Durable log",
    appliesTo: ({ trials }) => bestTrial(trials) !== undefined,
  },
  studies,
  () => {
    const best = new Cell<number>(Number.POSITIVE_INFINITY);
    return {
      memory: [best],
      inspect({ before, after }) {
        if (after === undefined || after.trials === before?.trials) return undefined;
        const now = bestTrial(after.trials)?.value ?? Number.POSITIVE_INFINITY;
        const was = best.value;
        best.value = now;
        return now <= was ? undefined : `the best error was ${was} and is now ${now}`;
      },
    };
  },
);

export { proposesBest } from "./proposal.ts";

export const STUDY_CHECKERS: readonly Checker[] = [endOnce, bestStays];
