/**
 * The band of a variable: the fixed values that meet the objectives in each period of a run, and the totals of its baselines.
 * It is a pure function of the variants that have been computed so far.
 *
 * Invariants
 * - Every total is that of an exact repeat of the run. Quick repeats, which are partly extrapolated, only paint the band and guide the search.
 * - In a complete band, no verdict on a value close to its capacity is extrapolated.
 * - Nothing is interpolated: a value or a period that no variant has covered has no verdict.
 */

import { sumBy } from "#beam/numeric/index.ts";
import type { ParameterValue } from "#beam/world/scenario.ts";
import type { LossSecond } from "../cluster/losses.ts";
import type { Factor } from "../experiments/sweep.ts";
import {
  type BandQuestion,
  type BandRecords,
  findFactorOf,
  listBaselines,
  nameFixedRun,
} from "./band-runs.ts";
import { listPaintedValues, planBand } from "./band-search.ts";
import type { BandSubject } from "./band-subject.ts";
import {
  breaksConstraint,
  listPeriods,
  meetsObjectives,
  type Period,
  sliceJudgedSeconds,
} from "./periods.ts";

/** A way to set the variable that the agents are compared with. */
export interface Contender {
  /** Its fixed value, or the initial one of the run without tuning. */
  readonly value: ParameterValue | null;
  /** Those computed so far. The first ends at 1 s. */
  readonly seconds: readonly LossSecond[];
  /** Up to the band's `untilS`; null while its run has not come that far. */
  readonly lost: number | null;
  readonly sent: number | null;
  /** The tuned metrics and constraints up to `untilS`; empty while its run has not come that far. */
  readonly goals: readonly (BandSubject["goals"][number] & {
    readonly level: number | null;
    readonly wasBreached: boolean;
  })[];
  readonly breaksConstraint: boolean;
  /** Why its run will not come that far. */
  readonly problem: string | null;
}

export interface Band {
  /** The variables that can have a band. */
  readonly variables: readonly string[];
  /** Null unless the variable that was asked for is one of them. */
  readonly domain: Pick<Factor, "current" | "min" | "max" | "isWhole" | "choices"> | null;
  readonly unit: BandSubject["unit"];
  /** They reach beyond `untilS` where the future is known, from a recording or from before a rewind. */
  readonly periods: readonly Period[];
  /** The tested values in order, each with its verdict by period. */
  readonly rows: readonly { readonly value: ParameterValue; readonly works: readonly (boolean | null)[] }[];
  /** All totals cover the time from the start to this second. */
  readonly untilS: number;
  readonly untuned: Contender | null;
  /**
   * The tested value with the fewest losses, of those that keep the constraints if any does. It is chosen in hindsight, and is
   * null while another is expected to lose clearly less. The band's edges come later.
   */
  readonly best: Contender | null;
  readonly chosen: Contender | null;
  readonly rule: Contender | null;
  /** Beside a user's own team. */
  readonly builtIn: Contender | null;
  /** In variants. The total grows as the search finds edges. */
  readonly progress: { readonly done: number; readonly total: number };
  /** Whether the search has found the band's edges. */
  readonly isSearched: boolean;
  /** Whether all runs have ended, that of the visitor's value too. */
  readonly isComplete: boolean;
  readonly problem: string | null;
}

export function readBand(question: BandQuestion, records: BandRecords): Band {
  const { subject, untilS, chosen, behind } = question;
  const factor = findFactorOf(question);
  const tested = listPaintedValues(question, records);
  const paintedS = Math.min(untilS, behind?.settledS ?? untilS);
  const lengths = tested.map(({ seconds }) => seconds.length).filter((length) => length >= paintedS);
  const periods = listPeriods(subject, question.run, lengths.length === 0 ? paintedS : Math.min(...lengths));
  const { untuned, rule, builtIn } = listBaselines(question);
  const contender = (id: string, value: ParameterValue | null = null): Contender =>
    readContender(question, records[id], value);
  const fixed = (value: ParameterValue | null): Contender | null =>
    value === null || factor === undefined ? null : contender(nameFixedRun(factor, value), value);
  const planned = { ...question, untilS: behind?.goalS ?? untilS };
  const plan = planBand(planned, records);
  const { runs, pending } = plan;
  // The search does not wait for the visitor's value, so that the best one stays while their line moves.
  const search =
    chosen === null || pending.length === 0 ? plan : planBand({ ...planned, chosen: null }, records);
  const withoutTuning = untuned ? contender(untuned.id, factor?.current) : null;
  // A service that asks for the team, as with `listAgents(ctx, kind)`, throws in the run that lacks it.
  const hasBuiltIn = builtIn !== undefined && records[builtIn.id]?.problem === undefined;
  return {
    variables: subject.unit === null ? [] : subject.factors.map(({ name }) => name),
    domain: factor ?? null,
    unit: subject.unit,
    periods,
    rows: tested.map(({ value, seconds }) => ({
      value,
      works: periods.map((period) => meetsObjectives(subject, sliceJudgedSeconds(seconds, period))),
    })),
    untilS,
    untuned: withoutTuning,
    best: behind === undefined ? fixed(plan.best ?? search.best) : null,
    chosen: fixed(chosen),
    rule: rule ? contender(rule.id) : null,
    builtIn: hasBuiltIn ? contender(builtIn.id) : null,
    progress: { done: runs.length - pending.length, total: runs.length },
    isSearched: search.pending.length === 0,
    isComplete: pending.length === 0,
    problem: withoutTuning?.problem ?? null,
  };
}

function readContender(
  { subject, untilS }: BandQuestion,
  { seconds, problem }: BandRecords[string] = { seconds: [] },
  value: ParameterValue | null,
): Contender {
  const counted = seconds.length < untilS ? null : seconds.slice(0, untilS);
  const goals = subject.goals.map((goal, at) => ({
    ...goal,
    level: counted?.at(-1)?.levels[at] ?? null,
    wasBreached: counted?.some(({ breached }) => breached.includes(at)) ?? false,
  }));
  return {
    value,
    seconds,
    lost: counted && sumBy(counted, ({ lost }) => lost),
    sent: counted && sumBy(counted, ({ sent }) => sent),
    goals: counted ? goals : [],
    breaksConstraint: breaksConstraint(subject, counted ?? []),
    problem: (counted ? null : problem) ?? null,
  };
}
