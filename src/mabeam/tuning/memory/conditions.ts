/** How a study's memory changes with the load, the objective's level and the SLOs that are missed. */

import type { Assessment, Development, Memory, Study } from "../model/index.ts";
import { isOlderOutage } from "./failures.ts";
import { ALLOWANCE, NO_MISSES, withFailure } from "./remember.ts";

/** A miss that comes so soon after a rise of the load is put down to it. */
const FOLLOWS_LOAD_US = 4_000_000;
/** How long after a repair the windows still show the backlog of its outage. */
const DRAINING_US = 1_000_000;
/** A failure that is younger than this outlasts a new level, which it may have caused, and which may soon be over. */
const FRESH_FAILURE_US = 60_000_000;

/** The miss is over. If other values have ended it, those that it began with have failed under this load. */
function afterMiss(before: Memory, nowUs: number): Memory {
  const { missedWith, values } = before;
  const memory = { ...before, misses: NO_MISSES, missedWith: null, waitUntilUs: 0 };
  if (missedWith === null) return memory;
  return withFailure(memory, { values: missedWith, from: values, kind: "overload", atUs: nowUs });
}

function withMisses(before: Memory, { misses }: Assessment, followsLoad: boolean, nowUs: number): Memory {
  if (misses === null) return before;
  const isNew = before.misses.slos.length === 0;
  if (misses.slos.length === 0) return isNew ? before : afterMiss(before, nowUs);
  return {
    ...before,
    misses: {
      slos: [...new Set([...before.misses.slos, ...misses.slos])],
      isSevere: misses.isSevere,
      followsLoad: followsLoad || before.misses.followsLoad,
    },
    missedUs: isNew ? nowUs : before.missedUs,
    missedWith: followsLoad ? before.values : (before.missedWith ?? before.values),
  };
}

function afterLoad(before: Memory, study: Study, assessment: Assessment, nowUs: number): Memory {
  const [known, load] = [study.load ?? 0, assessment.load ?? 0];
  // A fall of the load ends a miss by itself, so the values have cured nothing.
  const missedWith = load < known ? null : before.missedWith;
  const ended =
    assessment.misses?.slos.length === 0
      ? withMisses({ ...before, missedWith }, assessment, false, nowUs)
      : before;
  // An outage that is still draining after its repair would look like a new surge.
  const isDraining = isOlderOutage(ended) && nowUs - ended.changedUs < DRAINING_US;
  const isSurge = load > known && assessment.misses?.isSevere === true && !isDraining;
  const memory: Memory = {
    ...ended,
    load,
    baseline: null,
    breached: [],
    // The window that has shown a surge is the only one that its trials can start from.
    quietUs: isSurge ? nowUs - 600_000 : nowUs,
    misses: isSurge ? NO_MISSES : { ...ended.misses, isSevere: isDraining },
  };
  return load > known && !isDraining ? withMisses(memory, assessment, true, nowUs) : memory;
}

function afterLevel(memory: Memory, nowUs: number): Memory {
  const failures = memory.failures.filter(
    ({ kind, atUs }) =>
      kind === "rollback" || kind === "late" || nowUs - atUs < FRESH_FAILURE_US + memory.settleUs,
  );
  return { ...memory, baseline: null, failures, quietUs: nowUs - 1_100_000 };
}

function withLoad(memory: Memory, { load, loadSeconds, nodeLoads }: Assessment): Memory {
  return { ...memory, load, loadSeconds, ...(nodeLoads && { nodeLoads }) };
}

/** An outage under a new load is a new problem, and ends the miss that an earlier change was repairing. */
function beforeOutage(memory: Memory, { cause, sinceUs }: Study): Memory {
  const { misses, missedUs, changedUs } = memory;
  const isNew = cause === "load" && !misses.isSevere && missedUs < Math.min(changedUs, sinceUs);
  return isNew ? { ...memory, misses: NO_MISSES, missedWith: null } : memory;
}

/** The memory after the coordinator has reported this development. */
export function afterDevelopment(
  before: Memory,
  study: Study,
  news: { readonly development: Development; readonly assessment: Assessment },
  nowUs: number,
): Memory {
  const { development, assessment } = news;
  if (development === "load") return afterLoad(before, study, assessment, nowUs);
  if (development === "load_measured") return withLoad(before, assessment);
  if (development === "eased") return { ...before, misses: { ...before.misses, isSevere: false } };
  if (development === "changed") return before;
  const isRise = before.rise !== undefined && nowUs - before.rise.atUs < FOLLOWS_LOAD_US;
  const past = development === "missed" && assessment.misses?.isSevere ? beforeOutage(before, study) : before;
  const memory = withMisses(past, assessment, isRise && past.misses.slos.length === 0, nowUs);
  switch (development) {
    case "baseline":
      return {
        ...(assessment.loadSeconds > 0 ? withLoad(memory, assessment) : memory),
        baseline: assessment.loss,
      };
    case "missed":
      return isNewlySevere(before, memory)
        ? { ...memory, baseline: null, quietUs: Math.max(memory.quietUs, nowUs - 600_000) }
        : memory;
    case "breached":
      return { ...memory, baseline: null, breached: assessment.breached ?? [] };
    case "level":
      return afterLevel(memory, nowUs);
    case "aged": {
      const { clusterWin: _outdated, ...kept } = memory;
      const failures = memory.failures.filter(({ atUs }) => atUs > study.sinceUs && !memory.misses.isSevere);
      return { ...kept, baseline: null, failures, balance: Math.max(ALLOWANCE, memory.balance) };
    }
    default:
      return memory;
  }
}

export function isNewlySevere(before: Memory, after: Memory): boolean {
  return after.misses.isSevere && !before.misses.isSevere;
}
