/** How a study's memory changes with new agreed values, and with the end of a trial. */

import {
  type Doubt,
  type EarlierValues,
  type Failure,
  isProbation,
  type Memory,
  type Trial,
  type Values,
  valuesOf,
} from "../model/index.ts";
import { areSameValues, changedValues, isSameLoad } from "./failures.ts";

/** The longest that an effect is taken to need to show. */
export const DELAY_MAX_US = 30_000_000;
/** A change is recent for so long: a warning undoes it, and the next step is measured from the values before it. */
export const RECENT_US = 20_000_000;
/** The requests that the search may cost before tuning has saved any. */
export const ALLOWANCE = 25;
const KEPT = { failures: 24, earlier: 12 } as const;

export const NO_MISSES: Memory["misses"] = { slos: [], isSevere: false, followsLoad: false };

export function newMemory(initial: Values): Memory {
  return {
    ...{ values: initial, changedUs: 0, baseline: null, load: null, loadSeconds: 0, quietUs: 0 },
    ...{ misses: NO_MISSES, missedWith: null, missedUs: 0, breached: [], earlier: [], failures: [] },
    ...{ settleUs: 0, holdUntilUs: 0, balance: ALLOWANCE, waitUntilUs: 0, overload: null, cure: null },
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

/**
 * Why the values have changed. A `repair` answers a miss or an overload, so the guard never goes back past it. A `trade` gives up
 * some of the objective, and so may a `firm` change, which a user or an interest's limit has asked for.
 */
export type ChangeKind = "gain" | "trade" | "firm" | "repair" | "rollback";

export function afterChange(before: Memory, values: Values, nowUs: number, kind: ChangeKind): Memory {
  const memory = { ...before, values, changedUs: nowUs, isRestored: false, baseline: null, breached: [] };
  if (kind === "rollback") {
    const restored = before.earlier.findLastIndex((one) => areSameValues(one.values, values));
    const earlier = restored < 0 ? before.earlier : before.earlier.slice(0, restored);
    return { ...memory, earlier, isRestored: true };
  }
  if (kind === "repair" || before.misses.slos.length > 0) return { ...memory, earlier: [] };
  const left = { values: before.values, loss: before.baseline, load: before.load, leftUs: nowUs };
  const all = [...before.earlier, { ...left, isFirm: kind === "firm" }];
  // An undo may end at the first entry, or at the one after a firm change, so those stay.
  const dropped = all.findIndex(({ isFirm }, at) => at > 0 && !isFirm && !all[at - 1]?.isFirm);
  const earlier = all.length > KEPT.earlier ? all.toSpliced(Math.max(1, dropped), 1) : all;
  return { ...memory, earlier: kind === "gain" ? earlier : withoutLevels(earlier) };
}

/** A loss that the team has accepted is no harm, so the earlier levels of the objective are no standard any more. */
export function withoutLevels(earlier: readonly EarlierValues[]): readonly EarlierValues[] {
  return earlier.map((one) => ({ ...one, loss: null }));
}

/** The earlier values that were left for a gain, since the last firm change. */
export function listLooseValues({ earlier }: Memory): readonly EarlierValues[] {
  return earlier.slice(earlier.findLastIndex(({ isFirm }) => isFirm) + 1);
}

/**
 * The earlier values that the guard may go back to. A firm change stays if something else may explain the warning, or if the load
 * has risen since, because the values before it have never met that load.
 */
export function listUndoableValues(
  memory: Memory,
  isExplained = followsRise(memory),
): readonly EarlierValues[] {
  if (isExplained) return listLooseValues(memory);
  const { earlier, load } = memory;
  const hasRisenSince = (one: EarlierValues): boolean =>
    load !== null && (one.load === null || (load > one.load && !isSameLoad(one.load, load)));
  return earlier.slice(earlier.findLastIndex((one) => one.isFirm && hasRisenSince(one)) + 1);
}

/** The values from before the recent changes among these; undefined if none is recent. */
export function valuesBeforeRecent(earlier: readonly EarlierValues[], nowUs: number): Values | undefined {
  return earlier.find(({ leftUs }) => nowUs - leftUs < RECENT_US)?.values;
}

/**
 * The guard has gone back to these values. The search then pauses, and does not repeat the recent steps, or else the last one.
 * In doubt it avoids less: only the undone values if few nodes were harmed, and nothing after a surge that has done no harm.
 */
export function afterUndo(before: Memory, values: Values, nowUs: number, doubt?: Doubt): Memory {
  if (doubt === "surge")
    return { ...afterChange(before, values, nowUs, "rollback"), withdrawn: before.values };
  const undone = before.earlier.slice(
    before.earlier.findLastIndex((one) => areSameValues(one.values, values)),
  );
  const from = valuesBeforeRecent(undone, nowUs) ?? undone.at(-1)?.values ?? values;
  const failed = withFailure(before, {
    values: before.values,
    from,
    kind: doubt ? "elsewhere" : "late",
    atUs: nowUs,
  });
  const { withdrawn: _outdated, ...memory } = afterChange(failed, values, nowUs, "rollback");
  return { ...memory, missedWith: null, overload: null, holdUntilUs: nowUs + RECENT_US };
}

/** A change was seen to take so long to show. */
export function withSettling(memory: Memory, settleUs: number): Memory {
  return { ...memory, settleUs: Math.max(memory.settleUs, Math.min(DELAY_MAX_US, settleUs)) };
}

/** A trial has reached a verdict. `settleUs`: how long its change was seen to take to show. */
export function afterTrial(before: Memory, trial: Trial, nowUs: number, settleUs = 0): Memory {
  const { verdict, finding, decidedBy, changes } = trial;
  const [values, from] = [valuesOf(changes), valuesOf(changes, "baseValue")];
  const isElsewhere = finding?.kind === "spillover" || (finding?.kind === "slo" && finding.isElsewhere);
  const memory: Memory = {
    ...withSettling(before, settleUs),
    // The last two windows were taken after the lease.
    quietUs: isElsewhere ? nowUs - 1_100_000 : before.quietUs,
  };
  // With several variables, a value that is only slow may be good beside other values of the rest.
  const hasOneVariable = Object.keys(before.values).length === 1;
  const isGuarded = finding !== undefined || decidedBy !== undefined;
  if (verdict !== "harmful" || !(isGuarded || isProbation(trial) || hasOneVariable)) return memory;
  return withFailure(memory, {
    values,
    from,
    kind: isProbation(trial) ? "rollback" : isElsewhere ? "elsewhere" : isGuarded ? "direct" : "slow",
    atUs: nowUs,
  });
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
