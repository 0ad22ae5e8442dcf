/** Chooses the judge of a running trial, and records its verdict in the study's evidence and memory. */

import { ln } from "#beam/numeric/index.ts";
import { variableOf } from "../../variables/index.ts";
import { effectsOf, interpolatedLoss, isJudgedFor, studySeenBy } from "../interests/index.ts";
import {
  type Case,
  GAIN_MIN,
  type Judgement,
  judgeAftermath,
  judgeHoldback,
  judgeProbation,
  judgeTrial,
  judgeWide,
  mainGoalOf,
  pooledOf,
  shownRounds,
} from "../judge/index.ts";
import { endTrial, holdBack, observe, reviseStudy } from "../log/index.ts";
import {
  directEffect,
  type Estimate,
  excessOverBudgets,
  excessOverConstraints,
  improvedBy,
  isLogarithmic,
  logGain,
  mergeAll,
  readingsIn,
  sampleIn,
  sampleOf,
  withPrior,
  Z_95,
} from "../measure/index.ts";
import { afterTrial, followsRise, settleUsOf, withSettling } from "../memory/index.ts";
import {
  agreedValues,
  criteriaOf,
  type Draft,
  type Interest,
  includesValues,
  isProbation,
  isSameChange,
  type Sample,
  studyOf,
  type Trial,
  type TrialReadings,
  TUNING,
  TUNING_BUGS,
  type Tuning,
  type Verdict,
  valuesInForce,
  valuesOf,
} from "../model/index.ts";
import {
  concludeOnAllNodes,
  judgeOnAllNodes,
  staysInOutage,
  withoutFailedRepair,
  withoutLocalGain,
} from "./cluster-trials.ts";
import { leadInterest, verdictOfEffect, withInterests } from "./judge-interests.ts";
import { hasWonTrial, memoryOf } from "./study-memory.ts";

/** A live trial that has begun to collect windows. */
export type Started = Trial & { readonly readings: TrialReadings };

type Decided = Judgement & { readonly verdict: Verdict };

/** A settling time that is so many times the one that was used makes the earlier trials worthless. */
const OUTDATING_FACTOR = 2;
/** Harm that has coincided twice within this time with the same candidate is no coincidence. */
const REPEAT_US = 60_000_000;
/** How long the queues of an outage are taken to go on filling. */
const ONSET_US = 1_500_000;

/** Whether a trial of one of these variables has moved the nodes outside it, and no other variable of that trial explains it. */
export function sharesResource({ trials }: Tuning, names: readonly string[]): boolean {
  const sharing: string[] = [];
  for (const { finding, verdict, changes } of trials) {
    const isElsewhere = finding?.kind === "spillover" || (finding?.kind === "slo" && finding.isElsewhere);
    if (!isElsewhere || verdict === "conditions_changed") continue;
    const changed = changes.map(({ variable }) => variable);
    if (!changed.some((name) => sharing.includes(name))) sharing.push(...changed);
  }
  return names.some((name) => sharing.includes(name));
}

/** The last trial of the same change under the same conditions, unless something has disturbed it. */
function earlierTrial({ trials }: Tuning, trial: Trial): Trial | undefined {
  const last = trials.findLast(
    (one) =>
      one.number < trial.number && one.epoch === trial.epoch && isSameChange(one.changes, trial.changes),
  );
  return last?.finding !== undefined || last?.isWide ? undefined : last;
}

/** What the earlier trials of the same change have found, if they were too short to tell. */
function priorOf({ state }: Pick<Draft, "state">, trial: Trial): Pick<Case, "prior"> {
  const last = earlierTrial(state[TUNING], trial);
  if (last?.pooled?.margin == null) return {};
  if (last.verdict !== "not_sure" && last.verdict !== "no_gain") return {};
  const { gain, margin } = last.pooled;
  const prior =
    trial.interest === undefined
      ? withPrior({ gain, error: margin / Z_95 }, priorOf({ state }, last).prior)
      : last.effects?.[trial.interest];
  return prior === undefined ? {} : { prior };
}

/** The interest's effect in the last trial of the same change, or else its share of a larger step's loss. */
function priorEffect(
  { state, loop }: Pick<Draft, "state" | "loop">,
  trial: Trial,
  interest: Interest,
): Estimate | undefined {
  const repeated = earlierTrial(state[TUNING], trial)?.effects?.[interest.id];
  const { spec } = variableOf(state, trial.changes[0]?.variable ?? "") ?? {};
  // An interest that has stepped over its own optimum expects a gain in between.
  if (repeated !== undefined || spec === undefined || isJudgedFor(loop, interest, trial)) return repeated;
  return interpolatedLoss(state[TUNING].trials, trial, spec, interest);
}

