/**
 * The verdict on a candidate while its nodes hold the lease. In order: it must not harm an SLO, on its own nodes or on the
 * others; it must keep the constraints; it wins if it repairs either; and only then does the objective decide.
 */

import { exp } from "#beam/numeric/index.ts";
import {
  badShare,
  changeOnNodes,
  directEffect,
  type Estimate,
  excessOverBudgets,
  isMissed,
  isOverBudget,
  isSignificant,
  mayHideUnfinished,
  missesOnMostNodes,
  outcomesIn,
  quantileGain,
  readingsIn,
  reversed,
  sampleIn,
  settledRounds,
  testGain,
  totalEffect,
  typicalGainP,
  withPrior,
} from "../measure/index.ts";
import { type LiveStudy, type Round, type Slo, TUNING_BUGS, type Verdict } from "../model/index.ts";
import {
  attributableRounds,
  type Case,
  type Judgement,
  type LastingEffect,
  lastingEffect,
  pastOf,
  UNDECIDED,
} from "./evidence.ts";
import {
  breaksConstraint,
  harmedSlo,
  isFurtherBeyond,
  lacksMargin,
  leavesUnfinished,
  mayBreak,
  mayHarmSlo,
  mayRepairConstraint,
  repairedSlo,
  repairsConstraint,
  requestRateOf,
  type SloFinding,
} from "./guards.ts";

/** The least gain that is worth a change. */
export const GAIN_MIN = 0.04;
/** The loss that counts as harm: twice as bad. */
export const SEVERE = 0.69;
const ROUNDS_MIN = { repair: 2, decide: 3, mildLoss: 4, harmless: 6 } as const;
/** After so many rounds a search goes on only with a candidate that looks better by this many standard errors. */
const PROMISING = { rounds: 8, z: 1.5 } as const;
/** The p-values of a rank test at which a candidate wins, against the other nodes and against its nodes' past, and at which its trial goes on. */
const RANK_P = { win: 0.000_5, past: 0.15, promising: 0.05 } as const;
/** A losing candidate that improves by so many standard errors may be warming up. */
const IMPROVING_Z = 1.5;
/** Spillover of so many standard errors is checked after the lease, if it would change the verdict. */
export const SPILLOVER_Z = 2;
/** From this share of bad events, a miss may well grow by itself. */
const OVERLOAD_SHARE = 0.15;
/** A repair is looked for in at most so many of the newest rounds, because it may have begun late. */
const REPAIR_ROUNDS_MAX = 8;
/** A candidate that is twice as slow has so many rounds to prove a repair. */
const SLOW_REPAIR_ROUNDS = 12;
/** A rise of the load by so much may slow the other nodes, and is given so many rounds to pass. */
const BURST = { rise: 0.1, rounds: 6 } as const;

/** Harm on the trial's own nodes, which ends it whatever else it does. */
export function directHarm(given: Case): Judgement | undefined {
  const { study, constraints, slos, before, during } = given;
  const tested = readingsIn(during, "trial");
  const references = [readingsIn(during, "control"), pastOf(given, tested)];
  // Harm that arrives late would be diluted by the earlier rounds.
  const finding =
    harmedSlo(slos, tested, references) ??
    harmedSlo(slos, readingsIn(during.slice(-2), "trial"), [
      readingsIn(during.slice(-2), "control"),
      pastOf(given, tested),
    ]);
  if (finding !== undefined) return { verdict: "harmful", finding };
  const settled = settledRounds(during, given.settleUs);
  const broken = constraints.find((goal) =>
    breaksConstraint(goal, directEffect(goal, before, settled), settled.length),
  );
  if (broken !== undefined) return { verdict: "harmful", decidedBy: broken.key };
  if (study === undefined || settled.length < ROUNDS_MIN.mildLoss) return undefined;
  const count = (side: keyof Round): number => sampleIn(study.objective, readingsIn(settled, side)).count;
  if (count("trial") === 0 && count("control") >= settled.length)
    return { verdict: "harmful", finding: { kind: "unfinished", share: 1 } };
  const rate = given.hasDefect(TUNING_BUGS.ignoresUnfinished) ? undefined : requestRateOf(study, before);
  const effect = rate && directEffect(rate, before, attributableRounds(given));
  if (effect === undefined || !leavesUnfinished(effect)) return undefined;
  // Fewer requests may have arrived by chance. If that lasts, it is the clients that are waiting.
  const fewerOffered =
    study.load === null ? 0 : directEffect(study.load, before, attributableRounds(given)).gain;
  return fewerOffered < -effect.gain / 2 || settled.length >= PROMISING.rounds
    ? { verdict: "harmful", finding: { kind: "unfinished", share: 1 - exp(effect.gain) } }
    : undefined;
}

