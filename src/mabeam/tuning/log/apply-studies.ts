/** Applies the commands that add to a study's evidence, and drop it when conditions change. */

import { agentsUp } from "../../variables/index.ts";
import { compacted, mergeAll } from "../measure/index.ts";
import type { Exploration } from "../model/index.ts";
import {
  type Cause,
  type Draft,
  includesValues,
  isRunning,
  OBSERVATIONS_KEPT,
  type Observation,
  studyOf,
  TUNING,
  TUNING_BUGS,
} from "../model/index.ts";
import { endTrial, revise, reviseStudy } from "./draft.ts";

/** One agent alone may have been unlucky, or lie. */
const WITNESSES = 2;

/** Adds to what is known of a live point. */
export function observe(draft: Draft, id: string, added: Observation): void {
  const { observations } = studyOf(draft.state[TUNING], id);
  const known = observations.find(({ values }) => includesValues(values, added.values));
  const merged = {
    ...known,
    ...added,
    loss: compacted(known === undefined ? added.loss : mergeAll([known.loss, added.loss])),
  };
  reviseStudy(draft, id, {
    observations: [...observations.filter((one) => one !== known), merged].slice(-OBSERVATIONS_KEPT),
  });
}

export function applyExploration(draft: Draft, exploration: Exploration): void {
  const { study: id, epoch, agent, reads, observations, isChanged } = exploration;
  const study = studyOf(draft.state[TUNING], id);
  if (study.epoch !== epoch || study.distrusted.includes(agent)) return;
  const changedFor = isChanged ? [...new Set([...study.changedFor, agent])] : study.changedFor;
  reviseStudy(draft, id, { reads: [...new Set([...study.reads, ...reads])], changedFor });
  if (changedFor.length >= Math.min(WITNESSES, agentsUp(draft.state).length))
    restartSearch(draft, id, "level");
  else
    reviseStudy(draft, id, {
      observations: [...study.observations, ...observations].slice(-OBSERVATIONS_KEPT),
    });
}

/** Drops a study's evidence. Values that were rolled back may be tried again, unless the load and the level are as before. */
export function beginEpoch(draft: Draft, id: string, cause: Cause): void {
  const { nowUs, harms } = draft.state[TUNING];
  const dropped = draft.hasDefect(TUNING_BUGS.keepsOldEvidence) ? {} : { observations: [] };
  reviseStudy(draft, id, {
    ...dropped,
    epoch: studyOf(draft.state[TUNING], id).epoch + 1,
    sinceUs: nowUs,
    load: null,
    changedFor: [],
    distrusted: [],
    cause,
  });
  if (!["aged", "nodes", "limit", "interests"].includes(cause))
    revise(draft, { harms: harms.filter(({ study }) => study !== id) });
}

/** Begins an epoch, and ends the study's search trials. A vote or a probation compares pairs, which hold under any conditions. */
function restartSearch(draft: Draft, id: string, cause: Cause): void {
  beginEpoch(draft, id, cause);
  for (const trial of draft.state[TUNING].trials)
    if (isRunning(trial) && trial.study === id && trial.purpose === "search")
      endTrial(draft, trial, "conditions_changed");
}
