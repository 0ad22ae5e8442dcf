/** How a study's memory changes with the load, the objective's level and the SLOs that are missed. */

import type { Assessment, Development, GoodValues, Memory, Misses, Study } from "../model/index.ts";
import {
  areSameValues,
  awaitsRecovery,
  earlierVisit,
  isAtOrBeyond,
  isOlderOutage,
  isSameLoad,
  mayPassByItself,
  returnTarget,
} from "./failures.ts";
import {
  DELAY_MAX_US,
  HOLD_US,
  isChangeRecent,
  KEPT,
  NO_MISSES,
  regressionTo,
  returnCandidates,
  withFailure,
  withGood,
  withoutTarget,
} from "./remember.ts";

/** A miss that comes so soon after a rise of the load is put down to it. */
const FOLLOWS_LOAD_US = 4_000_000;
/** How long after a repair the windows still show the backlog of its outage. */
const DRAINING_US = 1_000_000;
/** A recovery that takes longer than this shows an effect that is slow. */
const SLOW_RECOVERY_US = 3_500_000;
/** A failure that is younger than this outlasts a new level, which it may have caused, and which may soon be over. */
const FRESH_FAILURE_US = 60_000_000;
/** The share by which the objective may have got worse for a miss to count as one of the latest change alone. */
const LEVEL_KEPT = 0.05;

/** The longest pause of the search after a miss that tuning has caused. */
const PAUSE_MAX_US = 60_000_000;

/** The miss is over. Other values than it began with are its cure, and those that it began with have failed under this load. */
function afterMiss(before: Memory, nowUs: number): Memory {
  const { missedWith, values, load, misses } = before;
  const isWaiting = awaitsRecovery(before);
  const memory = {
    ...before,
    misses: NO_MISSES,
    missedWith: null,
    regression: isWaiting ? before.regression : null,
  };
  if (missedWith === null || areSameValues(missedWith, values)) return memory;
  if (mayPassByItself(before, missedWith)) return memory;
  // A cure that had to be taken further had fallen short, and has done no harm of its own.
  const hasFallenShort = before.failures.some(
    (one) =>
      one.kind === "overload" &&
      isSameLoad(one.load, load) &&
      areSameValues(one.from, missedWith) &&
      isAtOrBeyond({ values: missedWith, from: one.values }, values),
  );
  const isLate = !misses.followsLoad && !isWaiting && misses.followsChange && !hasFallenShort;
  const cured = withFailure(memory, {
    values: missedWith,
    from: values,
    kind: isLate ? "late" : "overload",
    atUs: nowUs,
    ...(!misses.followsLoad && !hasFallenShort && { slos: misses.slos }),
  });
  // A cure may cost some of the objective, which is no regression, unless tuning itself had caused the miss.
  const goods =
    isWaiting || isLate
      ? memory.goods
      : memory.goods.map((one) => (isSameLoad(one.load, load) ? { ...one, loss: null } : one));
  // Tuning has used up the error budget, so the search pauses for as long as the miss has lasted.
  const pauseUs =
    misses.followsChange && !misses.followsLoad ? Math.min(PAUSE_MAX_US, nowUs - before.missedUs) : 0;
  if (load === null || !misses.followsLoad)
    return {
      ...cured,
      goods,
      holdUntilUs: pauseUs > 0 ? Math.max(cured.holdUntilUs, nowUs + pauseUs) : cured.holdUntilUs,
    };
  return {
    ...cured,
    goods,
    cures: [...memory.cures.filter((one) => !isSameLoad(one.load, load)), { load, values }].slice(
      -KEPT.loads,
    ),
  };
}

function withMisses(
  before: Memory,
  { misses, loss }: Assessment,
  followsLoad: boolean,
  nowUs: number,
): Memory {
  if (misses === null) return before;
  if (misses.slos.length === 0) return before.misses.slos.length === 0 ? before : afterMiss(before, nowUs);
  const fresh = misses.slos.filter((id) => !before.misses.slos.includes(id));
  const all: Misses = { slos: [...before.misses.slos, ...fresh], isSevere: misses.isSevere };
  const memory = {
    ...before,
    misses: {
      ...all,
      followsLoad: followsLoad || before.misses.followsLoad,
      followsChange:
        before.misses.slos.length > 0
          ? before.misses.followsChange
          : before.changedUs !== 0 && isChangeRecent(before, nowUs) && before.baseline !== null,
    },
    missedUs: before.misses.slos.length === 0 ? nowUs : before.missedUs,
    missedWith: followsLoad ? before.values : (before.missedWith ?? before.values),
  };
  if ((fresh.length === 0 && !isNewlySevere(before, memory)) || returnTarget(before) !== undefined)
    return memory;
  // An outage that began before the last change may spread to further SLOs. That is no reason to undo its repair.
  if (isOlderOutage(before)) return memory;
  const { goods, previous } = memory;
  // Values that did well only briefly may be the cause of harm that comes late. Such harm is severe, or shows in the objective too.
  const isLevelKept =
    loss !== null &&
    before.baseline !== null &&
    loss.mean - before.baseline.mean < LEVEL_KEPT * Math.abs(before.baseline.mean);
  const isPrompt =
    previous !== null &&
    (followsLoad || (isLevelKept && !misses.isSevere)) &&
    !goods.some(({ values }) => areSameValues(values, previous.values));
  const met = [...goods, ...(isPrompt ? [previous] : [])].filter(({ missed }) =>
    misses.slos.some((id) => !missed.includes(id)),
  );
  // Values that did not help the objective may still help an SLO.
  const regression = regressionTo(
    { ...memory, unhelpful: misses.isSevere ? [] : memory.unhelpful },
    met,
    nowUs,
  );
  return { ...memory, regression: regression && { ...regression, loss } };
}

