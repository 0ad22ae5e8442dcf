/** The variants behind a band: their names, and what remains true of their records when the run's inputs change. */

import { SECOND_US } from "#beam/base/index.ts";
import type { ParameterValue } from "#beam/world/scenario.ts";
import { changesFactor, type Factor } from "../experiments/sweep.ts";
import type { BandSubject } from "./band-subject.ts";
import type { VariantRecord } from "./recorder.ts";
import { isSameInput, type RunSpec, UNTUNED, type Variation } from "./variation.ts";

export interface BandQuestion {
  readonly subject: BandSubject;
  readonly run: RunSpec;
  readonly variable: string | null;
  /** The visitor's own value. */
  readonly chosen: ParameterValue | null;
  readonly untilS: number;
  /** Present while the fixed values are behind `untilS`: the second that they have reached, and the one they are being run to. */
  readonly behind?: { readonly settledS: number; readonly goalS: number };
  /** Asks only for the best fixed value, and not for the band's edges or the other baselines. */
  readonly seeksOnlyBest?: boolean;
}

export interface BandRun {
  readonly id: string;
  readonly variations: readonly Variation[];
}

/** By the id of their run. */
export type BandRecords = Readonly<Record<string, VariantRecord>>;

const UNTUNED_ID = "untuned";
const QUICK = "quick ";

export function findFactorOf({ subject, variable }: BandQuestion): Factor | undefined {
  return subject.unit === null ? undefined : subject.factors.find(({ name }) => name === variable);
}

/**
 * Takes the run's own changes of the live variables out of it. No compared run has them, so that each has the values that its
 * name says.
 */
export function omitInterventions({
  subject,
  run,
}: Pick<BandQuestion, "subject" | "run">): readonly Variation[] {
  return run.inputs
    .filter(({ action }) => subject.factors.some((factor) => changesFactor(action, factor)))
    .map((input) => ({ kind: "without_input", input }));
}

export function listBaselines({
  subject,
  run,
  variable,
  seeksOnlyBest,
}: BandQuestion): Partial<Record<"untuned" | "rule" | "builtIn", BandRun>> {
  if (subject.unit === null || seeksOnlyBest) return {};
  const factor = subject.factors.find(({ name }) => name === variable && name === subject.ruleVariable);
  const omitted = omitInterventions({ subject, run });
  return {
    untuned: { id: UNTUNED_ID, variations: [...omitted, UNTUNED] },
    ...(factor && { rule: { id: "rule", variations: [...omitted, { kind: "rule", factor }] } }),
    ...(subject.hasBuiltInTuner && {
      builtIn: { id: "built-in", variations: [...omitted, { kind: "built_in_tuner" }] },
    }),
  };
}

/** The run without tuning is the one that stays at the initial value. A quick run has little training, and may be shortened. */
export function nameFixedRun(factor: Factor, value: ParameterValue, isQuick = false): string {
  if (!isQuick && value === factor.current) return UNTUNED_ID;
  return `${isQuick ? QUICK : ""}${factor.name}=${JSON.stringify(value)}`;
}

export function planFixedRun(
  question: BandQuestion,
  factor: Factor,
  value: ParameterValue,
  isQuick: boolean,
): BandRun {
  const id = nameFixedRun(factor, value, isQuick);
  const lessTraining = Object.entries(question.subject.littleTraining).map(
    ([name, value]): Variation => ({ kind: "parameter", name, value }),
  );
  const cheaper: readonly Variation[] = isQuick ? [...lessTraining, { kind: "shortened" }] : [];
  const own: readonly Variation[] =
    id === UNTUNED_ID ? [UNTUNED] : [{ kind: "fixed", factor, value }, ...cheaper];
  return { id, variations: [...omitInterventions(question), ...own] };
}

/** A quick run that is not shortened. It has nearly the losses of the exact run, at about half the cost. */
export function planUnshortenedRun(question: BandQuestion, factor: Factor, value: ParameterValue): BandRun {
  const { id, variations } = planFixedRun(question, factor, value, true);
  return { id: `unshortened ${id}`, variations: variations.filter(({ kind }) => kind !== "shortened") };
}

/** The initial value, and those that have a record of either kind, in the order of the variable's axis. */
export function listRecordedValues(
  { name, current, choices }: Factor,
  records: BandRecords,
): readonly ParameterValue[] {
  const values = Object.keys(records).flatMap((id): ParameterValue | [] => {
    const prefix = [`${name}=`, `${QUICK}${name}=`].find((one) => id.startsWith(one));
    return prefix === undefined ? [] : JSON.parse(id.slice(prefix.length));
  });
  const placeOf = (value: ParameterValue): number => choices?.indexOf(value) ?? Number(value);
  return [...new Set([current, ...values])].sort((a, b) => placeOf(a) - placeOf(b));
}

/** Whether two runs differ in no more than their inputs. */
export function isSameSetup(a: RunSpec, b: RunSpec): boolean {
  const keyOf = ({ scenario, seed, parameters = {}, defects = [] }: RunSpec): string =>
    JSON.stringify([scenario, seed, Object.entries(parameters).sort(), defects]);
  return keyOf(a) === keyOf(b);
}

/** How many seconds two runs have in common: those that end before their inputs first differ. */
export function countSharedSeconds(a: RunSpec, b: RunSpec): number {
  if (!isSameSetup(a, b)) return 0;
  const firstOwnUs = (one: RunSpec, other: RunSpec): number =>
    one.inputs.find((input, at) => !isSameInput(input, other.inputs[at]))?.atUs ?? Infinity;
  return Math.max(0, Math.ceil(Math.min(firstOwnUs(a, b), firstOwnUs(b, a)) / SECOND_US) - 1);
}

/** The records of other runs, as far as they are true of `run`. Of two with the same id, the longer one is kept. */
export function carryRecords(
  run: RunSpec,
  sources: readonly { readonly run: RunSpec; readonly records: BandRecords }[],
): BandRecords {
  const carried: Record<string, VariantRecord> = {};
  for (const source of sources) {
    const sharedS = countSharedSeconds(run, source.run);
    for (const [id, record] of Object.entries(source.records)) {
      const kept = record.seconds.length < sharedS ? record : { seconds: record.seconds.slice(0, sharedS) };
      if (kept.seconds.length > (carried[id]?.seconds.length ?? 0)) carried[id] = kept;
    }
  }
  return carried;
}
