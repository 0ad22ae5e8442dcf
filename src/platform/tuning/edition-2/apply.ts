/** Applies edition 2's commands on live trials and studies. */

import { sumBy } from "../../../engine/numeric/index.ts";
import {
  beginEpoch,
  endTrial,
  holdBack,
  LEASE_US,
  observe,
  putTrial,
  restartSearch,
  reviseStudy,
  runningTrial,
} from "../log/index.ts";
import { excessOf, withWindow } from "../measure/index.ts";
import {
  agreedValues,
  criteriaOf,
  type Draft,
  isProbation,
  isRunning,
  type LiveCommand,
  studyOf,
  type Trial,
  TUNING,
  TUNING_BUGS,
  valuesOf,
} from "../model/index.ts";
import { judgeByNodes, sidesOf, watchNodes } from "./judge.ts";

type Command<Kind> = LiveCommand & { readonly kind: Kind };

export function applyLive(draft: Draft, command: LiveCommand): void {
  if (command.kind === "start") applyStart(draft, command);
  else if (command.kind === "windows") applyWindows(draft, command);
  else if (command.kind === "baseline") applyBaseline(draft, command);
  else if (command.kind === "conditions") applyConditions(draft, command);
}

function applyStart(draft: Draft, { trial: number, leased, nodes }: Command<"start">): void {
  const trial = runningTrial(draft, number);
  const { nowUs, trials } = draft.state[TUNING];
  if (trial === undefined || trial.startedUs !== null) return;
  if (
    leased.length > 0 &&
    trials.some((one) => isRunning(one) && one.startedUs !== null && one.leased.length > 0)
  )
    return;
  const evidence = nodes.map((one) => ({ ...one, during: {}, windows: 0 }));
  putTrial(draft, { ...trial, startedUs: nowUs, leased, leaseUntilUs: nowUs + LEASE_US, nodes: evidence });
}

function applyWindows(draft: Draft, { trial: number, windows }: Command<"windows">): void {
  const known = runningTrial(draft, number);
  if (known === undefined || known.startedUs === null) return;
  const { loop, state, hasDefect } = draft;
  const fresh = windows.filter(({ node, endUs }) =>
    known.nodes.some((one) => one.node === node && one.lastUs < endUs),
  );
  const sides = new Set(fresh.map(({ node }) => known.leased.includes(node)));
  const isRound = sides.size === (known.leased.length === 0 ? 1 : 2);
  const renewed = { ...known, leaseUntilUs: state[TUNING].nowUs + LEASE_US };
  if (!isRound) {
    putTrial(draft, renewed);
    return;
  }
  const nodes = known.nodes.map((one) => {
    const window = fresh.find(({ node }) => node === one.node);
    if (window === undefined) return one;
    return {
      ...one,
      during: withWindow(loop.goals, one.during, window),
      windows: one.windows + 1,
      lastUs: window.endUs,
    };
  });
  const measured = { ...renewed, nodes, rounds: known.rounds + 1 };
  const criteria = criteriaOf(loop, known.changes);
  const {
    verdict,
    suspects = [],
    ...result
  } = known.purpose === "probation"
    ? watchNodes(measured, criteria)
    : judgeByNodes(measured, criteria, hasDefect);
  const trial = { ...measured, ...result };
  if (verdict === null) putTrial(draft, trial);
  else if (verdict === "suspect") followSuspicion(draft, trial, suspects);
  else {
    if (!isProbation(trial)) keepObservations(draft, { ...trial, verdict });
    endTrial(draft, trial, verdict);
  }
}

/** A holdback finds out whether the change is the cause. One node has nothing to compare with, so there the suspicion decides. */
function followSuspicion(draft: Draft, trial: Trial, suspects: readonly number[]): void {
  if (draft.loop.nodes === 1 || draft.hasDefect(TUNING_BUGS.blamesWithoutControl))
    endTrial(draft, trial, trial.pooled === null && suspects.length === 0 ? "harmless" : "harmful");
  else holdBack(draft, trial, suspects);
}

function keepObservations(draft: Draft, trial: Trial): void {
  const { study } = criteriaOf(draft.loop, trial.changes);
  if (study === undefined || trial.verdict === null) return;
  const agreed = agreedValues(
    draft.state,
    study.variables.map(({ spec }) => spec.name),
  );
  for (const side of ["old", "next"] as const)
    observe(draft, study.id, {
      values: side === "old" ? agreed : { ...agreed, ...valuesOf(trial.changes) },
      loss: sidesOf(study.objective, trial)[side],
      excess: sumBy(study.constraints, (goal) => excessOf(goal, sidesOf(goal, trial)[side])),
      ...(side === "next" && { verdict: trial.verdict }),
    });
}

function applyBaseline(draft: Draft, { study, epoch, observation, load }: Command<"baseline">): void {
  if (studyOf(draft.state[TUNING], study).epoch !== epoch) return;
  observe(draft, study, observation);
  reviseStudy(draft, study, { load });
}

function applyConditions(draft: Draft, { study: id, epoch, cause }: Command<"conditions">): void {
  const { trials } = draft.state[TUNING];
  if (studyOf(draft.state[TUNING], id).epoch !== epoch) return;
  if (cause === "nodes") restartSearch(draft, id, cause);
  else beginEpoch(draft, id, cause);
  if (cause === "aged" || cause === "nodes") return;
  const isAffected = (trial: Trial): boolean =>
    trial.source === "live" && (cause === "load" || !isProbation(trial));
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
