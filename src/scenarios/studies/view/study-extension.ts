/** Adds the study to the Tuning view. */

import { importancesOf, pointAt } from "#ml/samplers/index.ts";
import type { ViewExtension } from "#worker/live-view.ts";
import { type StudyTrial, spaceOf, TRIAL_REPORTS_MAX } from "../model/index.ts";
import { readStudy, type StudyReading } from "../readings/study.ts";
import type { StudyRow, TrialRow } from "./study-assigns.ts";

export function createStudyExtension(): ViewExtension<"tuning"> {
  const studyRow = createStudyRow();
  return ({ world: { nodes, nowUs } }) => ({ study: studyRow(readStudy(nodes), nowUs) });
}

// Builds the assigns of a study. A finished trial never changes, so its row is computed once.

const TRIALS_SHOWN = 400;

type Space = ReturnType<typeof spaceOf>;

/** While the study server is down, returns its last known state, unless that state is from later than `nowUs`. */
export function createStudyRow(): (study: StudyReading | undefined, nowUs: number) => StudyRow | null {
  const told = new WeakMap<StudyTrial, TrialRow>();
  let weighed: readonly StudyTrial[] | undefined;
  let parameters: StudyRow["parameters"] = {};
  let last: StudyRow | null = null;
  let lastUs = 0;
  return (study, nowUs) => {
    if (study === undefined) return last === null || nowUs < lastUs ? null : { ...last, pid: null };
    lastUs = nowUs;
    const { pid, sampler, pruner, trialsMax, trials } = study;
    const space = spaceOf(study.parameters);
    const ended = trials.filter(({ state }) => state !== "running");
    // Compares the trials themselves, because another branch may have equally many with different results.
    const isKnown = ended.length === weighed?.length && ended.every((trial, i) => trial === weighed?.[i]);
    if (!isKnown) parameters = parametersOf(space, trials);
    weighed = ended;
    const rows = trials.slice(-TRIALS_SHOWN).map((trial): [string, TrialRow] => {
      const row = told.get(trial) ?? rowOf(space, trial);
      told.set(trial, row);
      return [String(row.number), row];
    });
    last = {
      pid,
      sampler,
      pruner,
      trialsMax,
      measurementsMax: TRIAL_REPORTS_MAX,
      order: space.map(({ name }) => name),
      parameters,
      trials: Object.fromEntries(rows),
    };
    return last;
  };
}

function parametersOf(space: Space, trials: readonly StudyTrial[]): StudyRow["parameters"] {
  const importances = importancesOf(space, trials);
  return Object.fromEntries(
    space.flatMap((parameter, i) =>
      parameter.type === "choice"
        ? []
        : [
            [
              parameter.name,
              { low: parameter.low, high: parameter.high, importance: importances?.[i] ?? null },
            ],
          ],
    ),
  );
}

function rowOf(space: Space, trial: StudyTrial): TrialRow {
  const point = pointAt(space, trial.place);
  return {
    number: trial.number + 1,
    state: trial.state,
    error: trial.value,
    curve: trial.reports,
    agent: trial.agent,
    pid: trial.runner.toString(),
    values: space.map(({ name }) => Number(point[name])),
    places: trial.place,
    retryOf: trial.retryOf === null ? null : trial.retryOf + 1,
  };
}
