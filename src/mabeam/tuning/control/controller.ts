/**
 * The controller, which follows the load within a pre-approved range. In an overload, the answers per second are the capacity at the
 * machines' present speed. From there it jumps to the value that covers the load, and it returns along the same curve.
 */

import { power } from "#beam/numeric/index.ts";
import { checkValue, type FloatSpec, type IntegerSpec, roundToStep } from "../../variables/index.ts";
import type { Flow } from "../measure/index.ts";
import type { Anchor, Control, FeatureVariable, Ledger, Move, Range } from "../model/index.ts";

/** Capacity is taken to grow with this power of the value. Where it grows faster, as with workers, a move errs on the safe side. */
const EXPONENT = 0.7;
/** The capacity that a move aims at, as a multiple of the load. */
const MARGIN = 1.25;
/** The least and the largest factor of a move against a backlog, the largest of the next one, and the factor of a move against late answers. */
const STEP = { least: 1.2, most: 6, again: 2, late: 1.4 } as const;
/** A raised value is past the best if it answers less than this share of what the one before it did. */
const PAST_BEST = 0.85;
/** Answers count as slower from this multiple of their earlier latency. */
const SLOWER = 1.1;
/** A value that answers this share of the load keeps up with it, as far as a short measurement can tell. */
export const KEEPS_UP = 0.9;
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
  readonly anchor: Anchor | null;
  readonly cure: Ledger["cure"];
  /** The last second, or less if the load has just fallen or the value has just changed. */
  readonly flow: Flow;
  readonly backlog: Flow | undefined;
  /** Answers are late although no backlog grows, and the latency is not falling. */
  readonly isLate: boolean;
  readonly isQueueing: boolean;
  /** The last move was so recent that the machines can hardly have changed since. */
  readonly isJustMoved: boolean;
  /** The answers per second and node just before that move, and their latency. */
  readonly earlierRate: number;
  readonly earlierLatencyUs: number;
}

/** The value with so many times as much of what adds capacity, between the limits. */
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
  const rounded = type === "integer" ? Math.round(exact) : roundToStep(exact, (exact + shift) / 10);
  return Math.max(min, Math.min(max, sign * Math.min(sign * bound, Math.max(sign * least, sign * rounded))));
}

/** The same from the present value. A whole number moves by at least 1. */
function stepped(situation: Situation, factor: number): number {
  const { value, range, variable } = situation;
  const next = scaled(situation, value, factor);
  const isStuck = next === value && variable.spec.type === "integer";
  return isStuck ? scaled(situation, value + range.sign * Math.sign(factor - 1), 1) : next;
}

/** The value that the model gives this load. */
function valueFor(situation: Situation, { value, capacity }: Anchor, load: number, least?: number): number {
  return scaled(situation, value, factorFor(load, capacity), least);
}

/** Of the known anchor and what the present value answers, the one that shows more capacity. A draining queue shows all of it. */
export function updateAnchor(situation: Situation, answered: number): Anchor {
  const { anchor, value, range } = situation;
  const isKnown = anchor !== null && range.sign * (valueFor(situation, anchor, answered) - value) <= 0;
  return isKnown ? anchor : { value, capacity: Math.max(1, answered) };
}

function factorFor(load: number, capacity: number): number {
  return power(Math.max(1e-6, load) / capacity, 1 / EXPONENT);
}

/** A learnt range ends at a cure, of which nothing more is known than that it works. So it stays for as long as its load does. */
function needsCure({ cure, range, flow, backlog }: Situation): boolean {
  return cure?.variable === range.variable && (backlog ?? flow).load > SAME_LOAD * cure.load;
}

function wasRaised({ control, range, value, isJustMoved }: Situation): boolean {
  return isJustMoved && control !== undefined && range.sign * (value - control.from) > 0;
}

/** One step towards the value that the model gives the present load. It is large enough for its effect to show. */
function approach(situation: Situation, anchor: Anchor): number {
  const needed = valueFor(situation, anchor, MARGIN * situation.flow.load);
  if (needed === situation.value) return needed;
  const isUp = situation.range.sign * (needed - situation.value) > 0;
  const ends = [STEP.least, STEP.late].map((factor) => stepped(situation, isUp ? factor : 1 / factor));
  return Math.max(Math.min(...ends), Math.min(Math.max(...ends), needed));
}

/**
 * More capacity would have drained a standing queue. If a step against late answers has made them slower, the value was too
 * large. A step that the bound has cut short may make them only a little slower.
 */
function isTooLarge(situation: Situation, { cause, from }: Control): boolean {
  const { flow, earlierLatencyUs, start, range, value } = situation;
  const isSlower = flow.latencyUs > (value === range.bound ? 1 : SLOWER) * earlierLatencyUs;
  return cause === "late" && from !== start && wasRaised(situation) && isSlower;
}

