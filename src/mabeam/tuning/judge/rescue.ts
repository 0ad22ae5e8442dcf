/** Verdicts on several candidates that run at once, because the agreed values miss an SLO. */

import { excessOverBudgets, readingsIn, settledRounds } from "../measure/index.ts";
import type { LiveStudy } from "../model/index.ts";
import { type Case, type Judgement, lastingEffect, UNDECIDED } from "./evidence.ts";
import { directHarm, finalVerdict, GAIN_MIN, hasDoubts, isOutsideConstraints, repairOf } from "./trial.ts";

/** Candidates that run at once have so many whole windows to show a repair. */
const WIDE_ROUNDS = 3;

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