export function caseOf({ state, loop, hasDefect }: Draft, trial: Started): Case {
  const { study, constraints, settleUs } = criteriaOf(loop, trial.changes);
  const { before, during, stop, after } = trial.readings;
  const memory = study && memoryOf(state, study);
  return {
    ...{ study, constraints, before, during, stop, after, hasDefect },
    slos: hasDefect(TUNING_BUGS.ignoresSlos) ? [] : loop.slos,
    settleUs: settleUsOf({ settleUs }, memory),
    // A surge cannot wait for late effects, which the cure's probation still watches.
    delayUs: trial.isWide && memory?.misses.followsLoad ? 0 : (memory?.settleUs ?? 0),
    breached: memory?.breached ?? [],
    roundsLeft: trial.roundsMax - trial.rounds,
    share: trial.leased.length / trial.nodes.length,
    priorFor: (interest) => priorEffect({ state, loop }, trial, interest),
    isShared: sharesResource(state[TUNING], Object.keys(valuesOf(trial.changes))),
  };
}

/** The gain in the objective with which a change has won its trial; 0 for a repair, and without a trial. */
function promisedGainOf({ state, loop }: Draft, { proposal }: Trial, lead: Interest | undefined): number {
  const won = state[TUNING].trials.find((one) => one.proposal === proposal && one.verdict === "better");
  if (
    won?.pooled == null ||
    won.decidedBy !== undefined ||
    (won.finding !== undefined && won.finding.kind !== "spillover")
  )
    return 0;
  if (lead !== undefined) return Math.max(0, won.effects?.[lead.id]?.gain ?? 0);
  const { current, candidate, gain } = won.pooled;
  // The probation compares windows, so it looks for their gain and not for that of the merged quantiles.
  if (isLogarithmic(mainGoalOf(criteriaOf(loop, won.changes))))
    return gain > 0 ? Math.abs(ln(won.metric.isMaximized ? 1 + gain : 1 - gain)) : 0;
  return current * candidate > 0 && gain > 0 ? Math.abs(ln(current / candidate)) : 0;
}

/** Whether the probation had a past to compare with, and found no gain over it for the interest that the change serves. */
function foundNoGain({ pooled, nodes }: Trial, lead: Interest | undefined): boolean {
  if (pooled === null) return false;
  if (lead === undefined) return pooled.gain < GAIN_MIN;
  const onAllNodes = (time: "before" | "during"): Sample =>
    mergeAll(nodes.map((node) => sampleOf(lead.goal, node[time])));
  const [before, during] = [onAllNodes("before"), onAllNodes("during")];
  return before.count > 0 && during.count > 0 && logGain(lead.goal, before, during).gain < GAIN_MIN;
}

/** Whether the change was found while an outage was still growing, so that the time before it looks too good. */
function wonAtOnset(tuning: Tuning, { proposal, study }: Trial): boolean {
  const { memory } = studyOf(tuning, study);
  const won = tuning.trials.find((one) => one.proposal === proposal && one.isWide);
  if (won?.startedUs == null || memory === undefined) return false;
  return won.startedUs >= memory.missedUs && won.startedUs - memory.missedUs < ONSET_US;
}

/** `hasCure`: one of several candidates that run at once has ended every miss. */
export function judge(draft: Draft, trial: Started, hasCure: boolean): Judgement {
  if (trial.isClusterWide) return judgeOnAllNodes(draft, trial, caseOf(draft, trial));
  const judgement = judgeByPurpose(draft, trial, hasCure);
  const { memory } = studyOf(draft.state[TUNING], trial.study);
  if (memory === undefined) return judgement;
  if (trial.purpose === "holdback")
    return withoutFailedRepair(caseOf(draft, trial), trial, memory, judgement);
  if (trial.purpose !== "search" || trial.readings.stop?.verdict === "better") return judgement;
  const revised = withoutLocalGain(caseOf(draft, trial), trial, memory, judgement);
  // A miss that no rise of the load explains may end by itself, so the nodes go back to the old values to confirm a repair.
  const isUnconfirmed =
    revised.verdict === "better" && revised.finding?.kind === "slo" && !followsRise(memory);
  return isUnconfirmed ? { ...revised, isProvisional: true } : revised;
}

