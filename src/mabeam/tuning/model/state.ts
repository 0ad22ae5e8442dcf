/**
 * The replicated state of the tuning loop, beside the variables on the platform's Raft log.
 *
 * Bounded: the newest `TRIALS_KEPT` trials and rollbacks, and `OBSERVATIONS_KEPT` observations of each study.
 */

import type { Override } from "#foundation/config/index.ts";
import {
  type Change,
  type Stakes,
  type VariableMetric,
  type VariablesState,
  type VariableValue,
  variableOf,
} from "../../variables/index.ts";
import type { Control, MoveRecord, Warning } from "./control.ts";
import type { Effects, InterestState } from "./interests.ts";
import type { Memory } from "./memory.ts";
import type { ClusterEffect, Finding, LogHistogram, TrialReadings } from "./readings.ts";

/** The tag of its commands and notices, and its field of the replicated state. */
export const TUNING = "tuning_loop";

/** The server of each node that takes part in the loop. */
export const TUNER = "tuning_server";

export type Values = { readonly [variable: string]: VariableValue };
export type Versions = { readonly [variable: string]: number };

/** As `Moments`, but a term. */
export type Sample = {
  readonly count: number;
  readonly mean: number;
  readonly squares: number;
  /** For a quantile: the events of its windows. They are merged only when a level is needed. */
  readonly histograms?: readonly LogHistogram[];
};
export type Samples = { readonly [goal: string]: Sample };

/** Where evidence comes from: a feature's `measure`, training copies of the model, or the running nodes' metrics. */
export type Source = "measure" | "training" | "live";

declare module "#beam/world/faults/action-spec.ts" {
  interface ActionSpec<A> {
    /** The variables whose best values this action moves. The pages turn to them. */
    readonly retunes?: Source;
  }
}

/**
 * `search`: an agent's candidate. `vote`: the values of an open proposal. `probation`: an accepted change.
 * `holdback`: a live change that probation suspects, against the old value on a few nodes.
 */
export type Purpose = "search" | "vote" | "probation" | "holdback";

export type Verdict =
  | "better"
  | "worse"
  /** So much worse, or so far beyond a constraint, that it was stopped at once. Under probation: it is rolled back. */
  | "harmful"
  | "no_gain"
  /** It has used up its rounds. A later trial of the same values goes on from its evidence. */
  | "not_sure"
  /** The verdict of a passed probation, and of a setting without an objective. */
  | "harmless"
  /** The nodes do worse than before the change, so a holdback follows. */
  | "suspect"
  | "no_data"
  /** A variable that it was measured under has changed. */
  | "stale"
  | "conditions_changed"
  | "cancelled";

export type TrialChange = Pick<Change, "variable" | "baseVersion" | "baseValue" | "value">;

/** Whether the coordinator got the same result when it repeated an agent's measurement. */
export type Audit = "confirmed" | "refuted";

/** One agent's reports in one trial. Losses and gains are in the metric's unit, and a positive gain is better. */
export type AgentEvidence = {
  readonly agent: string;
  readonly round: number;
  readonly baseLoss: number;
  /** One value for each report. */
  readonly gains: Sample;
  readonly latest: number;
  /** The sum of the reports' own variances; null if a report is one noisy sample. */
  readonly variance: number | null;
  readonly samples: number;
  readonly isExact: boolean;
  readonly audit: Audit | null;
  /** For invariants and pages only: the loop never reads it. */
  readonly isForged?: true;
};

/** One node's windows in one live trial, as losses (`lossOf`). */
export type NodeEvidence = {
  readonly node: number;
  readonly before: Samples;
  readonly during: Samples;
  readonly windows: number;
  /** The end of its last counted window, by its own clock. */
  readonly lastUs: number;
};

/** `current` and `candidate` are in the metric's unit. `gain` and its 95% `margin` are shares, and a positive gain is better. */
export type Pooled = {
  readonly current: number;
  readonly candidate: number;
  readonly gain: number;
  readonly margin: number | null;
};

