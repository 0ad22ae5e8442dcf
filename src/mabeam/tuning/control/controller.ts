/**
 * The controller, which follows the load within a pre-approved range. In an overload, the answers per second are the capacity at the
 * machines' present speed. From there it jumps to the value that covers the load, and it returns along the same curve.
 */

import { power } from "#beam/numeric/index.ts";
import { checkValue, type FloatSpec, type IntegerSpec, roundToStep } from "../../variables/index.ts";
import type { Flow } from "../measure/index.ts";
import type { Control, FeatureVariable, Ledger, Move, Range } from "../model/index.ts";

/** Capacity is taken to grow with this power of the value. Where it grows faster, as with workers, a move errs on the safe side. */
const EXPONENT = 0.6;
/** The capacity that a move aims at, as a multiple of the load. */
const MARGIN = 1.25;
/** The least and the largest factor of a move against a backlog, and the factor of a move against late answers. */
const STEP = { least: 1.2, most: 8, late: 1.4 } as const;
/** The factor by which both the load and the latency must rise for a move ahead of a backlog. */
const RISE = 1.12;
/** A load within this share of an earlier one counts as the same. */
const SAME_LOAD = 0.75;

export interface Situation {
  /** With the limits that `ranges` has left it. */
  readonly variable: FeatureVariable;
  readonly range: Range;
  /** The end of the range with the least capacity. */
  readonly start: number;
  readonly value: number;
  readonly control: Control | undefined;
  readonly cure: Ledger["cure"];
  /** The last second, or less if the load has just fallen or the value has just changed. */
  readonly flow: Flow;
  readonly backlog: Flow | undefined;
  /** Answers are late although no backlog grows, and the latency is not falling. */
  readonly isLate: boolean;
  readonly usualLatencyUs: number;
  readonly hasLoadRisen: boolean;
  /** The last move was so recent that the latency now shows its effect. */
  readonly isJustMoved: boolean;
}

/** The value with so many times as much of what adds capacity, between the limits, and rounded towards more capacity. */
function scaled(
  { variable, range: { sign, bound }, start }: Situation,
  from: number,
  factor: number,
  least = start,
): number {
  const { type, min, max } = variable.spec as FloatSpec | IntegerSpec;
  // A factor cannot move a value of 0.
  const shift = min > 0 ? 0 : (type === "integer" ? 1 : (max - min) / 100) - min;
  const exact = (from + shift) * (sign > 0 ? factor : 1 / factor) - shift;
  const rounded =
    type === "integer" ? sign * Math.ceil(sign * exact - 1e-9) : roundToStep(exact, (exact + shift) / 10);
  return Math.max(min, Math.min(max, sign * Math.min(sign * bound, Math.max(sign * least, sign * rounded))));
}

function factorFor(load: number, capacity: number): number {
  return power(Math.max(1e-6, load) / capacity, 1 / EXPONENT);
}

/** A learnt range ends at a cure, of which nothing more is known than that it works. So it stays for as long as its load does. */
function needsCure({ cure, range, flow, backlog }: Situation): boolean {
  return cure?.variable === range.variable && (backlog ?? flow).load > SAME_LOAD * cure.load;
}

/** Late answers mean a standing queue or too large a value, such as a batch on slow machines. The latency after a step tells which. */
function isShortOfCapacity(situation: Situation): boolean {
  const { control, range, value, start, flow } = situation;
  if (range.sign * (value - start) <= 0 || needsCure(situation)) return true;
  if (control?.cause === "late" && situation.isJustMoved)
    return range.sign * (value - control.from) > 0 === flow.latencyUs < control.latencyUs;
  if (control?.anchor == null) return situation.hasLoadRisen;
  const needed = scaled(
    situation,
    control.anchor.value,
    factorFor(MARGIN * flow.load, control.anchor.capacity),
  );
  return (
    range.sign * (needed - value) >= 0 && control.cause !== "cure" && flow.load > SAME_LOAD * control.load
  );
}

function chooseMove(situation: Situation): Omit<Move, "latencyUs"> | undefined {
  const { control, range, value, flow, backlog } = situation;
  const anchor = control?.anchor ?? null;
  if (backlog !== undefined) {
    const capacity = Math.max(1, backlog.answered, Math.min(flow.answered, backlog.load));
    const factor = Math.max(STEP.least, Math.min(STEP.most, factorFor(MARGIN * backlog.load, capacity)));
    const next = scaled(situation, value, needsCure(situation) ? Infinity : factor);
    return { cause: "backlog", value: next, load: backlog.load, anchor: { value, capacity } };
  }
  if (control?.anchor != null && flow.load < SAME_LOAD * control.load && !needsCure(situation)) {
    const factor = factorFor(MARGIN * flow.load, control.anchor.capacity);
    const next = scaled(situation, control.anchor.value, factor, control.base);
    if (range.sign * (next - value) < 0) return { cause: "load_fell", value: next, load: flow.load, anchor };
  }
  const isRising = flow.load > RISE * (control?.load ?? 0) && flow.latencyUs > RISE * situation.usualLatencyUs;
  if (anchor !== null && isRising) {
    // The machines may have become faster since the anchor, so the present value answers at least what it does now.
    const byAnchor = scaled(situation, anchor.value, factorFor(MARGIN * flow.load, anchor.capacity));
    const byNow = scaled(situation, value, factorFor(MARGIN * flow.load, Math.max(1, flow.answered)));
    const next = range.sign * Math.min(range.sign * byAnchor, range.sign * byNow);
    if (range.sign * (next - value) > 0) return { cause: "load_rose", value: next, load: flow.load, anchor };
  }
  if (!situation.isLate) return undefined;
  const isShort = isShortOfCapacity(situation);
  // Rounding towards more capacity must not cancel a step down.
  const next = scaled(situation, value, isShort ? STEP.late : 1 / STEP.late);
  const isStuck = !isShort && next === value && situation.variable.spec.type === "integer";
  return {
    cause: "late",
    value: isStuck ? scaled(situation, value - range.sign, 1) : next,
    load: flow.load,
    anchor,
  };
}

/** Undefined if the value is to stay. A value that the variable's `validate` refuses gives way to the next with more capacity. */
export function planMove(situation: Situation): Move | undefined {
  const { variable, range, value, flow } = situation;
  const move = chooseMove(situation);
  if (move === undefined) return undefined;
  let next = move.value;
  while (!checkValue(variable.spec, next, variable.validate).ok) {
    const further = scaled(situation, next, 1.02);
    if (further === next) return undefined;
    next = further;
  }
  const isBackwards = move.cause === "backlog" && range.sign * (next - value) < 0;
  return next === value || isBackwards ? undefined : { ...move, value: next, latencyUs: flow.latencyUs };
}
