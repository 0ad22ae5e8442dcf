/** Rolls variables back at once, without a trial or a vote. That needs no authority, because the values were in force before. */

import type { Context } from "#beam/kernel/index.ts";
import {
  findProposal,
  restoreVersions,
  type Variable,
  type VersionRecord,
  variableOf,
} from "../../variables/index.ts";
import { adopt, revise, reviseStudy } from "../log/index.ts";
import { afterUndo, areSameValues, changedValues, followsRise, isFree } from "../memory/index.ts";
import {
  changesTo,
  criteriaOf,
  type Draft,
  isSearchOn,
  type LiveStudy,
  type LoopView,
  studyOf,
  TRIALS_KEPT,
  TUNING,
  TUNING_BUGS,
  type TuningCommand,
  valuesInForce,
  type Warning,
} from "../model/index.ts";
import { DRAIN_US } from "./cluster-plan.ts";
import { changeEpoch, updateMemory } from "./study-memory.ts";

type Undo = TuningCommand & { readonly kind: "undo" };

export function isGuardOn(ctx: Context): boolean {
  return isSearchOn(ctx) && !ctx.hasDefect(TUNING_BUGS.forgetsGoodValues);
}

/** Undefined if every variable that differs from these values is frozen, or not the agents' to change. */
export function planUndo(
  view: LoopView,
  study: LiveStudy,
  { values, ...reason }: Pick<Undo, "values" | "warning" | "doubt">,
): Undo | undefined {
  const from = valuesInForce(view, Object.keys(values));
  const free = Object.entries(changedValues(values, from)).filter(([name, value]) =>
    study.variables.some(
      (one) =>
        one.spec.name === name &&
        isFree(view, one) &&
        variableOf(view, name)?.history.some((old) => old.value === value),
    ),
  );
  return free.length === 0
    ? undefined
    : { kind: "undo", from, values: { ...from, ...Object.fromEntries(free) }, ...reason };
}

function restore(
  draft: Draft,
  wanted: readonly { variable: Variable; to: VersionRecord }[],
  cause: Warning,
): void {
  const { state } = draft;
  const newest = findProposal(state, wanted[0]?.variable.history.at(-1)?.proposal ?? "");
  if (newest === undefined) return;
  adopt(draft, restoreVersions(state, wanted, draft.index));
  const changes = wanted.map(({ variable: { spec, value }, to }) => {
    return { variable: spec.name, value, baseValue: to.value, baseVersion: to.version };
  });
  const { rollbacks, nowUs: atUs } = state[TUNING];
  revise(draft, {
    rollbacks: [...rollbacks, { proposal: newest.number, changes, cause, atUs }].slice(-TRIALS_KEPT),
  });
}

export function applyUndo(draft: Draft, { from, values, warning, doubt, hasLoadRisen }: Undo): void {
  const { state } = draft;
  const changes = changesTo(state, values);
  const { study } = criteriaOf(draft.loop, changes);
  if (study === undefined || !areSameValues(valuesInForce(state, Object.keys(from)), from)) return;
  const wanted = changes.flatMap(({ variable: name, value }) => {
    const variable = variableOf(state, name);
    const to = variable?.history.findLast((one) => one.value === value);
    return variable && to && !variable.isFrozen ? { variable, to } : [];
  });
  restore(draft, wanted, warning);
  const { nowUs } = state[TUNING];
  const before = updateMemory(state, study, nowUs);
  const restored = valuesInForce(draft.state, Object.keys(from));
  const undone = afterUndo(before, restored, nowUs, doubt);
  // Harm that came late also leaves late. Only an overload cannot wait for that.
  const waitUntilUs = hasLoadRisen || followsRise(before) || warning === "constraint" ? 0 : nowUs + DRAIN_US;
  reviseStudy(draft, study.id, { memory: { ...undone, waitUntilUs } });
  changeEpoch(draft, study.id, "undo", before);
  reviseStudy(draft, study.id, { load: studyOf(state[TUNING], study.id).load });
}

/** Liars can carry a ruinous change of training through its probation, so it can be undone after that too. */
export function applyRuined(draft: Draft, { proposal }: TuningCommand & { readonly kind: "ruined" }): void {
  const wanted = findProposal(draft.state, proposal)?.changes.flatMap(({ variable: name, baseVersion }) => {
    const variable = variableOf(draft.state, name);
    const to = variable?.history.find(({ version }) => version === baseVersion);
    const isUndone = variable?.history.some(({ rollback }) => rollback?.to === baseVersion);
    return variable && to && !isUndone && !variable.isFrozen ? { variable, to } : [];
  });
  restore(draft, wanted ?? [], "model");
}