export type Trial = {
  readonly number: number;
  readonly source: Source;
  readonly purpose: Purpose;
  readonly changes: readonly TrialChange[];
  readonly metric: VariableMetric;
  /** The agent that asked for it, or the proposer. */
  readonly by: string;
  /** The proposal that it is evidence for. */
  readonly proposal: string | null;
  /** The versions that it was measured under. */
  readonly basis: Versions;
  readonly study: string | null;
  readonly epoch: number;
  readonly rounds: number;
  readonly roundsMax: number;
  readonly startedUs: number | null;
  readonly endedUs: number | null;
  readonly verdict: Verdict | null;
  /** The goal that decided a live verdict, if it is not the objective. */
  readonly decidedBy?: string;
  readonly pooled: Pooled | null;
  readonly agents: readonly AgentEvidence[];
  /** The nodes that hold its lease. In a holdback that has not started: the suspects. */
  readonly leased: readonly number[];
  readonly leaseUntilUs: number;
  readonly nodes: readonly NodeEvidence[];
  /** It is one of several candidates that run at once, because an SLO is missed. */
  readonly isWide?: true;
  /** A wide trial that runs alone on all nodes, which are compared with their own past. */
  readonly isClusterWide?: true;
  readonly clusterEffect?: ClusterEffect;
  /** Most requests were still bad at its end, and it had not taken its own nodes out of that outage. */
  readonly endedInOutage?: true;
  /** It has had no requests to measure for some seconds. */
  readonly isIdle?: true;
  readonly finding?: Finding;
  readonly readings?: TrialReadings;
  /** The interest whose agent has asked for it, and by whose metric it is judged. `metric` and `pooled` stay the objective's. */
  readonly interest?: string;
  /** With interests, once it has ended: its study's agreed values at the time, and the effect on each interest. */
  readonly from?: Values;
  readonly effects?: Effects;
  /** With interests: what its proposal means for each, and how the vote has ended. */
  readonly stakes?: Stakes;
  readonly vote?: "accepted" | "rejected" | "undecided";
};

/** What is known of one point of a study's search space. */
export type Observation = {
  readonly values: Values;
  readonly loss: Sample;
  /** Who took it, for a measure. */
  readonly agent?: string;
  /** For a live point: how far it is beyond the constraints, and the verdict of its trial. */
  readonly excess?: number;
  readonly verdict?: Verdict;
  /** With interests: the point was vetoed or outvoted, or the team has voted to leave it. */
  readonly refusal?: "veto" | "vote" | "left";
};

/** What began an epoch: another load, another level of the objective, a missed SLO, nodes that returned, an interest past its limit,
 * an operator's change of the interests, a rollback by the guard, a broken constraint, or only the age of the evidence. */
export type Cause = "load" | "level" | "slo" | "nodes" | "limit" | "interests" | "undo" | "breach" | "aged";

/** The evidence on one measured variable, or on the live variables of one objective, under the present conditions. */
export type Study = {
  /** Counts the changes of conditions. */
  readonly epoch: number;
  readonly sinceUs: number;
  readonly cause?: Cause;
  readonly observations: readonly Observation[];
  /** Events per second and node, for a live study that names its load. */
  readonly load: number | null;
  /** The other variables that its measure reads. */
  readonly reads: readonly string[];
  /** Agents that have measured the current value to be different from before. */
  readonly changedFor: readonly string[];
  /** Agents with a refuted report. */
  readonly distrusted: readonly string[];
  readonly memory?: Memory;
  /** Present while an overload keeps a variable away from its usual value. */
  readonly control?: Control;
  readonly lastMove?: MoveRecord;
};

/** Values that were rolled back. Agents leave them alone while the other variables and the study's conditions stay as they were. */
export type Harm = { readonly values: Values; readonly under: Values; readonly study: string | null };

export type Rollback = {
  readonly proposal: number;
  readonly changes: readonly TrialChange[];
  /** The number of the probation or holdback that the change has failed, or the guard's warning. */
  readonly cause: number | Warning;
  readonly atUs: number;
};

export type Tuning = {
  /** The node that pools the measurements: the Raft leader's. */
  readonly coordinator: number | null;
  /** The coordinator's clock in its latest command. */
  readonly nowUs: number;
  readonly trials: readonly Trial[];
  /** How many trials there have ever been. */
  readonly trialCount: number;
  readonly studies: { readonly [id: string]: Study };
  readonly harms: readonly Harm[];
  readonly rollbacks: readonly Rollback[];
  /** The operator's latest write of each setting that the log knows of. A newer one takes effect before it is agreed. */
  readonly configured: { readonly [path: string]: Configured };
  /** Absent until something about the interests has changed. */
  readonly interests?: InterestState;
};

/** `refusedAt`: the version of the setting's variable that could not take the value, because it is frozen or has a narrower range. */
export type Configured = Override & { readonly refusedAt?: number };

/** Whether the operator's write holds in place of this version of the variable. */
export function isOverridden(
  { configured }: Tuning,
  path: string | undefined,
  version: number | undefined,
): boolean {
  return version !== undefined && configured[path ?? ""]?.refusedAt === version;
}

/** A node returns to the agreed values so long after the last entry that renewed its lease. */
export const LEASE_US = 2_000_000;

export const TRIALS_KEPT = 100;
export const OBSERVATIONS_KEPT = 120;

export const NO_TUNING: Tuning = {
  coordinator: null,
  nowUs: 0,
  trials: [],
  trialCount: 0,
  studies: {},
  harms: [],
  rollbacks: [],
  configured: {},
};

