/**
 * The verdict from the windows after a lease. Harm is blamed on a candidate if it began with the trial and ends with it. If it
 * goes on, the conditions have changed.
 */

import {
  badShare,
  byNode,
  changeOnNodes,
  directEffect,
  type Estimate,
  excessOverBudgets,
  hasMoreBad,
  isClearlyMissed,
  isOverBudget,
  logGain,
  longestUsIn,
  missesOnMostNodes,
  outcomesIn,
  readingsIn,
  sampleIn,
  settledRounds,
  totalEffect,
} from "../measure/index.ts";
import type { Goal, LiveStudy, Reading, Stop, Verdict } from "../model/index.ts";
import {
  attributableRounds,
  type Case,
  type Judgement,
  lastingEffect,
  shownRounds,
  UNDECIDED,
} from "./evidence.ts";
import { harmedSlo, type SloFinding } from "./guards.ts";
import {
  finalVerdict,
  GAIN_MIN,
  hasDoubts,
  isGainForAll,
  SEVERE,
  SPILLOVER_Z,
  spilloverOf,
} from "./trial.ts";

/** How long after the settling time nodes may take to recover: all of them, and the trial's own. */
const RECOVERY_US = { cluster: 2_500_000, own: 7_000_000 } as const;
const ROUNDS_MIN = 3;
/** Trial nodes have recovered when this much of their loss is left, or this share of it. */
const RECOVERED = { loss: 0.05, share: 1 / 4 } as const;
/** A recovery that takes so much longer than the settling time is a warm-up. */
const WARM_UP_US = 700_000;
/** A loss that grows by so much during a trial is a backlog. */
const GROWTH_MIN = 0.35;

/** How long the trial's nodes have been back on the agreed values. */
function backForUs({ after }: Case): number {
  return Math.max(0, ...(after.at(-1)?.trial.map(({ ageUs }) => ageUs) ?? []));
}

function isOverdue(given: Case, recoveryUs: number): boolean {
  // Rounds count too, in case the trial's nodes no longer report.
  return Math.max(backForUs(given), (given.after.length - 1) * 500_000) >= given.settleUs + recoveryUs;
}

function totalOf(given: Case): Pick<Judgement, "total"> {
  const [{ study, before, share }, rounds] = [given, shownRounds(given)];
  return study === undefined
    ? {}
    : {
        total: totalEffect(
          directEffect(study.objective, before, rounds),
          spilloverOf(given, study, rounds),
          share,
        ),
      };
}

/** The other nodes have missed an SLO during the trial. */
function afterHarmElsewhere(given: Case, finding: SloFinding): Judgement {
  const slo = given.slos.find(({ id }) => id === finding.slo);
  if (slo === undefined) return { verdict: "conditions_changed" };
  const [during, now] = [readingsIn(given.during, "control"), readingsIn(given.after.slice(-2), "control")];
  const [earlier, later] = [outcomesIn(slo, during), outcomesIn(slo, now)];
  const nodesIn = (readings: readonly Reading[]): number => new Set(readings.map(({ node }) => node)).size;
  // A node that has failed meanwhile explains a short burst of bad events.
  if (given.after.length >= 2 && nodesIn(readingsIn(given.after)) < nodesIn(given.before))
    return { verdict: "conditions_changed" };
  // So does one that has come back with a backlog, if the nodes that were there all along have met the SLO.
  const stayed = during.filter(({ node }) => given.before.some((one) => one.node === node));
  if (stayed.length < during.length && !isOverBudget(slo, outcomesIn(slo, stayed)))
    return { verdict: "conditions_changed" };
  if (
    given.after.length >= 2 &&
    (!isOverBudget(slo, later) ||
      badShare(later) <= badShare(outcomesIn(slo, given.before)) ||
      (isOverdue(given, RECOVERY_US.cluster) && hasMoreBad(earlier, later)))
  )
    return { verdict: "harmful", finding, ...totalOf(given) };
  return isOverdue(given, RECOVERY_US.cluster) ? { verdict: "conditions_changed", finding } : UNDECIDED;
}

