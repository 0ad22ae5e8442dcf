/** Cuts a run into periods of like conditions, and judges what a variant delivered in one. */

import { SECOND_US } from "#beam/base/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import type { BandSubject } from "./band-subject.ts";
import type { VariantSecond } from "./recorder.ts";
import type { RunSpec } from "./variation.ts";

export interface Period {
  readonly fromS: number;
  readonly toS: number;
  /** Whether it begins with the run or an input. Its first second then has the backlog of the one before, and is not judged. */
  readonly followsChange: boolean;
}

/** The length of a period where the conditions may change without an input. */
const PERIOD_S = 5;
/** A shorter period has too few events to be judged. */
const PERIOD_MIN_S = 2;

export function listPeriods(
  { scriptUs, isSteady }: BandSubject,
  { inputs }: RunSpec,
  endS: number,
): readonly Period[] {
  const changes = [0, ...scriptUs, ...inputs.map(({ atUs }) => atUs)].map((atUs) =>
    Math.floor(atUs / SECOND_US),
  );
  const periods: Period[] = [];
  for (let fromS = 0; fromS < endS;) {
    const changeS = Math.min(...changes.filter((atS) => atS > fromS));
    const gridS = isSteady ? Infinity : PERIOD_S * Math.ceil((fromS + PERIOD_MIN_S) / PERIOD_S);
    const toS = Math.min(endS, gridS + PERIOD_MIN_S <= changeS ? gridS : changeS);
    periods.push({ fromS, toS, followsChange: changes.includes(fromS) });
    fromS = toS;
  }
  return periods;
}

/**
 * The seconds by which a period is judged; none if the variant has not reached its end. The second after a change is left
 * out, because it has the backlog of the period before. A queue without a bound carries its backlog further, so later
 * periods then look worse than they are.
 */
export function sliceJudgedSeconds(
  seconds: readonly VariantSecond[],
  { fromS, toS, followsChange }: Period,
): readonly VariantSecond[] {
  return seconds.length < toS ? [] : seconds.slice(Math.min(toS - 1, fromS + Number(followsChange)), toS);
}

/** Whether these seconds together meet the objectives and keep the constraints. Null if nothing happened in them. */
export function meetsObjectives(subject: BandSubject, seconds: readonly VariantSecond[]): boolean | null {
  const [sent, lost] = [sumBy(seconds, (one) => one.sent), sumBy(seconds, (one) => one.lost)];
  const verdicts = subject.targets.flatMap((target, at) => {
    const sum = (side: 0 | 1): number => sumBy(seconds, ({ outcomes }) => outcomes[at]?.[side] ?? 0);
    return target === null || sum(0) + sum(1) === 0 ? [] : sum(0) / (sum(0) + sum(1)) >= target;
  });
  if (verdicts.length === 0 && sent + lost === 0) return null;
  const isMet = verdicts.length === 0 ? lost <= subject.errorBudget * sent : verdicts.every(Boolean);
  return isMet && !breaksConstraint(subject, seconds);
}

/** A constraint on the clients' requests is left out, because the losses and the objectives already count those. */
export function breaksConstraint({ goals }: BandSubject, seconds: readonly VariantSecond[]): boolean {
  return seconds.some(({ breached }) => breached.some((at) => goals[at]?.isCounted === false));
}
