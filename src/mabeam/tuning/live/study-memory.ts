/** A live study's memory in the replicated state, and the commands that change it. */

import { variableOf } from "../../variables/index.ts";
import { interestOf, outcomeOf } from "../interests/index.ts";
import {
  addTrial,
  beginEpoch,
  endTrial,
  holdBack,
  observe,
  putTrial,
  revise,
  reviseStudy,
} from "../log/index.ts";
import {
  afterChange,
  afterDevelopment,
  areSameValues,
  type ChangeKind,
  changedValues,
  isNewlySevere,
  isRuledOut,
  newMemory,
  withRise,
} from "../memory/index.ts";
import {
  type Cause,
  criteriaOf,
  type Development,
  type Draft,
  includesValues,
  isRunning,
  type LiveStudy,
  type LoopView,
  type Memory,
  studyOf,
  type Trial,
  type TrialRequest,
  TUNING,
  TUNING_BUGS,
  type TuningCommand,
  valuesInForce,
  valuesOf,
  winnersOf,
} from "../model/index.ts";
import { clusterPlan } from "./cluster-plan.ts";

type Command = TuningCommand & { readonly kind: "assessment" };

const CAUSES: Partial<Record<Development, Cause>> = {
  load: "load",
  level: "level",
  breached: "breach",
  aged: "aged",
};

export function memoryOf(view: LoopView, { id, variables }: LiveStudy): Memory {
  return (
    studyOf(view[TUNING], id).memory ??
    newMemory(Object.fromEntries(variables.map(({ spec }) => [spec.name, spec.initial])))
  );
}

export function reviseMemory(draft: Draft, id: string, revised: (memory: Memory) => Partial<Memory>): void {
  const study = draft.loop.studies.find((one) => one.id === id);
  const memory = study && memoryOf(draft.state, study);
  if (memory !== undefined) reviseStudy(draft, id, { memory: { ...memory, ...revised(memory) } });
}

/** Why this variable has the value that is in force. */
function findChangeKind(view: LoopView, name: string): ChangeKind {
  const { proposal, rollback } = variableOf(view, name)?.history.at(-1) ?? {};
  if (rollback) return "rollback";
  const won = view[TUNING].trials.find((one) => one.proposal === proposal && one.purpose === "search");
  if (won !== undefined && outcomeOf(won) !== "neutral") return "repair";
  if (won === undefined || won.stakes?.priority === "limit") return "firm";
  return (won.pooled?.gain ?? 0) > 0 ? "gain" : "trade";
}

/** The study's memory with the values that are in force now. The log learns of a change only with the next assessment. */
export function updateMemory(view: LoopView, study: LiveStudy, nowUs: number): Memory {
  const memory = memoryOf(view, study);
  const values = valuesInForce(view, Object.keys(memory.values));
  const [changed] = Object.keys(changedValues(values, memory.values));
  return changed === undefined ? memory : afterChange(memory, values, nowUs, findChangeKind(view, changed));
}

export function hasWonTrial({ state }: Draft, { proposal }: Pick<Trial, "proposal">): boolean {
  return state[TUNING].trials.some(
    (one) => one.proposal === proposal && (one.verdict === "better" || one.verdict === "harmless"),
  );
}

/** Whether a trial goes on under a new load. One that may end a miss does; a search for a gain starts again. */
function outlasts(trial: Trial, before: Memory, after: Memory): boolean {
  // A surge needs the nodes for several candidates at once.
  const wasMissed = before.misses.slos.length > 0 && !isNewlySevere(before, after);
  // A repair whose lease is over still waits for its confirmation.
  const isRepairing = wasMissed && (trial.readings?.stop?.verdict ?? "better") === "better";
  return trial.startedUs !== null && (trial.isWide === true || isRepairing);
}