/** The spillover that shows against both the time before and the time after. A step or a ramp of the conditions shows in only one. */
function confirmed(sinceBefore: Estimate, sinceAfter: Estimate, isExpected: boolean): Estimate {
  const isAgreed = isExpected || sinceAfter.gain / sinceBefore.gain > 1 / 3;
  return isAgreed
    ? { gain: (sinceBefore.gain + sinceAfter.gain) / 2, error: sinceBefore.error }
    : { gain: 0, error: 0 };
}

/** The objective has moved on the other nodes during the trial. */
function afterSpillover(given: Case, study: LiveStudy, { verdict }: Stop): Judgement {
  const settled = settledRounds(given.after, given.settleUs, 0).slice(-ROUNDS_MIN);
  // Requests that the trial has slowed go on ending for a while.
  const isLast = isOverdue(
    given,
    RECOVERY_US.cluster + longestUsIn(study.objective, readingsIn(given.during, "control")),
  );
  if (settled.length < ROUNDS_MIN && !isLast) return UNDECIDED;
  const effect = lastingEffect(given, attributableRounds(given));
  const sinceBefore = spilloverOf(given, study, effect.rounds);
  const sinceAfter = changeOnNodes(
    study.objective,
    readingsIn(settled, "control"),
    readingsIn(effect.rounds, "control"),
  );
  const isClear =
    given.isShared === true || Math.abs(sinceBefore.gain) > SPILLOVER_Z * (sinceBefore.error ?? 0);
  const spillover = isClear
    ? confirmed(sinceBefore, sinceAfter, given.isShared === true && verdict === "better")
    : { gain: 0, error: 0 };
  if (spillover.gain === 0) {
    // Severe harm to a shared resource may be slow to fade. A smaller drift has met both sides alike, so their comparison stands.
    if (isClear && -sinceBefore.gain / given.share > SEVERE)
      return isLast ? { verdict: "conditions_changed", finding: { kind: "spillover" } } : UNDECIDED;
    const direct = finalVerdict(effect);
    return { verdict: direct === "better" && hasDoubts(given, study, effect) ? "not_sure" : direct };
  }
  const total = totalEffect(effect, spillover, given.share);
  const keepsWin = total.gain > GAIN_MIN && verdict === "better" && !given.isShared;
  const tested: Verdict = isGainForAll(total) || keepsWin ? "better" : finalVerdict(total);
  // A gain that shows only on the other nodes may be a coincidence, until a second trial has moved them too.
  const isUnconfirmed = verdict !== "better" && !given.isShared;
  const isDoubtful =
    tested === "better" && (isUnconfirmed || hasDoubts(given, study, { ...effect, rawGain: total.gain }));
  return { verdict: isDoubtful ? "not_sure" : tested, finding: { kind: "spillover" }, total };
}

/** Whether the loss has grown on each of several trial nodes. A warm-up is worst at first, and a fault seldom meets just these nodes. */
function grewOnAllNodes({ during }: Case, objective: Goal): boolean {
  const rounds = settledRounds(during, 0);
  const [first, last] = [rounds.slice(0, 1), rounds.slice(-2)];
  const growth = (from: readonly Reading[], to: readonly Reading[]): number =>
    -logGain(objective, sampleIn(objective, from), sampleIn(objective, to)).gain;
  const drift = Math.max(0, growth(readingsIn(first, "control"), readingsIn(last, "control")));
  const nodes = byNode(readingsIn(rounds, "trial"));
  return (
    nodes.length >= 2 && nodes.every((own) => growth(own.slice(0, 1), own.slice(-2)) > GROWTH_MIN + drift)
  );
}

