/** Judges a trial on all nodes in the log, and hands its lease to the next values. */

import { type Case, isOutage, type Judgement, judgeClusterTrial } from "../judge/index.ts";
import { addTrial, endTrial, reviseStudy } from "../log/index.ts";
import { excessOverBudgets, logGain, sampleIn, settledRounds } from "../measure/index.ts";
import { areSameValues, isOlderOutage } from "../memory/index.ts";
import {
  changesTo,
  criteriaOf,
  type Draft,
  type LiveStudy,
  type Memory,
  type Reading,
  type Trial,
  type TrialReadings,
  TUNING,
  type Verdict,
  valuesOf,
} from "../model/index.ts";
import { bestProbe } from "../search/index.ts";
import {
  clusterProbes,
  DRAIN_US,
  isCorroborated,
  nextClusterValues,
  type Outage,
  unconfirmedCure,
} from "./cluster-plan.ts";
import { memoryOf } from "./study-memory.ts";

/** A trial on some nodes that has not taken even those out of an outage ends after so many settled rounds. */
const FUTILE_ROUNDS = 4;
/** Either of these gains shows that a partial repair is real: during its trial, or over the other nodes. */
const REPAIR_GAIN = { overTime: 0.3, overControl: 0.69 } as const;
const SURGE_START_US = 1_500_000;

function outageOf({ state, loop }: Draft, { changes }: Trial): Outage {
  const study = criteriaOf(loop, changes).study as LiveStudy;
  return { view: state, study, memory: memoryOf(state, study), nowUs: state[TUNING].nowUs };
}

/** Whether both sides of the trial are in an outage in its newest round. */
export function staysInOutage({ slos, during }: Case): boolean {
  const { trial = [], control = [] } = during.at(-1) ?? {};
  return isOutage(slos, trial) && (control.length === 0 || isOutage(slos, control));
}

/** Whether the trial's nodes are only ahead of an outage: they miss an SLO too, and their requests take no less time than at first. */
function isOnlyAhead({ study, slos, during }: Case): boolean {
  const rounds = settledRounds(during, 0);
  const [first, last] = [rounds[0], rounds.at(-1)];
  if (study?.unitUs == null || first === undefined || last === undefined || first === last) return false;
  const gainOver = (readings: readonly Reading[]): number =>
    logGain(study.objective, sampleIn(study.objective, readings), sampleIn(study.objective, last.trial)).gain;
  return (
    isOutage(slos, last.control) &&
    excessOverBudgets(slos, last.trial) > 0 &&
    gainOver(first.trial) < REPAIR_GAIN.overTime &&
    gainOver(last.control) < REPAIR_GAIN.overControl
  );
}

/** Revises the verdict of a search whose nodes do not get out of an outage. It cannot win, and soon makes way for trials on all nodes. */
export function withoutLocalGain(
  given: Case,
  { startedUs }: Trial,
  memory: Memory,
  judgement: Judgement,
): Judgement {
  // At the start of a surge, a candidate's bad events may come from the backlog that it has inherited.
  const isAtSurge = memory.misses.followsLoad && (startedUs ?? 0) - memory.missedUs < SURGE_START_US;
  if (judgement.verdict === "better" && (isOnlyAhead(given) || (staysInOutage(given) && !isAtSurge)))
    return { verdict: "not_sure", finding: { kind: "local_gain" } };
  return isFutile(given, memory, judgement) ? { verdict: "not_sure" } : judgement;
}

function isFutile(given: Case, { misses }: Memory, { verdict }: Judgement): boolean {
  return (
    verdict === null &&
    misses.isSevere &&
    staysInOutage(given) &&
    settledRounds(given.during, given.settleUs).length >= FUTILE_ROUNDS
  );
}

/** A change that was to end an outage, and is suspected of deepening it, fails its holdback unless it does better than the old values. */
export function withoutFailedRepair(
  given: Case,
  { pooled }: Trial,
  memory: Memory,
  judgement: Judgement,
): Judgement {
  return isFutile(given, memory, judgement) && isOlderOutage(memory) && (pooled?.gain ?? 0) < 0
    ? { verdict: "harmful" }
    : judgement;
}

export function judgeOnAllNodes(draft: Draft, trial: Trial, given: Case): Judgement {
  const outage = outageOf(draft, trial);
  const values = { ...outage.memory.values, ...valuesOf(trial.changes) };
  const others = clusterProbes(outage).filter((one) => !areSameValues(one.values, values));
  return judgeClusterTrial(given, outage.study, {
    best: bestProbe(outage.memory.values, others).effect,
    isCorroborated: isCorroborated(outage, values),
    waitUs: areSameValues(unconfirmedCure(outage) ?? {}, values) ? DRAIN_US : 0,
  });
}

function rememberWin(draft: Draft, trial: Trial): void {
  const { study, memory, nowUs } = outageOf(draft, trial);
  const values = { ...memory.values, ...valuesOf(trial.changes) };
  reviseStudy(draft, study.id, {
    memory: { ...memory, clusterWin: { values, load: memory.load, atUs: nowUs } },
  });
}

/** The next values start in the same log entry, because even a moment on the agreed values would fill the backend again. */
export function concludeOnAllNodes(
  draft: Draft,
  trial: Trial & { readonly readings: TrialReadings },
  verdict: Verdict,
): void {
  endTrial(draft, trial, verdict);
  if (verdict === "better") rememberWin(draft, trial);
  const outage = outageOf(draft, trial);
  const values = ["worse", "no_gain", "harmful"].includes(verdict) ? nextClusterValues(outage) : undefined;
  if (values === undefined) return;
  const { source, purpose, by, leased, leaseUntilUs, nodes, readings } = trial;
  addTrial(draft, {
    ...{ source, purpose, by, leased, leaseUntilUs, proposal: null, isWide: true, isClusterWide: true },
    changes: changesTo(draft.state, values),
    startedUs: outage.nowUs,
    nodes: nodes.map((one) => ({ ...one, during: {}, windows: 0 })),
    readings: { ...readings, during: [] },
  });
}
