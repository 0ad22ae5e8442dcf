/** Which values a study's memory rules out under the present load. */

import { checkValue, variableOf } from "../../variables/index.ts";
import {
  type Failure,
  type FeatureVariable,
  includesValues,
  isKnownHarm,
  type LiveStudy,
  type LoopView,
  type Memory,
  type Values,
} from "../model/index.ts";

/** Loads within this factor count as the same. */
const SAME_LOAD = 1.25;
/** A failure holds up to this multiple of its load. */
const FAILURE_LOAD_MAX = 2;
/** Some changes show neither in the load nor in the objective's level, so old evidence is dropped anyway. */
export const EVIDENCE_US = 300_000_000;

/** An unknown load is the same as any. */
export function isSameLoad(a: number | null, b: number | null): boolean {
  return a === null || b === null || Math.max(a, b) <= SAME_LOAD * Math.min(a, b);
}

export function areSameValues(a: Values, b: Values): boolean {
  return includesValues(a, b) && includesValues(b, a);
}

/** The values of `values` that differ from `from`. */
export function changedValues(values: Values, from: Values): Values {
  return Object.fromEntries(Object.entries(values).filter(([name, value]) => from[name] !== value));
}

/** Whether the point has each failed value, or a number that is further in the same direction. */
export function isAtOrBeyond({ values, from }: Pick<Failure, "values" | "from">, point: Values): boolean {
  const repeats = ([name, failed]: readonly [string, Values[string]]): boolean => {
    const [start, own] = [from[name], point[name]];
    if (typeof failed !== "number" || typeof start !== "number" || typeof own !== "number")
      return own === failed;
    return (own - failed) * (failed - start) >= 0;
  };
  return Object.entries(values).every(repeats);
}

/** Whether the point moves any variable towards its failed value, further than both the failure's start and the agreed value. */
function movesTowards({ values, from }: Failure, agreed: Values, point: Values): boolean {
  return Object.entries(values).some(([name, failed]) => {
    const [start, now, own] = [from[name], agreed[name], point[name]];
    if (
      typeof failed !== "number" ||
      typeof start !== "number" ||
      typeof now !== "number" ||
      typeof own !== "number"
    )
      return own === failed && now !== failed;
    return (own - start) * (failed - start) > 0 && (own - now) * (failed - start) > 0;
  });
}

/** The failures that hold under the present load. One that showed only on other nodes does not stand in the way of a repair. */
export function failuresNow({ failures, load, misses, missedUs, values }: Memory): readonly Failure[] {
  return failures.filter((one) => {
    // An outage shows that conditions have changed, perhaps in a way that the load does not tell.
    const isExplained = one.kind === "overload" && misses.followsLoad;
    if (misses.isSevere && one.atUs < missedUs && !isExplained) return false;
    // An SLO outranks the objective, so a value that was only slow before the miss may be its cure, or better than its cure.
    const mayBeCure = (misses.slos.length > 0 && one.atUs < missedUs) || isAtOrBeyond(one, values);
    if (one.kind === "slow" && mayBeCure) return false;
    // A new trial would overlook late harm again, so only a severe miss is worth that risk.
    if (one.kind === "late") return !misses.isSevere;
    if (one.kind === "elsewhere") return isSameLoad(one.load, load) && !misses.isSevere;
    if (isSameLoad(one.load, load) || one.kind === "slow") return isSameLoad(one.load, load);
    const factor = Number(load) / Number(one.load);
    if (factor < 1) return false;
    return one.kind === "overload" || (factor <= FAILURE_LOAD_MAX && !misses.isSevere);
  });
}

/** Whether a move from the agreed values to this point repeats a failure, or goes beyond one. */
export function isRuledOut(memory: Memory, point: Values): boolean {
  return failuresNow(memory).some((one) =>
    one.kind === "late"
      ? movesTowards(one, memory.values, point)
      : isAtOrBeyond(one, point) && !isAtOrBeyond(one, memory.values),
  );
}

/** Whether a severe miss began before the last change, which therefore has not caused it. */
export function isOlderOutage({ misses, changedUs, missedUs }: Memory): boolean {
  return misses.isSevere && changedUs > missedUs;
}

/** Whether agents may change this variable: it is not frozen, and its definition does not keep them from it. */
export function isFree(view: LoopView, { spec, definition }: FeatureVariable): boolean {
  return (
    definition.trialEveryTasks !== 0 &&
    spec.writers?.includes("agent") !== false &&
    variableOf(view, spec.name)?.isFrozen === false
  );
}

/** Whether agents may move the study's variables to these values. */
export function isAllowed(view: LoopView, study: LiveStudy, memory: Memory, values: Values): boolean {
  const changed = study.variables.filter(({ spec }) => values[spec.name] !== memory.values[spec.name]);
  const isValid = (one: FeatureVariable): boolean =>
    isFree(view, one) && checkValue(one.spec, values[one.spec.name], one.validate).ok;
  return (
    changed.length > 0 && changed.every(isValid) && !isKnownHarm(view, values) && !isRuledOut(memory, values)
  );
}
