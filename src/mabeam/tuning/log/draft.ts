/** The replicated state while one log entry is applied to it, and the steps that all of the loop's commands share. */

import type { Term } from "#beam/kernel/index.ts";
import {
  agentsUp,
  endProbation,
  findProposal,
  RELATIVE_COST,
  type VariableMetric,
  type VariablesState,
  variableOf,
  variablesOf,
} from "../../variables/index.ts";
import { compacted } from "../measure/index.ts";
import {
  criteriaOf,
  type Draft,
  definitionOf,
  type Goal,
  isProbation,
  isRunning,
  type Loop,
  SAMPLES,
  type Samples,
  type Source,
  type Study,
  sourceOf,
  studyOf,
  TRAINING_VARIABLES,
  TRIALS_KEPT,
  type Trial,
  type TrialChange,
  TUNING,
  type Tuning,
  type Verdict,
  type WantedTrial,
} from "../model/index.ts";

/** The least time between two rounds of a trial. */
export const ROUND_US = 500_000;

/** A trial of a measure may take so many samples, which find a gain of a tenth of one sample's standard deviation. */
const SAMPLES_MAX = 1_280;
const ROUNDS = { measureMin: 4, measureMax: 40, training: 3, accuracy: 8 } as const;
/** Settled rounds. Most live trials end after three or four; these leave time for a warm-up and for slow requests. */
const LIVE_ROUNDS_MAX = 28;
/** A trial on all nodes goes on only while a backlog drains, which can take much longer. */
const CLUSTER_ROUNDS_MAX = 60;
/** The share of a proposal's deadline that its trial may use. */
const DEADLINE_SHARE = 0.6;
/** A protocol may ask about many amendments of one proposal. */
const AMENDMENT_ROUNDS = 2;

export function revise(draft: Draft, fields: Partial<Tuning>): void {
  draft.state = { ...draft.state, [TUNING]: { ...draft.state[TUNING], ...fields } };
}

export function reviseStudy(draft: Draft, id: string, fields: Partial<Study>): void {
  const tuning = draft.state[TUNING];
  revise(draft, { studies: { ...tuning.studies, [id]: { ...studyOf(tuning, id), ...fields } } });
}

export function putTrial(draft: Draft, trial: Trial): void {
  revise(draft, {
    trials: draft.state[TUNING].trials.map((one) => (one.number === trial.number ? trial : one)),
  });
}

export function runningTrial(draft: Draft, number: number): Trial | undefined {
  return draft.state[TUNING].trials.find((one) => one.number === number && isRunning(one));
}

/** Takes the result of a step of the variables machine. */
export function adopt(
  draft: Draft,
  outcome: { readonly state: VariablesState; readonly notices: readonly Term[] },
): void {
  // The variables machine copies the fields that it does not know.
  draft.state = outcome.state as Draft["state"];
  draft.notices.push(...outcome.notices);
}

/** The variables that a trial is known to be measured under before any report has come. */
export function namesUnder(
  { loop, state }: Draft,
  source: Source,
  changes: readonly TrialChange[],
): readonly string[] {
  const own = changes.map(({ variable }) => variable);
  if (source === "measure") return own;
  const isUnder = (name: string): boolean =>
    source === "live"
      ? sourceOf(loop, name) === "live"
      : TRAINING_VARIABLES.includes(name) && !definitionOf(loop, name);
  return [
    ...new Set([
      ...own,
      ...variablesOf(state)
        .map(({ spec }) => spec.name)
        .filter(isUnder),
    ]),
  ];
}

export function studyFor(loop: Loop, source: Source, changes: readonly TrialChange[]): string | null {
  if (source === "live") return criteriaOf(loop, changes).study?.id ?? null;
  return source === "measure" ? (changes[0]?.variable ?? null) : null;
}