/** An SLO on which the other nodes do worse during the trial than before it. */
function harmElsewhere(given: Case): SloFinding | undefined {
  if (given.hasDefect(TUNING_BUGS.ignoresOtherNodes)) return undefined;
  const others = readingsIn(given.during, "control");
  const met = given.slos.filter(
    (slo) =>
      !slo.judgesModel && badShare(outcomesIn(slo, given.before)) <= Math.max(slo.budget, OVERLOAD_SHARE),
  );
  const finding = harmedSlo(met, others, [given.before]);
  return finding && { ...finding, isElsewhere: true };
}

export interface Repair {
  readonly finding: SloFinding;
  /** The trial's nodes meet every SLO. */
  readonly isComplete: boolean;
}

/** The SLOs that most nodes missed before the trial, that the others still miss, and that the trial's nodes meet. */
function slosMetOnlyOnTrial(given: Case, rounds: readonly Round[]): readonly Slo[] {
  const [tested, control] = [readingsIn(rounds, "trial"), readingsIn(rounds, "control")];
  if (excessOverBudgets(given.slos, tested) > 0) return [];
  return given.slos.filter(
    (slo) =>
      !slo.judgesModel &&
      isOverBudget(slo, outcomesIn(slo, given.before)) &&
      isMissed(slo, outcomesIn(slo, control)) &&
      isOverBudget(slo, outcomesIn(slo, readingsIn(rounds.slice(rounds.length >> 1), "control"))) &&
      missesOnMostNodes(slo, [...given.before, ...control]),
  );
}

/** Whether the candidate improves a missed SLO. A small share of few requests shows only over all rounds and the time before. */
export function repairOf(given: Case): Repair | undefined {
  const rounds = settledRounds(given.during, given.delayUs, 0);
  const recent = recentRepair(given);
  if (recent !== undefined || rounds.length < ROUNDS_MIN.harmless) return recent;
  const usual = [...given.before, ...readingsIn(rounds, "control")];
  const finding = repairedSlo(slosMetOnlyOnTrial(given, rounds), readingsIn(rounds, "trial"), usual);
  return finding && { finding, isComplete: true };
}

/** A repair in the newest rounds, of an SLO that the trial's nodes missed before, and that the others still miss. */
function recentRepair(given: Case): Repair | undefined {
  const rounds = settledRounds(given.during, given.delayUs, 0);
  const past = pastOf(given, readingsIn(rounds, "trial"));
  // An overload shows first as late answers and then as failures, so any earlier miss will do.
  if (excessOverBudgets(given.slos, past) === 0) return undefined;
  const repairs = rounds.slice(-REPAIR_ROUNDS_MAX).flatMap((_, at): readonly Repair[] => {
    const [tested, control] = [
      readingsIn(rounds.slice(-at - 1), "trial"),
      readingsIn(rounds.slice(-at - 1), "control"),
    ];
    const finding = repairedSlo(given.slos, tested, control);
    if (finding === undefined || mayHarmSlo(given.slos, tested, control)) return [];
    return [{ finding, isComplete: excessOverBudgets(given.slos, tested) === 0 }];
  });
  return repairs.find(({ isComplete }) => isComplete) ?? repairs.at(-1);
}

/** Whether the candidate is further beyond one of its study's own constraints than the old values, however uncertain that is. */
export function isOutsideConstraints({ study, before }: Case, rounds: readonly Round[]): boolean {
  return (
    study?.constraints.some((goal) => isFurtherBeyond(goal, directEffect(goal, before, rounds))) ?? false
  );
}

/** With a shared resource, a candidate can mend its own nodes at a greater cost to the others. */
function takesFromOthers(given: Case, study: LiveStudy, rounds: readonly Round[]): boolean {
  if (given.isShared !== true) return false;
  return (
    totalEffect(
      directEffect(study.objective, given.before, rounds),
      spilloverOf(given, study, rounds),
      given.share,
    ).gain < 0
  );
}

function repairVerdict(given: Case, study: LiveStudy): Judgement | undefined {
  const [counted, settled] = [
    settledRounds(given.during, given.delayUs, 0),
    settledRounds(given.during, given.settleUs),
  ];
  const repair = takesFromOthers(given, study, counted) ? undefined : repairOf(given);
  if (repair !== undefined && !isOutsideConstraints(given, counted.slice(-ROUNDS_MIN.repair)))
    return repair.isComplete || counted.length >= ROUNDS_MIN.decide
      ? { verdict: "better", finding: repair.finding }
      : UNDECIDED;
  const repaired = study.constraints.find((goal) =>
    repairsConstraint(goal, directEffect(goal, given.before, settled), given.breached),
  );
  if (repaired === undefined || isOutsideConstraints(given, settled)) return undefined;
  if (mayHarmSlo(given.slos, readingsIn(counted, "trial"), readingsIn(counted, "control"))) return undefined;
  return settled.length >= ROUNDS_MIN.repair ? { verdict: "better", decidedBy: repaired.key } : UNDECIDED;
}