const NEW_STUDY: Study = {
  epoch: 0,
  sinceUs: 0,
  observations: [],
  load: null,
  reads: [],
  changedFor: [],
  distrusted: [],
};

/** The loop's state and the variables at one log index. */
export type LoopView = Pick<VariablesState, "variables"> & { readonly [TUNING]: Tuning };

export function studyOf({ studies }: Tuning, id: string | null): Study {
  return id !== null && Object.hasOwn(studies, id) ? (studies[id] as Study) : NEW_STUDY;
}

export function isRunning({ verdict }: Trial): boolean {
  return verdict === null;
}

/** Whether its nodes run on other values than the agreed ones. A trial may go on watching them after that. */
export function holdsLease(trial: Trial): boolean {
  return (
    isRunning(trial) && trial.startedUs !== null && trial.leased.length > 0 && trial.readings?.stop == null
  );
}

export function isProbation({ purpose }: Trial): boolean {
  return purpose === "probation" || purpose === "holdback";
}

/** Whether it has no control nodes, so that all nodes are compared with the time before it. */
export function comparesWithPast({ purpose, isClusterWide }: Trial): boolean {
  return purpose === "probation" || isClusterWide === true;
}

export function valuesOf(changes: readonly TrialChange[], field: "value" | "baseValue" = "value"): Values {
  return Object.fromEntries(changes.map((change) => [change.variable, change[field]]));
}

/** The agreed values of these variables. */
export function agreedValues(view: Pick<LoopView, "variables">, names: readonly string[]): Values {
  const known = names.flatMap((name) => variableOf(view, name) ?? []);
  return Object.fromEntries(known.map(({ spec, value }) => [spec.name, value]));
}

/** The values that the controllers have put in force, in place of the agreed ones. */
export function controlledValues({ studies }: Tuning): Values {
  const entries = Object.values(studies).flatMap(({ control }) =>
    control?.value == null ? [] : [[control.variable, control.value]],
  );
  return Object.fromEntries(entries);
}

/** The values that the nodes outside a trial run on. */
export function valuesInForce(view: LoopView, names: readonly string[]): Values {
  const controlled = Object.entries(controlledValues(view[TUNING])).filter(([name]) => names.includes(name));
  return { ...agreedValues(view, names), ...Object.fromEntries(controlled) };
}

/** The changes that lead from the agreed values to these. */
export function changesTo(view: Pick<LoopView, "variables">, values: Values): readonly TrialChange[] {
  return Object.entries(values).flatMap(([variable, value]) => {
    const known = variableOf(view, variable);
    return known === undefined || known.value === value
      ? []
      : { variable, value, baseValue: known.value, baseVersion: known.version };
  });
}

/** Whether `whole` has all the values of `part`. */
export function includesValues(whole: Values, part: Values): boolean {
  return Object.keys(part).every((name) => whole[name] === part[name]);
}

export function isSameChange(a: readonly TrialChange[], b: readonly TrialChange[]): boolean {
  const isIn = ({ variable, value, baseVersion }: TrialChange): boolean =>
    b.some((one) => one.variable === variable && one.value === value && one.baseVersion === baseVersion);
  return a.length === b.length && a.every(isIn);
}

export function areCurrent(view: Pick<LoopView, "variables">, versions: Versions): boolean {
  return Object.entries(versions).every(
    ([name, version]) => (variableOf(view, name)?.version ?? 1) === version,
  );
}

/** Whether a trial's evidence was taken under the present variables and conditions. */
export function isCurrent(view: LoopView, trial: Trial): boolean {
  return areCurrent(view, trial.basis) && studyOf(view[TUNING], trial.study).epoch === trial.epoch;
}

/** Whether these values would bring back a rolled back combination under the same conditions. */
export function isKnownHarm(view: LoopView, values: Values): boolean {
  return view[TUNING].harms.some((harm) => {
    const names = [...Object.keys(harm.values), ...Object.keys(harm.under)];
    const point = { ...agreedValues(view, names), ...values };
    const isTouched = Object.keys(values).some((name) => name in harm.values);
    return isTouched && includesValues(point, { ...harm.under, ...harm.values });
  });
}

/** How long a candidate that has won its trial waits to be proposed, after the last trial of its study. */
const WINNER_US = 10_000_000;

/** Candidates that have won their trial, are still current, and have not been proposed. */
export function winnersOf(view: LoopView, nowUs: number): readonly Trial[] {
  const { trials } = view[TUNING];
  return trials.filter(
    (trial) =>
      trial.verdict === "better" &&
      trial.proposal === null &&
      isCurrent(view, trial) &&
      nowUs - (trials.findLast(({ study }) => study === trial.study)?.endedUs ?? nowUs) < WINNER_US,
  );
}

/** The largest number of liars that a team of this size tolerates. */
export function liarsTolerated(agents: number): number {
  return Math.max(0, Math.floor((agents - 1) / 3));
}
