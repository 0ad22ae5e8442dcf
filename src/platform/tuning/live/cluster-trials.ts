/** Judges a trial on all nodes in the log, and hands its lease to the next values. */

import { type Case, isOutage, type Judgement, judgeClusterTrial } from "../judge/index.ts";
import { addTrial, endTrial, reviseStudy } from "../log/index.ts";
import { settledRounds } from "../measure/index.ts";
import { areSameValues, followsRise, isOlderOutage } from "../memory/index.ts";
import {
  changesTo,
  criteriaOf,
  type Draft,
  type LiveStudy,
  type Memory,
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
  goodValues,
  isCorroborated,
  nextClusterValues,
  type Outage,
} from "./cluster-plan.ts";
import { memoryOf } from "./study-memory.ts";

/** A trial on some nodes that has not taken even those out of an outage ends after so many settled rounds. */
const FUTILE_ROUNDS = 4;

function outageOf({ state, loop }: Draft, { changes }: Trial): Outage {
  const study = criteriaOf(loop, changes).study as LiveStudy;
  return { view: state, study, memory: memoryOf(state, study), nowUs: state[TUNING].nowUs };
}

/** Whether both sides of the trial are in an outage in its newest round. */
export function staysInOutage({ slos, during }: Case): boolean {
  const { trial = [], control = [] } = during.at(-1) ?? {};
  return isOutage(slos, trial) && (control.length === 0 || isOutage(slos, control));
}

/**
 * Revises the verdict of a search on some nodes that stay in an outage. They cannot win, and they soon make way for trials
 * on all nodes. `isAtSurge`: it began with a surge, when a candidate's first windows hold the backlog that it has inherited.
 */
export function withoutLocalGain(
  given: Case,
  { patienceUs }: Trial,
  memory: Memory,
  judgement: Judgement,
  isAtSurge: boolean,
): Judgement {
  if (!staysInOutage(given) || (patienceUs !== undefined && !followsRise(memory))) return judgement;
  if (judgement.verdict === "better" && !isAtSurge)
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
    waitUs: goodValues(outage).some((one) => areSameValues(one, values)) ? DRAIN_US : 0,
  });
}

/** The earlier good values have not borne these conditions, so a later miss does not lead back to them. */
function rememberWin(draft: Draft, trial: Trial): void {
  const { study, memory, nowUs } = outageOf(draft, trial);
  const values = { ...memory.values, ...valuesOf(trial.changes) };
  const goods = memory.goods.map((one) =>
    areSameValues(one.values, values)
      ? one
      : { ...one, missed: [...new Set([...one.missed, ...memory.misses.slos])] },
  );
  reviseStudy(draft, study.id, {
    memory: { ...memory, goods, regression: null, clusterWin: { values, load: memory.load, atUs: nowUs } },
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