/** The change of the objective on the other nodes since before the trial. */
export function spilloverOf(given: Case, { objective }: LiveStudy, rounds: readonly Round[]): Estimate {
  if (given.hasDefect(TUNING_BUGS.ignoresOtherNodes)) return { gain: 0, error: 0 };
  return changeOnNodes(objective, given.before, readingsIn(rounds, "control"));
}

/** The verdict on an effect that will get no further rounds. */
export function finalVerdict(effect: Estimate): Verdict {
  const verdict = testGain(effect, { gainMin: GAIN_MIN, rounds: 1, roundsMax: 1 }) ?? "not_sure";
  return verdict === "worse" && -effect.gain > SEVERE ? "harmful" : verdict;
}

/** Whether an effect with confirmed spillover is a gain. Its error is large, but the probation measures it on all nodes. */
export function isGainForAll({ gain, error }: Estimate): boolean {
  return error !== null && gain > Math.max(GAIN_MIN, PROMISING.z * error);
}

/** Requests that have not ended can only hide a loss, so a loss need not wait for them. */
function lossVerdict(given: Case): Verdict | undefined {
  const effect = lastingEffect(given, settledRounds(given.during, given.settleUs));
  const isSevere = -effect.gain > SEVERE;
  const isLong =
    effect.rounds.length >= (isSevere || effect.trendZ < 0 ? ROUNDS_MIN.decide : ROUNDS_MIN.mildLoss);
  const isLoss = -effect.gain > GAIN_MIN && isSignificant(reversed(effect)) && effect.rawGain < 0;
  if (!isLoss || !isLong || effect.trendZ > IMPROVING_Z) return undefined;
  return isSevere ? "harmful" : "worse";
}

/** Whether something other than the size of its gain keeps the candidate from winning yet. */
export function hasDoubts(given: Case, study: LiveStudy, effect: LastingEffect): boolean {
  const { slos, before, during } = given;
  const [tested, control] = [readingsIn(effect.rounds, "trial"), readingsIn(effect.rounds, "control")];
  const rate = given.hasDefect(TUNING_BUGS.ignoresUnfinished) ? undefined : requestRateOf(study, before);
  const ended = rate && directEffect(rate, before, effect.rounds);
  const whole = readingsIn(settledRounds(during, 0), "trial");
  const isLast = given.roundsLeft <= 0 || given.stop !== null;
  return (
    effect.rawGain <= 0 ||
    (given.stop === null && (quantileGain(study.objective, effect.control, effect.trial)?.gain ?? 0) < 0) ||
    mayHarmSlo(slos, readingsIn(during, "trial"), readingsIn(during, "control")) ||
    lacksMargin(slos, whole, [...before, ...control], isLast) ||
    isOutsideConstraints(given, effect.rounds) ||
    study.constraints.some((goal) => mayBreak(goal, directEffect(goal, before, effect.rounds))) ||
    (ended?.error != null && -ended.gain > SPILLOVER_Z * ended.error) ||
    (given.roundsLeft > 0 && mayHideUnfinished(study.objective, [...before, ...control], tested))
  );
}

/** The p-value that the candidate's typical window is better. It is 1 unless its nodes have also improved on their own past. */
function rankEvidence(given: Case, { objective }: LiveStudy, { rounds }: LastingEffect): number {
  const tested = readingsIn(rounds, "trial");
  return typicalGainP(objective, pastOf(given, tested), tested) < RANK_P.past
    ? typicalGainP(objective, readingsIn(rounds, "control"), tested)
    : 1;
}

function gainVerdict(
  given: Case,
  study: LiveStudy,
  measured: LastingEffect,
  isSearch: boolean,
): Verdict | undefined {
  const effect = withPrior(measured, given.prior);
  const [rounds, isLast] = [effect.rounds.length, given.roundsLeft <= 0];
  if (!isLast && (rounds < ROUNDS_MIN.decide || !effect.isSteady)) return undefined;
  const tested = testGain(effect, {
    gainMin: GAIN_MIN,
    rounds,
    roundsMax: rounds + Math.max(0, given.roundsLeft),
  });
  // Outliers blur the mean, so ranks may supply the proof. The mean must still gain, because a rare cost is a cost.
  const rankP = effect.gain > GAIN_MIN ? rankEvidence(given, study, effect) : 1;
  if (tested === "better" || (rankP < RANK_P.win && rounds >= PROMISING.rounds))
    return hasDoubts(given, study, effect) ? (isLast ? "not_sure" : undefined) : "better";
  if (isLast) return tested;
  if (effect.trendZ > IMPROVING_Z || rankP < RANK_P.promising) return undefined;
  if (tested !== undefined) return rounds >= ROUNDS_MIN.mildLoss ? tested : undefined;
  const isPromising = effect.error !== null && effect.gain > PROMISING.z * effect.error;
  return isSearch && rounds >= PROMISING.rounds && !isPromising ? "not_sure" : undefined;
}