/** The trial's own nodes did worse on the objective. */
function afterLoss(given: Case, { objective }: LiveStudy, stop: Stop): Judgement {
  const during = lastingEffect(given, shownRounds(given));
  const now = directEffect(objective, given.before, settledRounds(given.after, 0).slice(-1));
  if (now.trial.count === 0 || -now.gain > Math.max(RECOVERED.loss, -during.gain * RECOVERED.share)) {
    if (!isOverdue(given, RECOVERY_US.own)) return UNDECIDED;
    return grewOnAllNodes(given, objective)
      ? stop
      : { verdict: "conditions_changed", finding: { kind: "warm_up" } };
  }
  const tookUs = backForUs(given);
  // A backlog takes time to drain too, but it grows during the trial, and its requests are as old as the wait.
  const isBacklog =
    during.trendZ < -2 ||
    grewOnAllNodes(given, objective) ||
    2 * longestUsIn(objective, readingsIn(given.after, "trial")) > tookUs;
  return tookUs >= given.settleUs + WARM_UP_US && !isBacklog
    ? { verdict: "not_sure", finding: { kind: "warm_up" }, settleUs: tookUs + 500_000 }
    : stop;
}

/** The trial's own nodes broke a guard. The verdict stands, and waits only so that the next trial finds them recovered. */
function afterHarm(given: Case, stop: Stop): Judgement {
  const last = settledRounds(given.after, 0).slice(-1);
  const isHarmed =
    harmedSlo(given.slos, readingsIn(last, "trial"), [readingsIn(last, "control"), given.before]) !==
    undefined;
  return (last.length > 0 && !isHarmed) || isOverdue(given, RECOVERY_US.own) ? stop : UNDECIDED;
}

/** Whether the nodes that never had the candidate miss an SLO more and more, although its lease is over. */
function isGettingWorse({ slos, during, after }: Case): boolean {
  const [earlier, now] = [
    readingsIn([...during.slice(-2), ...after.slice(0, 1)], "control"),
    readingsIn(after.slice(-1), "control"),
  ];
  return (
    after.length >= 2 &&
    slos.some((slo) => {
      const outcomes = outcomesIn(slo, now);
      return (
        !slo.judgesModel &&
        isClearlyMissed(slo, outcomes) &&
        missesOnMostNodes(slo, now) &&
        hasMoreBad(outcomes, outcomesIn(slo, earlier))
      );
    })
  );
}

/** The trial's nodes got out of a miss. That was the candidate's doing only if they do worse again on the old values. */
function afterRepair(given: Case, { objective }: LiveStudy, stop: Stop): Judgement {
  const [cured, now] = [
    readingsIn(given.during.slice(-1), "trial"),
    readingsIn(given.after.slice(-2), "trial"),
  ];
  const hasRelapsed =
    harmedSlo(given.slos, now, [cured]) !== undefined ||
    (excessOverBudgets(given.slos, now) > 0 && -changeOnNodes(objective, cured, now).gain > GROWTH_MIN);
  if (hasRelapsed) return stop;
  return isOverdue(given, RECOVERY_US.cluster)
    ? { verdict: "conditions_changed", finding: { kind: "recovered_anyway" } }
    : UNDECIDED;
}

export function judgeAftermath(given: Case, stop: Stop): Judgement {
  const { study } = given;
  const { verdict, finding, decidedBy } = stop;
  if (study !== undefined && verdict === "better" && finding?.kind === "slo")
    return afterRepair(given, study, stop);
  // Harm to a shared resource may go on growing for a moment, so a finding on the other nodes gets one more round.
  const isElsewhere = finding?.kind === "spillover" || (finding?.kind === "slo" && finding.isElsewhere);
  if (isGettingWorse(given) && (!isElsewhere || given.after.length >= ROUNDS_MIN))
    return { verdict: "conditions_changed", ...(isElsewhere && { finding }) };
  if (finding?.kind === "slo" && finding.isElsewhere) return afterHarmElsewhere(given, finding);
  if (study !== undefined && finding?.kind === "spillover") return afterSpillover(given, study, stop);
  return study === undefined || finding !== undefined || decidedBy !== undefined
    ? afterHarm(given, stop)
    : afterLoss(given, study, stop);
}
