/** The verdict on a change under suspicion, while a few nodes run on the old values again. They are the `trial` side. */

import {
  directEffect,
  eventsIn,
  excessOverBudgets,
  hasMoreBad,
  isMissed,
  isOverBudget,
  missesOnMostNodes,
  outcomesIn,
  readingsIn,
  reversed,
  settledRounds,
  testGain,
} from "../measure/index.ts";
import type { LiveStudy, Round, Slo } from "../model/index.ts";
import {
  attributableRounds,
  type Case,
  type Judgement,
  lastingEffect,
  pastOf,
  UNDECIDED,
} from "./evidence.ts";
import {
  curedOnOneNode,
  doubtedConstraint,
  findingOf,
  mayHarmSlo,
  repairedSlo,
  repairsConstraint,
} from "./guards.ts";
import { directHarm, SEVERE, spilloverOf } from "./trial.ts";

/** The least loss for which a change is rolled back. */
const ROLLBACK_MIN = 0.08;
/** Settled rounds before a change is cleared: of a variable, and of a setting that has only guardrails. */
const ROUNDS_MIN = { variable: 3, setting: 6 } as const;
/** The standard errors by which the relief of the other nodes may be off. */
const RELIEF_Z = 1.5;
/** The old values are given longer if they improve by so many standard errors. */
const IMPROVING_Z = 2.5;

/** Settled rounds after which a change that is twice as bad needs no further proof. */
const SEVERE_ROUNDS = 8;

/** The same rounds with the changed values on the trial side. */
function swapped(rounds: readonly Round[]): readonly Round[] {
  return rounds.map(({ trial, control }) => ({ trial: control, control: trial }));
}

/** An SLO that the change misses, and that the old values do better on. At the last look, being within the budget is enough. */
function harmToSlo(given: Case): Judgement | undefined {
  const rounds = settledRounds(given.during, 0);
  const [old, next] = [readingsIn(rounds, "trial"), readingsIn(rounds, "control")];
  const past = pastOf(given, old);
  // One slow node among the others is no reason to blame the change.
  const slos = given.slos.filter(
    (slo) => missesOnMostNodes(slo, next) || isOverBudget(slo, outcomesIn(slo, past)),
  );
  const harmed = slos.find((slo) => {
    const [withOld, withNext] = [outcomesIn(slo, old), outcomesIn(slo, next)];
    if (!isMissed(slo, withNext) || (slo.judgesModel && !missesOnMostNodes(slo, next))) return false;
    return hasMoreBad(withNext, withOld) || (given.roundsLeft <= 0 && !isOverBudget(slo, withOld));
  });
  if (harmed === undefined) return undefined;
  return {
    verdict: "harmful",
    finding: findingOf(harmed, outcomesIn(harmed, old), outcomesIn(harmed, next)),
  };
}

/** An SLO that only one side counts, such as that of a front end, or that only one node misses, shows the change's effect only over time. */
function harmOverTime({ slos, before, during }: Case): Judgement | undefined {
  const rounds = settledRounds(during, 0);
  const isRemote = (slo: Slo): boolean =>
    (["trial", "control"] as const).some((side) => eventsIn(outcomesIn(slo, readingsIn(rounds, side))) === 0);
  const relief =
    repairedSlo(slos.filter(isRemote), readingsIn(rounds), before) ?? curedOnOneNode(slos, before, rounds);
  return relief && { verdict: "harmful", finding: { ...relief, old: relief.next, next: relief.old } };
}

/**
 * Whether the nodes that keep the change recover once others give it up. Then they share a resource, and the nodes with the
 * old values only do worse because the others take their share. The cluster did better before the change, so that decides.
 */
