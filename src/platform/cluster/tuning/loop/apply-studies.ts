/** Applies the commands that add to a study's evidence, and drop it when conditions change. */

import { mergeMoments } from "../../../../engine/numeric/index.ts";
import { agentsUp } from "../../../mabeam/variables/index.ts";
import { TUNING_BUGS } from "./bugs.ts";
import type { Exploration, TuningCommand } from "./commands.ts";
import { type Draft, endTrial, holdBack, revise, reviseStudy } from "./draft.ts";
import {
  includesValues,
  isProbation,
  isRunning,
  OBSERVATIONS_KEPT,
  type Observation,
  studyOf,
  type Trial,
  TUNING,
} from "./state.ts";

type Command<Kind> = TuningCommand & { readonly kind: Kind };

/** One agent alone may have been unlucky, or lie. */
const WITNESSES = 2;

/** Adds to what is known of a live point. */
export function observe(draft: Draft, id: string, added: Observation): void {
  const { observations } = studyOf(draft.state[TUNING], id);
  const known = observations.find(({ values }) => includesValues(values, added.values));
  const merged = {
    ...known,
    ...added,
    loss: known === undefined ? added.loss : mergeMoments(known.loss, added.loss),
  };
  reviseStudy(draft, id, {
    observations: [...observations.filter((one) => one !== known), merged].slice(-OBSERVATIONS_KEPT),
  });
}

export function applyBaseline(draft: Draft, { study, epoch, observation, load }: Command<"baseline">): void {
  if (studyOf(draft.state[TUNING], study).epoch !== epoch) return;
  observe(draft, study, observation);
  reviseStudy(draft, study, { load });
}

export function applyExploration(draft: Draft, exploration: Exploration): void {
  const { study: id, epoch, agent, reads, observations, isChanged } = exploration;
  const study = studyOf(draft.state[TUNING], id);
  if (study.epoch !== epoch || study.distrusted.includes(agent)) return;
  const changedFor = isChanged ? [...new Set([...study.changedFor, agent])] : study.changedFor;
  reviseStudy(draft, id, { reads: [...new Set([...study.reads, ...reads])], changedFor });
  if (changedFor.length >= Math.min(WITNESSES, agentsUp(draft.state).length))
    applyConditions(draft, { kind: "conditions", study: id, epoch, cause: "level" });
  else
    reviseStudy(draft, id, {
      observations: [...study.observations, ...observations].slice(-OBSERVATIONS_KEPT),
    });
}

export function applyConditions(draft: Draft, { study: id, epoch, cause }: Command<"conditions">): void {
  const { nowUs, harms, trials } = draft.state[TUNING];
  if (studyOf(draft.state[TUNING], id).epoch !== epoch) return;
  const dropped = draft.hasDefect(TUNING_BUGS.keepsOldEvidence) ? {} : { observations: [] };
  reviseStudy(draft, id, {
    ...dropped,
    epoch: epoch + 1,
    sinceUs: nowUs,
    load: null,
    changedFor: [],
    distrusted: [],
    cause,
  });
  if (cause === "aged") return;
  if (cause !== "nodes") revise(draft, { harms: harms.filter(({ study }) => study !== id) });
  const isLive = draft.loop.studies.some((one) => one.id === id);
  // A paired comparison holds under any conditions, so only a search of a measure is started again.
  const isAffected = (trial: Trial): boolean =>
    isLive && cause !== "nodes"
      ? trial.source === "live" && (cause === "load" || !isProbation(trial))
      : trial.study === id && trial.purpose === "search";
  const isTried = ({ proposal }: Trial): boolean =>
    trials.some(
      (one) => one.proposal === proposal && (one.verdict === "better" || one.verdict === "harmless"),
    );
  for (const trial of trials.filter((one) => isRunning(one) && isAffected(one))) {
    // A surge must not excuse a change that has never been compared with the old value. A holdback compares them now.
    if (!isProbation(trial) || isTried(trial) || draft.loop.nodes === 1)
      endTrial(draft, trial, "conditions_changed");
    else if (trial.purpose === "probation") holdBack(draft, trial, []);
  }
}