function afterLoad(before: Memory, study: Study, assessment: Assessment, nowUs: number): Memory {
  const [known, load] = [study.load ?? 0, assessment.load ?? 0];
  const { values, misses } = before;
  // A brief stay has only the evidence of the visit before it, and must not replace that visit's result.
  const earlier = earlierVisit(before, nowUs)?.values;
  const isBrief =
    earlier !== undefined && !study.observations.some((one) => areSameValues(one.values, earlier));
  const isSearched = study.observations.length > 1 && misses.slos.length === 0 && !isBrief;
  const [best] = study.observations
    .filter(({ verdict, refusal }) => verdict === "better" && refusal === undefined)
    .toSorted((a, b) => a.loss.mean - b.loss.mean);
  const agreed = study.observations.find((one) => areSameValues(one.values, values));
  const isUnproposed = best !== undefined && agreed !== undefined && best.loss.mean < agreed.loss.mean;
  const visit = {
    load: known,
    values: isUnproposed ? best.values : values,
    observations: study.observations,
    atUs: nowUs,
  };
  const visits = isSearched
    ? [...before.visits.filter((one) => !isSameLoad(one.load, known)), visit].slice(-KEPT.loads)
    : before.visits;
  // A fall of the load ends a miss by itself, so the values have cured nothing.
  const missedWith = load < known ? null : before.missedWith;
  const ended =
    assessment.misses?.slos.length === 0
      ? withMisses({ ...before, missedWith }, assessment, false, nowUs)
      : before;
  const wasOverloaded = ended.failures.some(
    (one) => one.kind === "overload" && !isSameLoad(one.load, load) && Number(one.load) > load,
  );
  const isFall = 2 * load < known && wasOverloaded;
  const awayUs = nowUs - (before.holdUntilUs - before.holdUs);
  const isBack = load > 2 * known && before.holdUntilUs > 0 && awayUs < HOLD_US.max;
  const holdUs = isBack
    ? Math.max(HOLD_US.first, Math.min(HOLD_US.max, awayUs + HOLD_US.margin))
    : before.holdUs;
  // An outage that is still fading after a return, or draining after its repair, would look like a new surge.
  const isDraining = isOlderOutage(ended) && nowUs - ended.changedUs < DRAINING_US;
  const isFading = isDraining || (awaitsRecovery(ended) && misses.isSevere);
  const isSurge = load > known && assessment.misses?.isSevere === true && !isFading;
  const mayHideHarm = before.changedUs !== 0 && isChangeRecent(before, nowUs) && known > 0;
  const memory: Memory = {
    ...(mayHideHarm && before.baseline !== null && { firstLevel: { loss: before.baseline, load: known } }),
    ...ended,
    ...{ load, visits, holdUs, baseline: null, unhelpful: [] },
    holdUntilUs: isFall ? nowUs + holdUs : load > 2 * known ? 0 : before.holdUntilUs,
    // The window that has shown a surge is the only one that its trials can start from.
    quietUs: isSurge ? nowUs - 600_000 : nowUs,
    ...(isSurge && { regression: null }),
    misses: isSurge ? NO_MISSES : { ...ended.misses, isSevere: isFading },
  };
  return load > known && !isFading ? withMisses(memory, assessment, true, nowUs) : memory;
}

function afterLevel(memory: Memory, nowUs: number): Memory {
  const failures = memory.failures.filter(
    ({ kind, atUs }) =>
      kind === "rollback" || kind === "late" || nowUs - atUs < FRESH_FAILURE_US + memory.settleUs,
  );
  return { ...memory, baseline: null, visits: [], failures, quietUs: nowUs - 1_100_000 };
}

function withLoad(memory: Memory, { load, loadSeconds, nodeLoads }: Assessment): Memory {
  return { ...memory, load, loadSeconds, ...(nodeLoads && { nodeLoads }) };
}