function mayRelieveOthers(given: Case, study: LiveStudy, rounds: readonly Round[]): boolean {
  const { slos, before, share } = given;
  const direct = reversed(directEffect(study.objective, before, rounds));
  const { gain: loss } = direct;
  if (loss <= ROLLBACK_MIN) return false;
  // Undoing the change is the safe side, so it is kept only if the relief that would explain the loss is ruled out.
  const { gain, error } = spilloverOf(given, study, rounds);
  const expected = given.isShared ? 0 : share * loss;
  // Others that have got worse by more than is at stake show a change of the conditions.
  const isRelieved =
    loss > RELIEF_Z * (direct.error ?? Number.POSITIVE_INFINITY) &&
    gain > -loss &&
    error !== null &&
    gain + RELIEF_Z * error > Math.max(ROLLBACK_MIN, expected);
  const others = readingsIn(rounds, "control");
  return (
    isRelieved ||
    gain > Math.max(ROLLBACK_MIN, (RELIEF_Z / 2) * (error ?? 0)) ||
    repairedSlo(slos, others, pastOf(given, others)) !== undefined
  );
}

/**
 * `harmful` and `harmless` are about the change. `not_sure` leaves an SLO missed with both values.
 * `showedNoGain`: the probation had a past to compare with, and found no gain over it.
 *
 * A node that is slow during the probation and recovers during the holdback can get the change blamed.
 */
export function judgeHoldback(given: Case, showedNoGain = true): Judgement {
  const { study, constraints, before, slos, roundsLeft } = given;
  const harm =
    harmToSlo(given) ??
    harmOverTime(given) ??
    directHarm({ ...given, slos: [], during: swapped(given.during) });
  if (harm !== undefined) return harm;
  const settled = settledRounds(given.during, given.settleUs);
  const repaired = constraints.find((goal) => repairsConstraint(goal, directEffect(goal, before, settled)));
  if (repaired !== undefined) return { verdict: "harmful", decidedBy: repaired.key };
  if (settled.length < ROUNDS_MIN.variable && roundsLeft > 0) return UNDECIDED;
  if (showedNoGain && study !== undefined && mayRelieveOthers(given, study, settled))
    return { verdict: "harmful", finding: { kind: "spillover" } };
  const doubted = doubtedConstraint(
    constraints,
    readingsIn(settled, "control"),
    readingsIn(settled, "trial"),
    roundsLeft <= 0,
  );
  if (doubted !== undefined)
    return roundsLeft > 0 ? UNDECIDED : { verdict: "harmful", decidedBy: doubted.key };
  const isStillMissed = excessOverBudgets(slos, readingsIn(settled, "control")) > 0;
  // Harm that came late also leaves late, so the first windows on the old values do not count against them.
  const counted = given.delayUs > 0 ? settled : given.during;
  if (directHarm({ ...given, during: counted }) !== undefined)
    return { verdict: isStillMissed ? "not_sure" : "harmless" };
  const effect = lastingEffect(given, attributableRounds(given));
  const rounds = effect.rounds.length;
  if (
    roundsLeft > 0 &&
    (rounds < ROUNDS_MIN[study === undefined ? "setting" : "variable"] || !effect.isSteady)
  )
    return UNDECIDED;
  const [old, next] = [readingsIn(given.during, "trial"), readingsIn(given.during, "control")];
  const tested =
    study === undefined
      ? "no_gain"
      : testGain(effect, { gainMin: ROLLBACK_MIN, rounds, roundsMax: rounds + Math.max(0, roundsLeft) });
  // Rare and very slow requests make the windows too noisy for a proof, and are no reason to keep the change.
  const isSevere =
    study !== undefined &&
    (tested !== undefined || rounds >= SEVERE_ROUNDS) &&
    effect.gain > SEVERE &&
    effect.rawGain > 0;
  if ((tested === "better" || isSevere) && !mayHarmSlo(slos, old, next)) return { verdict: "harmful" };
  if (roundsLeft > 0 && (tested === undefined || mayHarmSlo(slos, next, old) || effect.trendZ > IMPROVING_Z))
    return UNDECIDED;
  return { verdict: excessOverBudgets(slos, [...old, ...next]) > 0 ? "not_sure" : "harmless" };
}
