/** Verdicts while the agreed values do harm: on several candidates at once, and on a return to the last good values. */

import {
  changeOnNodes,
  directEffect,
  excessOverBudgets,
  isMissed,
  isSignificant,
  missesOnMostNodes,
  outcomesIn,
  readingsIn,
  settledRounds,
  totalEffect,
} from "../measure/index.ts";
import type { LiveStudy, Round } from "../model/index.ts";
import { attributableRounds, type Case, type Judgement, lastingEffect, UNDECIDED } from "./evidence.ts";
import { curedOnOneNode, mayHarmSlo } from "./guards.ts";
import {
  directHarm,
  finalVerdict,
  GAIN_MIN,
  harmElsewhere,
  hasDoubts,
  isOutsideConstraints,
  repairOf,
  spilloverOf,
} from "./trial.ts";

/** Candidates that run at once have so many whole windows to show a repair. */
const WIDE_ROUNDS = 3;
/** A late effect is looked for in so many of the newest rounds. */
const NEWEST_ROUNDS = 6;
/** The logarithm of the factor by which a load has clearly fallen. */
const LOAD_FALL = 0.3;

/** The window in which the values changed shows mostly the backlog that the candidate has inherited, so it does not count. */
function harmInRescue(given: Case): Judgement | undefined {
  return directHarm({ ...given, during: settledRounds(given.during, 0) });
}

/** Whether the candidate ends every miss, so that there is no reason to wait for the others. */
export function isCure(given: Case): boolean {
  const rounds = settledRounds(given.during, 0).slice(-1);
  return (
    repairOf(given)?.isComplete === true &&
    !isOutsideConstraints(given, rounds) &&
    harmInRescue(given) === undefined
  );
}

/**
 * For one of several candidates. The other candidates disturb the rest of the cluster, so only its direct effect is judged,
 * and its probation watches the whole. `isOver`: one of them is a cure.
 *
 * Early in a climb of the load, the farthest cure loses if a few of its requests are late. A nearer one may then be
 * overloaded again at the peak.
 */
export function judgeWide(given: Case, study: LiveStudy, isOver: boolean): Judgement {
  const harm = harmInRescue(given);
  if (harm !== undefined) return harm;
  const rounds = settledRounds(given.during, given.delayUs, 0);
  if (!isOver && rounds.length < WIDE_ROUNDS && given.roundsLeft > 0) return UNDECIDED;
  const repair = repairOf(given);
  if (repair !== undefined && !isOutsideConstraints(given, rounds.slice(-1)))
    return { verdict: "better", finding: repair.finding };
  if (isOver) return { verdict: "no_gain" };
  const effect = lastingEffect(given, rounds);
  const verdict = finalVerdict(effect);
  // Few requests need more windows.
  const [own, others] = [readingsIn(rounds, "trial"), readingsIn(rounds, "control")];
  const mayRepair = excessOverBudgets(given.slos, own) === 0 && excessOverBudgets(given.slos, others) > 0;
  if (
    (mayRepair || (verdict === "not_sure" && effect.gain > GAIN_MIN)) &&
    rounds.length < 2 * WIDE_ROUNDS &&
    given.roundsLeft > 0
  )
    return UNDECIDED;
  // A slow value that may be the only repair must not be ruled out.
  if (mayRepair && verdict === "harmful") return { verdict: "worse" };
  return { verdict: verdict === "better" && hasDoubts(given, study, effect) ? "not_sure" : verdict };
}

/** Whether the load may explain a gain on all nodes: it has fallen, or it is unknown and the objective is a rate. */
function mayBeLoadChange(
  { before }: Case,
  { load, objective }: LiveStudy,
  rounds: readonly Round[],
): boolean {
  if (load === null) return objective.statistic === "rate";
  return changeOnNodes(load, before, readingsIn(rounds, "control")).gain > LOAD_FALL;
}

/** The time that a return has to show its effect, and whether the change that it undoes is so recent that it is the likely cause. */
export interface Patience {
  readonly patienceUs: number;
  readonly isLikelyCause: boolean;
  /** The good values return in a miss on most nodes, however old the change is. A few nodes cannot relieve a shared backend. */
  readonly needsNoProof: boolean;
  /** How long the change had been in force when the trial began. */
  readonly sinceChangeUs: number;
  /** The miss began with a rise of the load, or under a peak load that the good values have never had. They may bear it even less. */
  readonly followsLoad: boolean;
}

