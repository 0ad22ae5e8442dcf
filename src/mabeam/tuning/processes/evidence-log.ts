/**
 * What the pages need of a search, and the loop forgets. These facts are for observers: no process reads them, so they
 * cannot change a decision. Each node keeps the newest of its own.
 */

import type { Context, Node, ObservationLog, Term } from "#beam/kernel/index.ts";
import type { Candidate, MeasuredComparison, TrialResult } from "../../agents/agent-state.ts";
import {
  agreedValues,
  type LoopView,
  type Study,
  studyOf,
  type Trial,
  TUNING,
  type Values,
} from "../model/index.ts";

/** A node's `Window`s, by the time of their end. */
export const WINDOW_LOG: ObservationLog = { name: "tuning_windows", keysKept: 64 };
/** By trial. A proposal has up to three, and the replicated state keeps 200 proposals. */
export const DECISION_LOG: ObservationLog = { name: "decision_trials", keysKept: 600 };
/** The studies that a change of conditions has emptied, by time. */
export const DROPPED_LOG: ObservationLog = { name: "dropped_studies", keysKept: 200 };

/** The controller's `MoveRecord`s, by time. */
export const MOVE_LOG: ObservationLog = { name: "controller_moves", keysKept: 600 };

/** A trial of a proposal, with its study and the agreed values at that moment. */
export type DecisionFact = { readonly trial: Trial; readonly study: Study; readonly agreed: Values };
export type DroppedFact = { readonly id: string; readonly study: Study };
/** A candidate that one agent has tried alone. */
export type SoloFact = Candidate & { readonly agent: string; readonly comparison: MeasuredComparison };

export function soloLog(variable: string): ObservationLog {
  return { name: `solo_trials:${variable}`, keysKept: 60 };
}

/** The losses that agents have measured at a variable's agreed value, by time. */
export function levelLog(variable: string): ObservationLog {
  return { name: `levels:${variable}`, keysKept: 60 };
}

export function observeSoloTrial(ctx: Context, agent: string, { candidate, comparison }: TrialResult): void {
  ctx.observe(soloLog(candidate.variable), "now", { ...candidate, agent, comparison } as Term);
}

/** For one step of the loop's state, on the leader's node. */
export function observeStep(ctx: Context, before: LoopView, after: LoopView): void {
  const [earlier, tuning] = [before[TUNING], after[TUNING]];
  for (const [id, study] of Object.entries(earlier.studies))
    if (studyOf(tuning, id).epoch > study.epoch && study.observations.length > 0)
      ctx.observe(DROPPED_LOG, "now", { id, study } as Term);
  for (const [id, { lastMove }] of Object.entries(tuning.studies))
    if (lastMove?.atUs !== studyOf(earlier, id).lastMove?.atUs) ctx.observe(MOVE_LOG, "now", lastMove);
  if (tuning.trials === earlier.trials) return;
  for (const trial of tuning.trials) {
    if (trial.proposal === null || trial.verdict === null) continue;
    const known = earlier.trials.find(({ number }) => number === trial.number);
    if (known?.proposal === trial.proposal && known.verdict !== null) continue;
    const agreed = agreedValues(after, Object.keys(after.variables));
    ctx.observe(DECISION_LOG, trial.number, { trial, study: studyOf(tuning, trial.study), agreed } as Term);
  }
}

/** The facts of all nodes, in the order of their keys. */
export function readFacts<Fact>(
  nodes: readonly Node[],
  { name }: ObservationLog,
): readonly (readonly [key: number, fact: Fact])[] {
  const all: (readonly [number, Fact])[] = [];
  for (const { observations } of nodes)
    for (const [key, facts] of observations.read()[name] ?? [])
      for (const fact of facts) all.push([key, fact as Fact]);
  return all.sort((a, b) => a[0] - b[0]);
}