function judgeByPurpose(draft: Draft, trial: Started, hasCure: boolean): Judgement {
  const [lead, plain] = [leadInterest(draft, trial), caseOf(draft, trial)];
  const given = {
    ...plain,
    study: plain.study && studySeenBy(lead, plain.study),
    ...(!isProbation(trial) && priorOf(draft, trial)),
  };
  const { study, stop } = given;
  if (stop !== null) return judgeAftermath(given, stop);
  if (trial.purpose === "holdback") {
    const probation = draft.state[TUNING].trials.find(
      (one) => one.proposal === trial.proposal && one.purpose === "probation",
    );
    const showedNoGain = probation !== undefined && foundNoGain(probation, lead);
    const hasNoPast = !given.isShared && wonAtOnset(draft.state[TUNING], trial);
    return judgeHoldback(given, showedNoGain && !hasNoPast);
  }
  if (trial.purpose === "probation") {
    const wasWatched = draft.state[TUNING].trials.some(
      (one) => one.proposal === trial.proposal && one.isClusterWide,
    );
    const provenance = wasWatched ? "tried_on_all" : hasWonTrial(draft, trial) ? "tried" : "untried";
    return judgeProbation(given, provenance, promisedGainOf(draft, trial, lead));
  }
  if (study === undefined || trial.purpose === "vote")
    return withInterests(draft, trial, given, judgeTrial(given, false));
  return trial.isWide
    ? judgeWide(given, study, hasCure)
    : withInterests(draft, trial, given, judgeTrial(given, true));
}

/** Adds the candidate to the study's evidence. Its level is stated against the agreed values', so that a drift cancels out. */
function observeCandidate(
  draft: Draft,
  trial: Started,
  { verdict, total, finding, decidedBy }: Judgement,
  isForObjective: boolean,
): void {
  const given = caseOf(draft, trial);
  const { study, slos, before } = given;
  if (
    study === undefined ||
    verdict === null ||
    isProbation(trial) ||
    verdict === "conditions_changed" ||
    verdict === "cancelled" ||
    finding?.kind === "warm_up"
  )
    return;
  const agreed = agreedValues(
    draft.state,
    study.variables.map(({ spec }) => spec.name),
  );
  const values = { ...agreed, ...valuesOf(trial.changes) };
  const { observations } = studyOf(draft.state[TUNING], study.id);
  const base = observations.find((one) => includesValues(one.values, agreed));
  const isRepair = trial.isWide === true || (finding?.kind === "slo" && verdict === "better");
  const rounds = isRepair ? given.during.slice(-1) : shownRounds(given);
  const effect = directEffect(study.objective, before, rounds);
  const reference = base?.loss ?? sampleIn(study.objective, before);
  const level = isRepair ? 0 : logGain(study.objective, effect.control, reference).gain;
  const loss =
    effect.trial.count === 0
      ? reference
      : improvedBy(study.objective, effect.trial, level + (total?.gain ?? effect.gain) - effect.gain);
  const tested = readingsIn(rounds, "trial");
  const measured = excessOverConstraints(study, tested) + excessOverBudgets(slos, tested);
  const isGuarded =
    verdict === "harmful" &&
    (decidedBy !== undefined || (finding !== undefined && finding.kind !== "spillover"));
  // A few bad events among the requests of a candidate that did no harm are chance.
  const excess = isGuarded
    ? Math.max(measured, 2 * (base?.excess ?? 0), 0.01)
    : (base?.excess ?? 0) > 0 || isRepair || verdict !== "better"
      ? measured
      : 0;
  observe(draft, study.id, {
    values,
    loss,
    excess,
    verdict: isForObjective || isGuarded ? verdict : verdictOfEffect(effect),
  });
}

/** A verdict that needs more than the trial's own windows. */
function finalJudgement({ state, loop, hasDefect }: Draft, trial: Started, judgement: Decided): Decided {
  const { verdict, finding, suspects = [], ...rest } = judgement;
  if (trial.readings.stop?.finding !== undefined && hasDefect(TUNING_BUGS.dismissesSpillover))
    return { verdict: "conditions_changed" };
  // One node has no other to compare with, so there a suspicion with any evidence decides.
  if (verdict === "suspect")
    return { verdict: trial.readings.before.length === 0 && suspects.length === 0 ? "harmless" : "harmful" };
  // One interest's severe loss may be another's gain, so it rules nothing out.
  const isForInterests =
    trial.interest !== undefined || (trial.purpose === "vote" && loop.interests.length > 0);
  if (isForInterests && verdict === "harmful" && finding === undefined && rest.decidedBy === undefined)
    return { ...judgement, verdict: "worse" };
  const { nowUs, trials } = state[TUNING];
  const isRepeat = (one: Trial): boolean =>
    one.verdict === "conditions_changed" &&
    one.finding !== undefined &&
    isSameChange(one.changes, trial.changes) &&
    nowUs - (one.endedUs ?? 0) < REPEAT_US;
  const isCoincidence =
    verdict === "conditions_changed" && finding !== undefined && finding.kind !== "recovered_anyway";
  if (!isCoincidence || !trials.some(isRepeat)) return judgement;
  return { ...rest, verdict: "harmful", ...(finding.kind !== "warm_up" && { finding }) };
}