/**
 * The first moment of a surge can show far too little capacity, so that a jump overshoots. At the bound no step up can test that,
 * so half the value is tried, unless the controller has just come from there. The half may lie below the last value with a backlog,
 * because a value that is too large keeps many requests in flight, which passes for one.
 */
function findRetreat(situation: Situation, { cause, from, base }: Control): number | undefined {
  const { flow, range, value } = situation;
  const half = scaled(situation, value, 1 / STEP.again);
  const isOvershot = cause === "backlog" && value === range.bound && flow.answered > KEEPS_UP * flow.load;
  return isOvershot && wasRaised(situation) && range.sign * (half - base) > 0 && half !== from
    ? half
    : undefined;
}

/**
 * Late answers without a growing backlog mean a standing queue, or too large a value, such as a batch on slow machines. The model
 * tells which. If a step down is wrong, a backlog shows that at once, and measures the capacity.
 */
function answerLateness(situation: Situation): Pick<Move, "value" | "anchor"> {
  const { range, value, start, flow, anchor, isQueueing, control } = situation;
  if (needsCure(situation)) return { value: range.bound, anchor };
  const lower =
    control &&
    (isTooLarge(situation, control)
      ? scaled(situation, control.from, 1 / STEP.late)
      : findRetreat(situation, control));
  if (lower !== undefined) return { value: lower, anchor: { value: lower, capacity: MARGIN * flow.load } };
  if (anchor !== null && !isQueueing && range.sign * (value - start) > 0)
    return { value: approach(situation, anchor), anchor };
  const isMeasured = anchor === null || !isQueueing;
  return {
    value: stepped(situation, STEP.late),
    anchor: isMeasured ? { value, capacity: Math.max(1, flow.answered) } : anchor,
  };
}

/** Many variables have a best value, beyond which they take capacity away. */
function isPastBest(situation: Situation): boolean {
  const { flow, backlog, isLate, earlierRate } = situation;
  const isShort = backlog !== undefined || (isLate && flow.answered < flow.load);
  return wasRaised(situation) && isShort && flow.answered < PAST_BEST * earlierRate;
}

function chooseMove(situation: Situation): Move | undefined {
  const { control, range, value, flow, backlog, anchor, isJustMoved } = situation;
  if (control !== undefined && isPastBest(situation)) {
    const back = { value: control.from, capacity: situation.earlierRate };
    return { cause: "late", value: control.from, load: flow.load, anchor: back };
  }
  const capacity = Math.max(1, backlog?.answered ?? 0, Math.min(flow.answered, backlog?.load ?? 0));
  // A larger value keeps more requests in flight, which looks like a slight backlog for a while.
  if (backlog !== undefined && (!wasRaised(situation) || capacity < KEEPS_UP * backlog.load)) {
    const most = isJustMoved && control?.cause === "backlog" ? STEP.again : STEP.most;
    const factor = Math.max(STEP.least, Math.min(most, factorFor(MARGIN * backlog.load, capacity)));
    const next = stepped(situation, needsCure(situation) ? Infinity : factor);
    return { cause: "backlog", value: next, load: backlog.load, anchor: { value, capacity } };
  }
  if (control && anchor && flow.load < SAME_LOAD * control.load && !needsCure(situation)) {
    const next = valueFor(situation, anchor, MARGIN * MARGIN * flow.load, control.base);
    if (range.sign * (next - value) < 0) return { cause: "load_fell", value: next, load: flow.load, anchor };
  }
  // The first moment of a surge shows only a part of its load.
  const isHigher = isJustMoved && control?.cause === "backlog" && SAME_LOAD * flow.load > control.load;
  if (isHigher && anchor && range.sign * (valueFor(situation, anchor, MARGIN * flow.load) - value) > 0) {
    // The model is trusted only near the value that it was measured at.
    const isNear = range.sign * (scaled(situation, anchor.value, STEP.again) - value) >= 0;
    const next = isNear ? approach(situation, anchor) : stepped(situation, STEP.least);
    return { cause: "backlog", value: next, load: flow.load, anchor };
  }
  const cause = situation.isLate ? "late" : "backlog";
  return situation.isLate || situation.isQueueing
    ? { cause, load: flow.load, ...answerLateness(situation) }
    : undefined;
}

/** Undefined if the value is to stay. A value that the variable's `validate` refuses gives way to the next with more capacity. */
export function planMove(situation: Situation): Move | undefined {
  const { variable, range, value } = situation;
  const move = chooseMove(situation);
  if (move === undefined) return undefined;
  let next = move.value;
  while (!checkValue(variable.spec, next, variable.validate).ok) {
    const further = stepped({ ...situation, value: next }, 1.02);
    if (further === next) return undefined;
    next = further;
  }
  const isBackwards = move.cause === "backlog" && range.sign * (next - value) < 0;
  return next === value || isBackwards ? undefined : { ...move, value: next };
}
