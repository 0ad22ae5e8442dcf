/** Applies the fast loop's commands in the log, which checks each move against the approved range. */

import {
  changeOf,
  closeAsStale,
  isUndecidedOrPending,
  type VariablesState,
  variableOf,
} from "../../variables/index.ts";
import { abandon, memoryOf, reviseMemory } from "../live/index.ts";
import { adopt, putTrial, revise, reviseStudy, runningTrial } from "../log/index.ts";
import { afterChange } from "../memory/index.ts";
import {
  type Control,
  type Draft,
  findApprovedRange,
  findRangeStart,
  holdsLease,
  isRunning,
  studyOf,
  TUNING,
  TUNING_BUGS,
  type TuningCommand,
} from "../model/index.ts";

type Command<Kind> = TuningCommand & { readonly kind: Kind };

/** A control ends once the agreed value is in force, and has no more capacity than its base. */
function putControl(draft: Draft, id: string, control: Control): void {
  const agreed = Number(variableOf(draft.state, control.variable)?.value);
  const value = control.value === agreed ? null : control.value;
  const { control: _old, ...study } = studyOf(draft.state[TUNING], id);
  const isOver = value === null && control.sign * (agreed - control.base) <= 0;
  const next = isOver ? study : { ...study, control: { ...control, value } };
  revise(draft, { studies: { ...draft.state[TUNING].studies, [id]: next } });
}

export function applyMove(draft: Draft, { study: id, version, move }: Command<"move">): void {
  const { state, loop } = draft;
  const study = loop.studies.find((one) => one.id === id);
  const range = study && findApprovedRange(state, study);
  const variable = variableOf(state, range?.variable ?? "");
  if (study === undefined || range === undefined || variable?.version !== version || variable.isFrozen)
    return;
  const { sign, bound } = range;
  const isWithin =
    sign * move.value >= sign * findRangeStart(state, range) && sign * move.value <= sign * bound;
  if (!isWithin && move.value !== variable.value && !draft.hasDefect(TUNING_BUGS.ignoresBound)) return;
  const { control } = studyOf(state[TUNING], id);
  const from = control?.value ?? Number(variable.value);
  const base =
    sign * Math.min(sign * move.value, sign * (control?.variable === range.variable ? control.base : from));
  const { nowUs } = state[TUNING];
  putControl(draft, id, { ...move, variable: range.variable, sign, from, base, movedUs: nowUs });
  reviseStudy(draft, id, {
    lastMove: { variable: range.variable, from, value: move.value, cause: move.cause, atUs: nowUs },
  });
  if (move.cause === "hand_over") reviseMemory(draft, id, () => ({ waitUntilUs: 0 }));
  if (move.value === from) return;
  const memory = memoryOf(draft.state, study);
  reviseStudy(draft, id, {
    memory: afterChange(memory, { ...memory.values, [range.variable]: move.value }, nowUs, "repair"),
  });
  for (const proposal of state.proposals)
    if (
      isUndecidedOrPending(proposal.state) &&
      proposal.proposer !== "person" &&
      changeOf(proposal, range.variable)
    )
      adopt(draft, closeAsStale(draft.state, proposal, draft.index));
  for (const trial of draft.state[TUNING].trials)
    if (isRunning(trial) && trial.study === id) abandon(draft, trial);
}

/** Puts the variable's agreed value in force again. */
export function releaseControl(draft: Draft, variable: string): void {
  for (const [id, { control }] of Object.entries(draft.state[TUNING].studies))
    if (control?.variable === variable) putControl(draft, id, { ...control, value: null });
}

/** A new version of a variable replaces the controller's value. So does the agreed value, if the range no longer covers that. */
export function followControls(draft: Draft, before: VariablesState): void {
  const { state, loop } = draft;
  for (const study of loop.studies) {
    const { control } = studyOf(state[TUNING], study.id);
    if (control === undefined) continue;
    const [range, { variable, sign, value }] = [findApprovedRange(state, study), control];
    const isCovered =
      range?.variable === variable &&
      range.sign === sign &&
      sign * (range.bound - (value ?? range.bound)) >= 0;
    if (
      variableOf(state, variable)?.version !== variableOf(before, variable)?.version ||
      (value !== null && !isCovered)
    )
      releaseControl(draft, variable);
  }
}

export function applyStop(draft: Draft, { trial: number, finding }: Command<"stop">): void {
  const trial = runningTrial(draft, number);
  if (trial?.readings !== undefined && holdsLease(trial))
    putTrial(draft, { ...trial, readings: { ...trial.readings, stop: { verdict: "harmful", finding } } });
}

/** A cure also starts a control, so that the controller gives it up when the load falls. */
export function applyNote(draft: Draft, { study: id, fields }: Command<"note">): void {
  const { memory, control } = studyOf(draft.state[TUNING], id);
  reviseMemory(draft, id, () => fields);
  if (fields.waitUntilUs)
    for (const trial of draft.state[TUNING].trials)
      if (isRunning(trial) && trial.study === id && trial.purpose === "search") abandon(draft, trial);
  if (fields.cure == null || memory?.overload == null) return;
  const { variable, sign, load } = fields.cure;
  const from = Number(memory.overload.values[variable]);
  const base = control?.variable === variable && control.sign === sign ? control.base : from;
  const anchor = { value: from, capacity: Math.max(1, memory.overload.capacity) };
  const movedUs = draft.state[TUNING].nowUs;
  putControl(draft, id, {
    variable,
    sign,
    value: null,
    from,
    base,
    cause: "cure",
    load,
    anchor,
    movedUs,
  });
}
