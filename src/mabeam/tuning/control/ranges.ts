/** The two proposals that need no trial: a pre-approved range, and a value that the controller has kept in force. */

import {
  type Proposal,
  type Stakes,
  type Stance,
  type VariablesState,
  variableOf,
} from "../../variables/index.ts";
import { excessOverLimit, hasMoved, interestOf, limitOf } from "../interests/index.ts";
import { isFree } from "../memory/index.ts";
import {
  boundName,
  findApprovedRange,
  findRangeStart,
  type Interest,
  LASTED_US,
  type LiveStudy,
  type Loop,
  type LoopView,
  listControllable,
  parseBoundName,
  type Range,
  studyOf,
  TUNING,
} from "../model/index.ts";

/** An interest asks for a narrower range again only if it differs by this share, because each trial moves its estimate a little. */
const NARROWER = 0.2;
/** How often a proposal is made again that ends without a decision. */
const ATTEMPTS_MAX = 3;

/** Where an interest is expected to reach its limit within a range, and its level at the range's bound. */
interface Objection {
  readonly bound: number;
  readonly current: number;
  readonly candidate: number;
}

/**
 * Extrapolates the newest trial of the variable that has moved the interest. An interest in a duration never objects, because an
 * overload is worse for it than any value, and the controller itself steps back when answers are late.
 */
function findObjection(view: LoopView, interest: Interest, range: Range): Objection | undefined {
  const limit = limitOf(view[TUNING], interest);
  const trial = view[TUNING].trials.findLast(
    (one) =>
      one.changes.length === 1 && one.changes[0]?.variable === range.variable && hasMoved(one, interest),
  );
  const [change, effect] = [trial?.changes[0], trial?.effects?.[interest.id]];
  if (limit === null || interest.unitUs !== null || change === undefined || effect === undefined)
    return undefined;
  const step = Number(change.value) - Number(change.baseValue);
  const slope = (effect.candidate - effect.current) / step;
  const candidate = effect.candidate + slope * (range.bound - Number(change.value));
  if (range.sign * step * effect.gain > 0 || excessOverLimit(interest, limit, candidate) <= 0)
    return undefined;
  const current = effect.candidate + slope * (findRangeStart(view, range) - Number(change.value));
  return { bound: Number(change.value) + (limit - effect.candidate) / slope, current, candidate };
}

/** The declared range, or else the one that ends at the last cure. */
function findWantedRange(view: LoopView, study: LiveStudy): Range | undefined {
  const declared = study.variables.find(({ definition }) => definition.addsCapacity);
  const spec = listControllable(study).find(({ name }) => name === declared?.spec.name);
  if (spec === undefined) return studyOf(view[TUNING], study.id).memory?.cure ?? undefined;
  const isHigher = declared?.definition.addsCapacity === "higher";
  return { variable: spec.name, sign: isHigher ? 1 : -1, bound: isHigher ? spec.max : spec.min };
}

/** The bound that this agent's interest can accept. One that allows no move is the initial one, which withdraws a range. */
function chooseBound(loop: Loop, view: LoopView, study: LiveStudy, agent: string): Wish | undefined {
  const wanted = findWantedRange(view, study);
  const own = study.variables.find(({ spec }) => spec.name === wanted?.variable);
  if (wanted === undefined || own === undefined || !isFree(view, own)) return undefined;
  const [variable, { sign }, approved] = [boundName(wanted), wanted, findApprovedRange(view, study)];
  const interest = interestOf(loop, view[TUNING], agent);
  const objection = interest && findObjection(view, interest, wanted);
  if (objection === undefined) return { variable, value: wanted.bound };
  const exact = objection.bound;
  const value = own.spec.type === "integer" ? sign * Math.floor(sign * exact) : Number(exact.toPrecision(3));
  if (sign * (value - findRangeStart(view, wanted)) <= 0)
    return approved && { variable, value: Number(variableOf(view, variable)?.spec.initial) };
  const isClose =
    approved !== undefined && Math.abs(value - approved.bound) < NARROWER * Math.abs(approved.bound);
  return isClose ? undefined : { variable, value };
}

type Wish = { readonly variable: string; readonly value: number };

function isOpenToVote(
  { variables, proposals }: VariablesState,
  { variable, value }: Wish,
  isOnce: boolean,
): boolean {
  const known = variableOf({ variables }, variable);
  const same = proposals.filter(({ changes: [one] }) => {
    const isSame = one?.variable === variable && (one.proposedValue ?? one.value) === value;
    return isSame && (isOnce || one.baseVersion === known?.version);
  });
  const isUndecided = same.every(({ state }) => state === "expired" || state === "stale");
  return known?.value !== value && !known?.isFrozen && isUndecided && same.length < ATTEMPTS_MAX;
}

/** What the agent proposes for this study without a trial, if anything. A bound that has been voted on is not proposed again. */
export function planWithoutTrial(
  loop: Loop,
  state: VariablesState & LoopView,
  study: LiveStudy,
  by: { readonly agent: string; readonly nowUs: number },
): Wish | undefined {
  const { control } = studyOf(state[TUNING], study.id);
  if (control?.value != null) {
    const wish = { variable: control.variable, value: control.value };
    const isDue = control.cause === "hand_over" || Math.abs(by.nowUs - control.movedUs) >= LASTED_US;
    return isDue && isOpenToVote(state, wish, false) ? wish : undefined;
  }
  const wish = chooseBound(loop, state, study, by.agent);
  return wish && isOpenToVote(state, wish, true) ? wish : undefined;
}

/** Every interest accepts a value that is in force, and a range unless it widens the approved one past its limit. */
export function stakesWithoutTrial(
  loop: Loop,
  view: LoopView,
  { changes: [change], electorate, isInForce }: Proposal,
): Stakes | undefined {
  const named = parseBoundName(loop, change?.variable ?? "");
  if (change === undefined || (named === undefined && !isInForce)) return undefined;
  const isWider = named !== undefined && named.sign * (Number(change.value) - Number(change.baseValue)) > 0;
  const stances = loop.interests.map((interest): Stance => {
    const objection = isWider
      ? findObjection(view, interest, { ...named, bound: Number(change.value) })
      : undefined;
    const agents = electorate.flatMap(({ agent }) =>
      interestOf(loop, view[TUNING], agent) === interest ? agent : [],
    );
    const common = { interest: interest.id, agents, limit: limitOf(view[TUNING], interest) };
    if (objection === undefined)
      return {
        ...common,
        decision: "accept",
        cause: isInForce ? "in_force" : "range",
        score: 1,
        current: null,
        candidate: null,
      };
    return {
      ...common,
      decision: "reject",
      cause: "limit",
      score: -1,
      current: objection.current,
      candidate: objection.candidate,
    };
  });
  return { priority: stances.some(({ cause }) => cause === "limit") ? "veto" : "protocol", stances };
}
