/** How a study's memory changes with new agreed values, and with the end of a trial. */

import { sumBy } from "#beam/numeric/index.ts";
import { byNode } from "../measure/index.ts";
import {
  type Failure,
  type GoodValues,
  isProbation,
  type Memory,
  type Reading,
  type Regression,
  type Trial,
  type Values,
  valuesOf,
} from "../model/index.ts";
import { areSameValues, changedValues, isSameLoad, mayPassByItself, returnTarget } from "./failures.ts";

/** The longest that an effect is taken to need to show. Values that have done well for so long count as good. */
export const DELAY_MAX_US = 30_000_000;
/** After a fall of the load the values stay so long. If the load has come back within `max` before, they stay a little longer than that took. */
export const HOLD_US = { first: 15_000_000, margin: 3_000_000, max: 25_000_000 } as const;
/** The patience of a return when the last change is too old to be the likely cause. */
const OLD_CHANGE_PATIENCE_US = 8_000_000;
/** A repair has ended a harm if it divides the share of bad events by so much. */
const CURED_FACTOR = 10;
/** A node with this share of the bad events has failed alone. */
const ALONE_SHARE = 0.9;
export const KEPT = { failures: 24, goods: 4, loads: 8 } as const;

export const NO_MISSES: Memory["misses"] = {
  slos: [],
  isSevere: false,
  followsLoad: false,
  followsChange: false,
};

export function newMemory(initial: Values): Memory {
  return {
    ...{ values: initial, changedUs: 0, baseline: null, load: null, loadSeconds: 0, quietUs: 0 },
    ...{ misses: NO_MISSES, missedWith: null, missedUs: 0, regression: null, unhelpful: [], previous: null },
    goods: [{ values: initial, loss: null, load: null, missed: [], leftUs: null }],
    ...{ failures: [], cures: [], visits: [], settleUs: 0, holdUntilUs: 0, holdUs: HOLD_US.first },
  };
}

export function withGood(memory: Memory, values: Values, fields: Partial<GoodValues>): Memory {
  return {
    ...memory,
    goods: memory.goods.map((one) => (areSameValues(one.values, values) ? { ...one, ...fields } : one)),
  };
}

export function withFailure(memory: Memory, failure: Omit<Failure, "load">): Memory {
  const values = changedValues(failure.values, failure.from);
  if (Object.keys(values).length === 0) return memory;
  return {
    ...memory,
    failures: [...memory.failures, { ...failure, values, load: memory.load }].slice(-KEPT.failures),
  };
}

/** The regression without these values and any that are newer; null if none are left. */
export function withoutTarget(regression: Regression | null, values: Values): Regression | null {
  const targets =
    regression?.targets.slice(regression.targets.findIndex((one) => areSameValues(one, values)) + 1) ?? [];
  return regression === null || targets.length === 0 ? null : { ...regression, targets, isReturning: false };
}

export interface Change {
  readonly isRollback: boolean;
  /** When the trials began that led to it. Their nodes feel a late effect first. */
  readonly exposedUs: number;
}

/** Other values have been agreed. After a rollback, the harm of the values that it undid may still arrive. */
export function afterChange(
  before: Memory,
  values: Values,
  nowUs: number,
  { isRollback, exposedUs }: Change,
): Memory {
  const isTarget = areSameValues(returnTarget(before) ?? {}, values);
  const isReturn =
    isTarget && (before.regression?.isReturning === true || (isRollback && !before.misses.followsLoad));
  let memory = withGood(before, before.values, { leftUs: exposedUs });
  // A cure that is given up after its surge has not failed.
  const isSpareCure =
    before.misses.slos.length === 0 && before.cures.some((one) => areSameValues(one.values, before.values));
  if (isReturn && !isSpareCure)
    memory = withFailure(memory, { values: before.values, from: values, kind: "direct", atUs: nowUs });
  else if (!isRollback) memory = withGood(memory, values, { leftUs: null });
  // Good values that have had to be replaced in an outage are good no longer, so no later miss leads back to them.
  const hasFailed =
    before.misses.isSevere && before.goods.some((one) => areSameValues(one.values, before.values));
  if (hasFailed && !isRollback && !isReturn && !mayPassByItself(before, before.values))
    memory = { ...memory, goods: [{ values, loss: null, load: before.load, missed: [], leftUs: null }] };
  const open = before.misses.slos.length > 0 ? withoutTarget(before.regression, values) : null;
  const regression =
    isReturn && before.regression !== null ? { ...before.regression, isReturning: true } : open;
  const wasWell = before.baseline !== null && before.misses.slos.length === 0 && !isRollback && !isReturn;
  const previous = wasWell
    ? { values: before.values, loss: before.baseline, load: before.load, missed: [], leftUs: exposedUs }
    : null;
  const { firstLevel: _ofOldValues, ...kept } = memory;
  return { ...kept, previous, values, changedUs: nowUs, baseline: null, regression, unhelpful: [] };
}

function afterReturnTrial(
  memory: Memory,
  { verdict, finding }: Trial,
  point: Values,
  isLate: boolean,
): Memory {
  const { regression } = memory;
  if (regression === null) return memory;
  const hasHelped = verdict === "better" || finding?.kind === "last_good";
  if (hasHelped && (isLate || finding?.kind !== "slo"))
    return { ...memory, regression: { ...regression, isReturning: true } };
  // A repair that shows at once leaves nothing to wait for, and older values then have to prove that they are better still.
  const left = {
    ...memory,
    regression: withoutTarget(hasHelped ? { ...regression, isRecent: false } : regression, point),
  };
  return hasHelped
    ? left
    : { ...withGood(left, point, { loss: null, leftUs: null }), unhelpful: [...memory.unhelpful, point] };
}