/** A probation cannot compare with a past under another load. A change that no trial has tested is compared with the old values now. */
function reconsiderProbation(draft: Draft, trial: Trial, isRise: boolean, isSurge: boolean): void {
  const isTested = hasWonTrial(draft, trial) && trial.isIdle !== true;
  // A holdback has its controls beside it, so only a surge, which may need its nodes, ends it.
  if (trial.purpose === "holdback" && isTested && isRise && !isSurge) return;
  if (isRise && isTested) endTrial(draft, trial, "conditions_changed");
  else if (isRise && trial.purpose === "probation" && draft.loop.nodes > 1) holdBack(draft, trial, []);
  else if (trial.readings !== undefined)
    putTrial(draft, { ...trial, readings: { ...trial.readings, before: [], during: [] } });
}

/** Without a counter of the load, its rise is inferred from the completions. Retries and fast failures raise those too. */
function mayHaveCausedRise({ loop }: Draft, id: string, { startedUs }: Trial): boolean {
  const isInferred = loop.studies.find((one) => one.id === id)?.load === null;
  return isInferred && startedUs !== null && loop.nodes > 1;
}

/** A candidate that no node has run yet leaves no record. */
export function abandon(draft: Draft, trial: Trial): void {
  if (trial.startedUs !== null || trial.purpose !== "search") endTrial(draft, trial, "conditions_changed");
  else revise(draft, { trials: draft.state[TUNING].trials.filter(({ number }) => number !== trial.number) });
}

export function changeEpoch(draft: Draft, id: string, cause: Cause, before: Memory): void {
  const { state } = draft;
  const after = studyOf(state[TUNING], id).memory ?? before;
  const isRise = Number(after.load) > Number(before.load);
  const cures = winnersOf(state, state[TUNING].nowUs).filter(
    ({ study, finding }) => study === id && finding?.kind === "slo",
  );
  const { observations } = studyOf(state[TUNING], id);
  beginEpoch(draft, id, cause);
  const { epoch } = studyOf(draft.state[TUNING], id);
  for (const trial of cause === "load" && !draft.hasDefect(TUNING_BUGS.dropsCure) ? cures : []) {
    putTrial(draft, { ...trial, epoch });
    const known = observations.find(({ values }) => includesValues(values, valuesOf(trial.changes)));
    if (known !== undefined) observe(draft, id, known);
  }
  for (const trial of state[TUNING].trials.filter((one) => isRunning(one) && one.source === "live")) {
    if (trial.purpose === "probation" || trial.purpose === "holdback") {
      if (cause !== "load" || (trial.study !== id && trial.study !== null)) continue;
      const isSurge = after.misses.slos.length > 0 || Number(after.load) > 2 * Number(before.load);
      if (!mayHaveCausedRise(draft, id, trial)) reconsiderProbation(draft, trial, isRise, isSurge);
      else if (trial.purpose === "probation") holdBack(draft, trial, []);
    } else if (cause === "load" && outlasts(trial, before, after))
      putTrial(draft, trial.study === id ? { ...trial, epoch } : trial);
    else if (trial.purpose === "search" || cause === "load") abandon(draft, trial);
  }
}

/** A load of so many times a rough earlier estimate has risen. */
const UNSEEN_RISE = 2;