/**
 * For the last good values. Harm that came late also leaves late, so looking worse at first does not count against them. If
 * most nodes miss an SLO soon after a change, the burden of proof is on that change: the good values only have to do no harm.
 */
export function judgeReturn(
  given: Case,
  study: LiveStudy,
  { patienceUs, isLikelyCause, needsNoProof, followsLoad, sinceChangeUs }: Patience,
): Judgement {
  const rounds = settledRounds(given.during, 0);
  const missed = given.slos.filter(
    (slo) =>
      !slo.judgesModel &&
      [given.before, readingsIn(rounds, "control")].some((one) => isMissed(slo, outcomesIn(slo, one))),
  );
  // A return gives up a change's benefit before it sheds its harm, so an SLO that is missed anyway may suffer more at first.
  const mayBeLate = (isLikelyCause && !followsLoad) || given.delayUs > 0;
  const slos = mayBeLate ? given.slos.filter((slo) => !missed.includes(slo)) : given.slos;
  const harm = directHarm({ ...given, slos });
  // If the whole way back is too costly, smaller steps need trials that are long enough.
  if (harm !== undefined) return isLikelyCause && !followsLoad ? { ...harm, settleUs: sinceChangeUs } : harm;
  const ageUs = Math.min(...(rounds.at(-1)?.trial.map((one) => one.ageUs) ?? [0]));
  const late = ageUs > given.settleUs + NEWEST_ROUNDS * 500_000 ? { settleUs: ageUs } : {};
  const repair = harmElsewhere(given) === undefined ? repairOf(given) : undefined;
  if (repair !== undefined && (repair.isComplete || rounds.length >= WIDE_ROUNDS))
    return { verdict: "better", finding: repair.finding, ...late };
  const cure = curedOnOneNode(given.slos, given.before, rounds);
  const isHarmless =
    harmElsewhere(given) === undefined &&
    !mayHarmSlo(given.slos, readingsIn(rounds, "trial"), readingsIn(rounds, "control"));
  if (cure !== undefined && isHarmless && rounds.length >= WIDE_ROUNDS)
    return { verdict: "better", finding: cure };
  const newest = attributableRounds(given).slice(-NEWEST_ROUNDS);
  const [tested, control] = [
    readingsIn(rounds.slice(-WIDE_ROUNDS), "trial"),
    readingsIn(rounds.slice(-WIDE_ROUNDS), "control"),
  ];
  const isStillMissed = given.slos.some(
    (slo) => !slo.judgesModel && isMissed(slo, outcomesIn(slo, control)) && missesOnMostNodes(slo, control),
  );
  if (
    (isLikelyCause || needsNoProof) &&
    isStillMissed &&
    rounds.length >= WIDE_ROUNDS &&
    !mayHarmSlo(slos, tested, control)
  )
    return { verdict: "harmless", finding: { kind: "last_good" } };
  const direct = directEffect(study.objective, given.before, newest);
  const spillover = spilloverOf(given, study, newest);
  // Only relief on the other nodes counts. If they get worse, the harm is still arriving.
  const isRelief = isSignificant(spillover) && !mayBeLoadChange(given, study, newest);
  const effect = isRelief || given.isShared ? totalEffect(direct, spillover, given.share) : direct;
  const isBetter = newest.length >= WIDE_ROUNDS && effect.gain > GAIN_MIN && isSignificant(effect);
  if (isBetter && !mayHarmSlo(given.slos, tested, control) && !isOutsideConstraints(given, newest))
    return { verdict: "better", ...late };
  const isOver =
    given.roundsLeft <= 0 || (ageUs >= patienceUs + NEWEST_ROUNDS * 500_000 && newest.length >= WIDE_ROUNDS);
  if (!isOver) return UNDECIDED;
  // Good values that got better late show that the harm came late, even if they are no better than the present ones.
  const { shift, settledUs } = lastingEffect(given, attributableRounds(given));
  return {
    verdict: effect.gain < -GAIN_MIN ? "worse" : "no_gain",
    ...(shift > 0 && { settleUs: settledUs }),
  };
}