/** A change was seen to take so long to show. */
export function withSettling(memory: Memory, settleUs: number): Memory {
  return { ...memory, settleUs: Math.max(memory.settleUs, Math.min(DELAY_MAX_US, settleUs)) };
}

/** The node with nearly all the bad events that have stopped a trial on several nodes, if there is one. */
function onlyHarmedNode({ finding, readings, purpose }: Trial): Pick<Failure, "node"> {
  if (finding?.kind !== "slo" || finding.isElsewhere) return {};
  const tested =
    (purpose === "holdback" ? readings?.before : readings?.during.flatMap(({ trial }) => trial)) ?? [];
  const badIn = (some: readonly Reading[]): number =>
    sumBy(some, ({ outcomes }) => outcomes[finding.slo]?.bad ?? 0);
  const [first] =
    byNode(tested).find((own) => own.length < tested.length && badIn(own) > ALONE_SHARE * badIn(tested)) ??
    [];
  return first === undefined ? {} : { node: first.node };
}

/** A trial has reached a verdict. `settleUs`: how long its change was seen to take to show. */
export function afterTrial(before: Memory, trial: Trial, nowUs: number, settleUs = 0): Memory {
  const { verdict, finding, decidedBy, changes } = trial;
  const [values, from] = [valuesOf(changes), valuesOf(changes, "baseValue")];
  const isElsewhere = finding?.kind === "spillover" || (finding?.kind === "slo" && finding.isElsewhere);
  let memory: Memory = {
    ...withSettling(before, settleUs),
    // The last two windows were taken after the lease.
    quietUs: isElsewhere ? nowUs - 1_100_000 : before.quietUs,
  };
  // With several variables, a value that is only slow may be good beside other values of the rest.
  const hasOneVariable = Object.keys(before.values).length === 1;
  const isGuarded = finding !== undefined || decidedBy !== undefined;
  // A return from late harm does worse at first, which says nothing against the good values.
  const isTransient = trial.patienceUs !== undefined && settleUs > 0;
  if (verdict === "harmful" && !isTransient && (isGuarded || isProbation(trial) || hasOneVariable))
    memory = withFailure(memory, {
      values,
      from,
      kind: isProbation(trial) ? "rollback" : isElsewhere ? "elsewhere" : isGuarded ? "direct" : "slow",
      atUs: nowUs,
      ...(finding?.kind === "slo" && { slos: [finding.slo] }),
      ...onlyHarmedNode(trial),
    });
  // Harm that other values have ended at once was not slow to come, so the good values get no patience.
  if (
    verdict === "better" &&
    finding?.kind === "slo" &&
    finding.next < finding.old / CURED_FACTOR &&
    memory.regression !== null &&
    trial.patienceUs === undefined
  )
    memory = { ...memory, regression: { ...memory.regression, isRecent: false, patienceUs: 0 } };
  return trial.patienceUs === undefined || verdict === "cancelled"
    ? memory
    : afterReturnTrial(memory, trial, { ...memory.values, ...values }, settleUs > 0);
}

/** The good values, or the previous ones if all those were left too long ago to explain harm that begins now. */
export function returnCandidates({ goods, previous, changedUs }: Memory): readonly GoodValues[] {
  const isCovered = goods.some(({ leftUs }) => leftUs !== null && changedUs - leftUs < DELAY_MAX_US / 2);
  return previous === null || isCovered ? goods : [...goods, previous];
}

/** The good values that harm which shows now may be undone by, the newest first. */
export function regressionTo(memory: Memory, goods: readonly GoodValues[], nowUs: number): Regression | null {
  const isAgreed = ({ values }: GoodValues): boolean => areSameValues(values, memory.values);
  const wasLeftRecently = ({ leftUs }: GoodValues): boolean =>
    leftUs !== null && nowUs - leftUs < DELAY_MAX_US;
  const useful = goods
    .filter((one) => !memory.unhelpful.some((values) => areSameValues(values, one.values)))
    .toReversed();
  const current = useful.filter((one) => isAgreed(one) && wasLeftRecently(one) && !memory.misses.followsLoad);
  const targets = [...current, ...useful.filter((one) => !isAgreed(one))];
  if (targets[0] === undefined) return null;
  const delayUs = Math.min(DELAY_MAX_US, nowUs - (targets[0].leftUs ?? 0));
  const isRecent = isChangeRecent(memory, nowUs);
  return {
    targets: targets.map(({ values }) => values),
    delayUs,
    isRecent,
    patienceUs: isRecent ? delayUs : OLD_CHANGE_PATIENCE_US,
    isReturning: current.length > 0,
    loss: null,
  };
}

/** Whether harm that shows now may still come from the last change. */
export function isChangeRecent({ changedUs, settleUs }: Memory, nowUs: number): boolean {
  return nowUs - changedUs < DELAY_MAX_US + 2 * settleUs;
}

/** Notes that the load has risen from this rate. The steps of a ramp count as one rise. */
export function withRise(memory: Memory, from: number | null, nowUs: number): Memory {
  const { rise, load } = memory;
  if (from === null || Number(load) <= from) return memory;
  const isRamp = rise !== undefined && nowUs - rise.atUs < DELAY_MAX_US;
  return { ...memory, rise: { from: isRamp ? Math.min(rise.from, from) : from, atUs: nowUs } };
}

/** Whether a rise of the load explains the present miss. A slight overload needs many seconds to fill its queues. */
export function followsRise({ misses, missedUs, rise, load }: Memory): boolean {
  if (rise === undefined || Number(load) < rise.from) return false;
  return misses.followsLoad || (!isSameLoad(rise.from, load) && missedUs - rise.atUs < DELAY_MAX_US);
}