export function addTrial(draft: Draft, wanted: WantedTrial): void {
  const { state, loop } = draft;
  const tuning = state[TUNING];
  const { source, changes } = wanted;
  const study = studyFor(loop, source, changes);
  const trial: Trial = {
    number: tuning.trialCount + 1,
    metric: metricOf(draft, wanted),
    basis: Object.fromEntries(
      namesUnder(draft, source, changes).map((name) => [name, variableOf(state, name)?.version ?? 1]),
    ),
    study,
    epoch: studyOf(tuning, study).epoch,
    rounds: 0,
    roundsMax: roundsFor(draft, wanted),
    startedUs: null,
    endedUs: null,
    verdict: null,
    pooled: null,
    agents: [],
    leased: [],
    leaseUntilUs: 0,
    nodes: [],
    ...wanted,
  };
  let surplus = tuning.trials.length + 1 - TRIALS_KEPT;
  const kept = tuning.trials.filter((one) => isRunning(one) || surplus-- <= 0);
  revise(draft, { trials: [...kept, trial], trialCount: trial.number });
}

function metricOf({ loop }: Draft, { source, purpose, changes }: WantedTrial): VariableMetric {
  if (source === "live") {
    const { study, constraints } = criteriaOf(loop, changes);
    const { key, isMaximized } = study?.objective ?? (constraints[0] as Goal);
    return { name: study?.variables[0]?.definition.metric ?? key, isMaximized };
  }
  const metrics = changes.flatMap(({ variable }) => definitionOf(loop, variable)?.spec.metric ?? []);
  if (metrics.length > 0) return changes.length === 1 ? (metrics[0] as VariableMetric) : RELATIVE_COST;
  return purpose === "probation"
    ? { name: "accuracy", isMaximized: true }
    : { name: "validation loss", isMaximized: false };
}

function roundsFor(draft: Draft, wanted: WantedTrial): number {
  const { loop, state } = draft;
  const { source, purpose, changes, proposal } = wanted;
  if (purpose === "probation" && source === "training") return ROUNDS.accuracy;
  const samples = definitionOf(loop, changes[0]?.variable ?? "")?.definition.samples ?? SAMPLES;
  const needed = Math.ceil(SAMPLES_MAX / (samples * Math.max(1, agentsUp(state).length)));
  const ofAgents =
    source === "measure" ? Math.max(ROUNDS.measureMin, Math.min(ROUNDS.measureMax, needed)) : ROUNDS.training;
  const ofNodes = wanted.isClusterWide ? CLUSTER_ROUNDS_MAX : LIVE_ROUNDS_MAX;
  const rounds = source === "live" ? ofNodes : ofAgents;
  if (purpose !== "vote") return rounds;
  const proposed = findProposal(state, proposal ?? "")?.changes ?? [];
  const isAmended = changes.some(({ value }, at) => value !== proposed[at]?.value);
  return Math.max(
    1,
    Math.min(
      isAmended ? AMENDMENT_ROUNDS : rounds,
      Math.floor((DEADLINE_SHARE * loop.deadlineUs) / ROUND_US),
    ),
  );
}

function compactedAll(samples: Samples): Samples {
  return Object.fromEntries(Object.entries(samples).map(([key, sample]) => [key, compacted(sample)]));
}

/** Ends a trial, and with it the probation that it decides. The leader then rolls a failed one back. */
export function endTrial(draft: Draft, { readings: _dropped, ...trial }: Trial, verdict: Verdict): void {
  const { nowUs } = draft.state[TUNING];
  const nodes = trial.nodes.map((one) => ({
    ...one,
    before: compactedAll(one.before),
    during: compactedAll(one.during),
  }));
  putTrial(draft, { ...trial, nodes, verdict, endedUs: nowUs, startedUs: trial.startedUs ?? nowUs });
  if (!isProbation(trial) || trial.proposal === null || verdict === "suspect") return;
  const others = draft.state[TUNING].trials.filter(
    (one) => one.proposal === trial.proposal && isRunning(one),
  );
  if (verdict === "harmful" || others.length === 0)
    adopt(
      draft,
      endProbation(draft.state, trial.proposal, verdict === "harmful" ? "failed" : "passed", draft.index),
    );
}

/** Replaces a live probation by a comparison with the old values, on the suspects if there are any. */
export function holdBack(draft: Draft, probation: Trial, suspects: readonly number[]): void {
  const { source, changes, by, proposal } = probation;
  endTrial(draft, probation, "suspect");
  addTrial(draft, { source, purpose: "holdback", changes, by, proposal, leased: suspects });
}