/** Whether the other nodes have had more load since the trial began, and only for a short time so far. */
function mayBeInBurst(given: Case, { load }: LiveStudy, rounds: readonly Round[]): boolean {
  if (load === null || rounds.length >= BURST.rounds) return false;
  return -changeOnNodes(load, given.before, readingsIn(rounds, "control")).gain > BURST.rise;
}

function objectiveVerdict(given: Case, study: LiveStudy, isSearch: boolean): Judgement {
  const effect = lastingEffect(given, attributableRounds(given));
  const spillover = spilloverOf(given, study, effect.rounds);
  const own = lossVerdict(given) ?? gainVerdict(given, study, effect, isSearch);
  const isRuinous =
    -spillover.gain / given.share > SEVERE &&
    isSignificant(reversed(spillover)) &&
    (own === "better" || !mayBeInBurst(given, study, effect.rounds));
  const verdict = own ?? (isRuinous ? "harmful" : undefined);
  if (verdict === undefined) return UNDECIDED;
  // An SLO or a constraint outranks the objective, so a slower candidate gets the time to prove a repair.
  const mayRepair = slosMetOnlyOnTrial(given, settledRounds(given.during, given.delayUs, 0)).length > 0;
  const isSevere = verdict === "harmful" || -effect.rawGain > SEVERE;
  const hasTime = given.roundsLeft > 0 && (!isSevere || given.during.length < SLOW_REPAIR_ROUNDS);
  if (mayRepair && hasTime && isSearch && !isRuinous && verdict !== "better") return UNDECIDED;
  const mayMend = study.constraints.some((goal) =>
    mayRepairConstraint(goal, directEffect(goal, given.before, effect.rounds), given.breached),
  );
  if (mayMend && hasTime && !isRuinous && verdict !== "better") return UNDECIDED;
  const learnt = effect.shift > 0 && effect.isSteady ? { settleUs: effect.settledUs } : {};
  const total = totalEffect(effect, spillover, given.share);
  const isShared = given.isShared === true;
  const isSpilling =
    isShared ||
    (spillover.error !== null &&
      Math.abs(spillover.gain) > Math.max(GAIN_MIN, SPILLOVER_Z * spillover.error));
  const isReversed =
    verdict === "better" ? total.gain <= GAIN_MIN || (isShared && !isGainForAll(total)) : isGainForAll(total);
  const isOpen = isSpilling && total.gain > GAIN_MIN && (verdict === "better") === isReversed;
  if (isOpen && effect.rounds.length < (isShared ? 2 : 1) * PROMISING.rounds && given.roundsLeft > 0)
    return UNDECIDED;
  // A win is not taken on trust while the other nodes look far worse, however uncertain that is.
  const mayBeRuinous = verdict === "better" && -spillover.gain / given.share > SEVERE;
  if (isRuinous || ((isSpilling || mayBeRuinous) && isReversed))
    return { verdict, isProvisional: true, finding: { kind: "spillover" }, ...learnt };
  const isLoss = verdict === "worse" || verdict === "harmful";
  return { verdict, ...(isLoss && isSearch && { isProvisional: true }), ...learnt };
}

/** For a candidate of a search or of a vote. A vote has a deadline, so it waits for later windows only where they can decide. */
export function judgeTrial(given: Case, isSearch: boolean): Judgement {
  const { study, roundsLeft, hasDefect } = given;
  if (hasDefect(TUNING_BUGS.neverStopsEarly) && roundsLeft > 0) return UNDECIDED;
  const harm = directHarm(given);
  if (harm !== undefined) return isSearch ? { ...harm, isProvisional: true } : harm;
  const elsewhere = harmElsewhere(given);
  if (elsewhere !== undefined) return { verdict: "harmful", isProvisional: true, finding: elsewhere };
  if (study !== undefined) {
    const repaired = repairVerdict(given, study);
    return repaired !== undefined && (repaired.verdict !== null || roundsLeft > 0)
      ? repaired
      : objectiveVerdict(given, study, isSearch);
  }
  const isDoubtful = mayHarmSlo(
    given.slos,
    readingsIn(given.during, "trial"),
    readingsIn(given.during, "control"),
  );
  if (roundsLeft <= 0) return { verdict: isDoubtful ? "not_sure" : "harmless" };
  return !isDoubtful && settledRounds(given.during, given.settleUs).length >= ROUNDS_MIN.harmless
    ? { verdict: "harmless" }
    : UNDECIDED;
}