export function applyAssessment(draft: Draft, command: Command): void {
  const { study: id, development, assessment, values } = command;
  const study = draft.loop.studies.find((one) => one.id === id);
  const { nowUs } = draft.state[TUNING];
  const known = studyOf(draft.state[TUNING], id);
  if (
    study === undefined ||
    known.epoch !== command.epoch ||
    !areSameValues(valuesInForce(draft.state, Object.keys(values)), values)
  )
    return;
  const before = updateMemory(draft.state, study, nowUs);
  // After a change of the load the study first measures its new level, so a surge in that time shows only with its miss.
  const isUnseenRise =
    development === "missed" &&
    known.load === null &&
    Number(assessment.load) > UNSEEN_RISE * (before.load ?? Infinity);
  const risen = isUnseenRise ? withRise({ ...before, load: assessment.load }, before.load, nowUs) : before;
  const told = afterDevelopment(risen, known, command, nowUs);
  const memory = development === "load" ? withRise(told, known.load, nowUs) : told;
  const isSevere = development === "missed" && isNewlySevere(before, memory);
  const cause =
    isSevere && !(known.cause === "load" && memory.misses.followsLoad && known.observations.length === 0)
      ? "slo"
      : CAUSES[development];
  const hasMissEnded = before.misses.slos.length > 0 && memory.misses.slos.length === 0;
  reviseStudy(draft, id, { memory });
  if (cause !== undefined) changeEpoch(draft, id, cause, before);
  else if (hasMissEnded || ["missed", "eased", "met"].includes(development))
    for (const trial of draft.state[TUNING].trials)
      if (isRunning(trial) && trial.study === id && trial.purpose === "search") abandon(draft, trial);
  // Values that the interests have refused may be what a missed SLO needs.
  if (development === "missed")
    reviseStudy(draft, id, {
      observations: studyOf(draft.state[TUNING], id).observations.filter(
        ({ refusal }) => refusal === undefined,
      ),
    });
  if (development === "load_measured" || development === "baseline")
    reviseStudy(draft, id, { load: memory.load });
  else if (cause !== undefined && cause !== "load") reviseStudy(draft, id, { load: known.load });
  if (
    assessment.loss === null ||
    !(development === "baseline" || (memory.misses.isSevere && (isSevere || development === "load")))
  )
    return;
  const current = { values, loss: assessment.loss, excess: assessment.excess };
  const { observations } = studyOf(draft.state[TUNING], id);
  // The newest level replaces what a trial had estimated.
  reviseStudy(draft, id, { observations: observations.filter((one) => !areSameValues(one.values, values)) });
  observe(draft, id, current);
}

/** No trial starts while the controller holds a value, or while an outage is given time to pass. */
export function isSearchPaused(view: LoopView, { id }: LiveStudy, nowUs: number): boolean {
  const { control, memory } = studyOf(view[TUNING], id);
  return control?.value != null || nowUs < (memory?.waitUntilUs ?? 0);
}

/** The log decides how widely and how long a candidate runs, whatever the agent has asked for. */
export function openSearch(draft: Draft, { by, changes, further = [], epoch, interest }: TrialRequest): void {
  const { study } = criteriaOf(draft.loop, changes);
  if (study === undefined || studyOf(draft.state[TUNING], study.id).epoch !== epoch) return;
  // The agent has asked before it knew that it was moved.
  if (interest !== undefined && interestOf(draft.loop, draft.state[TUNING], by)?.id !== interest) return;
  const memory = memoryOf(draft.state, study);
  const { misses } = memory;
  // The agent has asked before it knew of the controller's move or the guard's wait.
  if (isSearchPaused(draft.state, study, draft.state[TUNING].nowUs)) return;
  // A request without an interest is a repair. The agent has asked before it knew that the miss was over.
  const isWell = misses.slos.length === 0 && study.constraints.length === 0;
  const hasWinner = winnersOf(draft.state, draft.state[TUNING].nowUs).some((one) => one.study === study.id);
  if (interest === undefined && draft.loop.interests.length > 0 && isWell && !hasWinner) return;
  const pointOf = (own: Trial["changes"]): Memory["values"] => ({ ...memory.values, ...valuesOf(own) });
  const { state } = draft;
  const onAllNodes = clusterPlan({ view: state, study, memory, nowUs: state[TUNING].nowUs });
  if (onAllNodes) {
    if (onAllNodes !== "rest" && areSameValues(onAllNodes, pointOf(changes)))
      addTrial(draft, {
        source: "live",
        purpose: "search",
        changes,
        by,
        proposal: null,
        isWide: true,
        isClusterWide: true,
      });
    return;
  }
  const allowed = [changes, ...further].filter((one) => !isRuledOut(memory, pointOf(one)));
  const isWide = allowed.length > 1 && (misses.isSevere || draft.hasDefect(TUNING_BUGS.alwaysWide));
  for (const own of isWide ? allowed : allowed.slice(0, 1)) {
    addTrial(draft, {
      source: "live",
      purpose: "search",
      changes: own,
      by,
      proposal: null,
      ...(interest !== undefined && { interest }),
      ...(isWide && { isWide }),
    });
  }
}