/** What an ended trial keeps for the votes and the searches of the interests. */
function effectsIn(
  draft: Draft,
  trial: Started,
  { verdict, total, finding }: Decided,
): Pick<Trial, "from" | "effects"> {
  const { loop, state } = draft;
  const isVoid = verdict === "conditions_changed" || verdict === "cancelled" || finding?.kind === "warm_up";
  if (loop.interests.length === 0 || isProbation(trial) || isVoid) return {};
  const given = caseOf(draft, trial);
  const interest = loop.interests.find((one) => isJudgedFor(loop, one, trial));
  return {
    from: valuesInForce(state, given.study?.variables.map(({ spec }) => spec.name) ?? []),
    effects: effectsOf(loop.interests, given, { interest, total }),
  };
}

/** A gain has faded during its probation. The harm may have begun with the first trial that led to the change. */
function learnDelay(draft: Draft, { changes }: Trial, settleUs: number): void {
  const { study } = criteriaOf(draft.loop, changes);
  if (study === undefined) return;
  const [memory, { nowUs }] = [memoryOf(draft.state, study), draft.state[TUNING]];
  const delayUs = Math.max(settleUs, nowUs - (memory.earlier.at(-1)?.leftUs ?? nowUs));
  reviseStudy(draft, study.id, { memory: withSettling(memory, delayUs) });
}

/** Whether the old value is the one that the controller found too small. A holdback would overload its nodes, so the controller answers any harm. */
function replacesControl({ state }: Draft, { study, changes }: Trial): boolean {
  const { control } = studyOf(state[TUNING], study);
  return changes.some(
    ({ variable, baseValue }) => variable === control?.variable && baseValue === control.base,
  );
}

export function conclude(draft: Draft, started: Started, given: Decided): void {
  const { loop, state, hasDefect } = draft;
  const isInOutage = given.finding?.kind === "local_gain" || staysInOutage(caseOf(draft, started));
  const running: Started = isInOutage ? { ...started, endedInOutage: true } : started;
  if (running.isClusterWide) {
    concludeOnAllNodes(draft, { ...running, ...given }, given.verdict);
    return;
  }
  if (given.verdict === "suspect" && replacesControl(draft, running)) {
    endTrial(draft, running, "conditions_changed");
    return;
  }
  if (given.verdict === "suspect" && loop.nodes > 1 && !hasDefect(TUNING_BUGS.blamesWithoutControl)) {
    if (given.settleUs !== undefined) learnDelay(draft, running, given.settleUs);
    holdBack(draft, running, given.suspects ?? []);
    return;
  }
  const judgement = finalJudgement(draft, running, given);
  const { verdict, finding, decidedBy, settleUs } = judgement;
  const criteria = criteriaOf(loop, running.changes);
  const lead = leadInterest(draft, running);
  const isForObjective = criteria.study === undefined || studySeenBy(lead, criteria.study) === criteria.study;
  const { total: _ofInterest, ...direct } = judgement;
  const total = isForObjective ? judgement.total : undefined;
  const goal = mainGoalOf(criteria);
  const usual = sampleIn(goal, running.readings.before);
  const pooled =
    (total && pooledOf(goal, usual, improvedBy(goal, usual, total.gain), total)) ?? running.pooled;
  const trial = {
    ...running,
    verdict,
    pooled,
    ...(finding && { finding }),
    ...(decidedBy && { decidedBy }),
    ...effectsIn(draft, running, judgement),
  };
  if (criteria.study !== undefined && !(verdict === "harmful" && hasDefect(TUNING_BUGS.forgetsFailures))) {
    observeCandidate(draft, running, isForObjective ? judgement : direct, isForObjective);
    const memory = afterTrial(memoryOf(state, criteria.study), trial, state[TUNING].nowUs, settleUs);
    const { observations } = studyOf(draft.state[TUNING], criteria.study.id);
    // The other values were measured before their effect had shown.
    const isOutdated =
      memory.settleUs > (memoryOf(state, criteria.study).settleUs || criteria.settleUs) * OUTDATING_FACTOR;
    const known = [memory.values, { ...memory.values, ...valuesOf(trial.changes) }];
    const kept = observations.filter(
      ({ values }) => !isOutdated || known.some((one) => includesValues(values, one)),
    );
    reviseStudy(draft, criteria.study.id, { memory, observations: kept });
  }
  endTrial(draft, trial, verdict);
}