function afterBaseline(before: Memory, assessment: Assessment): Memory {
  const { loss, loadSeconds, misses } = assessment;
  const memory = { ...(loadSeconds > 0 ? withLoad(before, assessment) : before), baseline: loss };
  const good = memory.goods.find((one) => areSameValues(one.values, memory.values));
  // The initial values count as good whatever they do: the system is never worse for having them.
  const isFirst = good?.load === null && good.loss === null && memory.changedUs === 0;
  if (isFirst)
    return withGood(memory, memory.values, {
      loss,
      load: memory.load,
      missed: misses?.slos ?? memory.misses.slos,
    });
  return good === undefined || memory.misses.slos.length > 0 || good.leftUs !== null
    ? memory
    : withGood(memory, memory.values, { loss, load: memory.load });
}

function afterProof(memory: Memory, { loss }: Assessment): Memory {
  const { values, goods, misses, load } = memory;
  const proven = { values, loss, load, missed: misses.slos, leftUs: null };
  const [initial, ...later] = goods as [GoodValues, ...GoodValues[]];
  if (areSameValues(initial.values, values)) return { ...memory, goods: [proven] };
  return {
    ...memory,
    goods: [
      initial,
      ...[...later.filter((one) => !areSameValues(one.values, values)), proven].slice(1 - KEPT.goods),
    ],
  };
}

function afterRecovery(before: Memory, { loss }: Assessment, isNewLoad: boolean, nowUs: number): Memory {
  // A recovery that comes with a new load does not show how long a change takes.
  const tookUs = isNewLoad ? 0 : nowUs - before.changedUs;
  const isSlow = tookUs > SLOW_RECOVERY_US;
  // Harm that is slow to come and quick to go leaves no settling time to learn. If it has missed an SLO, a lease could not end it in time.
  const failures = before.failures.map((one) =>
    ((!isSlow && before.regression?.isRecent) || before.misses.slos.length > 0) &&
    one.atUs === before.changedUs
      ? { ...one, kind: "late" as const }
      : one,
  );
  const memory = withGood({ ...before, failures }, before.values, {
    leftUs: null,
    loss,
    load: before.load,
  });
  const settleUs = Math.max(memory.settleUs, isSlow ? Math.min(DELAY_MAX_US, tookUs) : 0);
  return {
    ...memory,
    misses: NO_MISSES,
    regression: null,
    baseline: null,
    visits: [],
    quietUs: nowUs - 1_100_000,
    settleUs,
  };
}

/** The harm has outlasted the return, so no change was its cause, unless it was an even older one. */
function afterFutileReturn(before: Memory, nowUs: number): Memory {
  const { regression, values, misses } = before;

  const failures = before.failures.filter(({ atUs }) => atUs !== before.changedUs);
  const memory = withGood({ ...before, failures }, values, { loss: null, leftUs: null });
  return {
    ...afterLevel(memory, nowUs),
    // The miss may well have an outside cause, so older values have to prove that they help.
    regression:
      misses.slos.length === 0
        ? null
        : withoutTarget(regression && { ...regression, isRecent: false }, values),
  };
}

/** An outage under a new load is a new problem. It ends the miss that an earlier change was repairing, and a rise ends the wait for a recovery. */
function beforeOutage(memory: Memory, { cause, sinceUs }: Study, isRise: boolean): Memory {
  const { misses, missedUs, changedUs } = memory;
  if (awaitsRecovery(memory)) return isRise ? { ...memory, regression: null } : memory;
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
  const isNewLoad = study.cause === "load" && nowUs - study.sinceUs < FOLLOWS_LOAD_US;
  const isRise = before.rise !== undefined && nowUs - before.rise.atUs < FOLLOWS_LOAD_US;
  const past =
    development === "missed" && assessment.misses?.isSevere ? beforeOutage(before, study, isRise) : before;
  const memory = withMisses(past, assessment, isRise && past.misses.slos.length === 0, nowUs);
  switch (development) {
    case "baseline":
      return afterBaseline(memory, assessment);
    case "missed":
      return isNewlySevere(before, memory)
        ? { ...memory, baseline: null, quietUs: Math.max(memory.quietUs, nowUs - 600_000) }
        : memory;
    case "regressed": {
      const regression = regressionTo(
        memory,
        returnCandidates(memory).filter(({ values }) =>
          assessment.better?.some((one) => areSameValues(one, values)),
        ),
        nowUs,
      );
      return { ...memory, regression: regression && { ...regression, loss: assessment.loss } };
    }
    case "level":
      return afterLevel(memory, nowUs);
    case "recovered":
      return afterRecovery({ ...memory, misses: before.misses }, assessment, isNewLoad, nowUs);
    case "not_recovered":
      return afterFutileReturn(memory, nowUs);
    case "proven":
      return afterProof(memory, assessment);
    case "aged": {
      const { clusterWin: _outdated, ...kept } = memory;
      const failures = memory.failures.filter(({ atUs }) => atUs > study.sinceUs && !memory.misses.isSevere);
      return { ...kept, baseline: null, visits: [], failures };
    }
    default:
      return memory;
  }
}

export function isNewlySevere(before: Memory, after: Memory): boolean {
  return after.misses.isSevere && !before.misses.isSevere;
}
