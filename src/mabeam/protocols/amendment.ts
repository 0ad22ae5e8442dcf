/**
 * The values to which a protocol can amend a proposal. They lie on the line through the current values, at position 0,
 * and the proposed ones, at position 1.
 */

import { power } from "#beam/numeric/index.ts";
import {
  type Change,
  type Proposal,
  roundToStep,
  type VariableSpec,
  type VariableValue,
} from "../variables/index.ts";
import type { Values } from "./messages.ts";

export type Range = {
  readonly min: number;
  readonly max: number;
  /** Equal steps are equal factors. */
  readonly isLog: boolean;
  readonly isWhole: boolean;
  /** Values are rounded by the size of the change instead of to two digits, which a narrow range would not survive. */
  readonly isFine?: true;
};

/** `ceiling` is a limit below the variable's own, such as one on the agents' search. */
export function rangeOf(spec: VariableSpec | undefined, ceiling = Number.POSITIVE_INFINITY): Range | null {
  if (spec?.type !== "float" && spec?.type !== "integer") return null;
  const isWhole = spec.type === "integer";
  const isLog = spec.scale === undefined ? isWhole && spec.min > 0 : spec.scale === "log";
  return {
    min: spec.min,
    max: Math.min(spec.max, ceiling),
    isLog,
    isWhole,
    ...(spec.metric && { isFine: true }),
  };
}

interface Line {
  readonly proposal: Pick<Proposal, "changes">;
  readonly ranges: readonly (Range | null)[];
}

/** Undefined where rounding leaves a variable as it is now. */
export function valuesAt({ proposal: { changes }, ranges }: Line, position: number): Values | undefined {
  const values = changes.map((change, at) => valueAt(change, ranges[at] ?? null, position));
  return changes.some(({ baseValue }, at) => baseValue === values[at]) ? undefined : values;
}

function valueAt({ baseValue, value }: Change, range: Range | null, position: number): VariableValue {
  if (range === null || position === 1) return value;
  const [from, to] = [Number(baseValue), Number(value)];
  const exact = range.isLog ? from * power(to / from, position) : from + position * (to - from);
  const step = range.isFine ? Math.abs(exact - from) : Number.POSITIVE_INFINITY;
  const rounded = range.isWhole ? Math.round(exact) : roundToStep(exact, step);
  // The ceiling does not bind the proposer, so it only stops a step beyond the proposal.
  return Math.max(range.min, Math.min(rounded, Math.max(range.max, from, to)));
}
