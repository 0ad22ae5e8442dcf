/** Compares the nodes' newest windows with what a study remembers, and names the first thing that has changed. */

import { sumBy } from "#beam/numeric/index.ts";
import {
  byNode,
  eventsIn,
  excessOf,
  excessOverBudgets,
  excessOverConstraints,
  type Load,
  loadDiffers,
  loadGoalOf,
  loadIn,
  loadOnSameNodes,
  logGain,
  missesIn,
  newest,
  outcomesIn,
  sampleIn,
  typicalLevel,
} from "../measure/index.ts";
import {
  type Assessment,
  type Development,
  type Goal,
  includesValues,
  type LiveStudy,
  type Memory,
  type NodeLoads,
  type Reading,
  type Sample,
  type Slo,
  type Study,
  type Values,
} from "../model/index.ts";
import { areSameValues, EVIDENCE_US } from "./failures.ts";

/** By the number of newest windows: the factor and the standard errors by which the load must differ to count as another. */
const LOAD_CHANGES = [
  { windows: 1, factor: 1.5, z: 4.5 },
  { windows: 3, factor: 1.2, z: 4 },
  { windows: 8, factor: 1.2, z: 4 },
] as const;
/** The first estimate of a load is replaced when three times as many windows are known, up to so many. */
const LOAD_WINDOWS_MAX = 10;
/** A smaller change of load is still the likeliest cause of a new level. */
const SLIGHT_LOAD_CHANGE = { windows: 6, factor: 1.07, z: 2.5 } as const;
/** A rise of completions that is taken for a rise of the load even on probation, where the change itself may have caused a smaller one. */
const LOAD_BURST = { windows: 1, factor: 2, z: 4.5 } as const;
/** How far one node's load must be from the mean for the nodes to count as unlike. */
const UNEVEN = { factor: 1.1, z: 3 } as const;
/** The change of the objective, and its standard errors, that count as a new level. */
export const LEVEL = { gain: 0.22, z: 4, windows: 4 } as const;
const BASELINE_WINDOWS = 3;
/** The windows of a node that a breach of a constraint takes at least, the standard errors that it takes, and from how many windows on it takes none. */
const BREACH = { windows: 4, z: 3, many: 12 } as const;
/** How long a node must have had the agreed values until its outcomes count, if the study takes longer to settle. */
const OUTCOMES_SETTLE_US = 800_000;
/** How long after a new load the nodes of the trial that it ended may still be settling. */
const NEW_LOAD_US = 1_200_000;
/** From this excess over the error budgets on, a poor candidate adds little to the harm. */
const OUTAGE_EXCESS = 0.5;
/** A smaller miss gets so long to pass by itself, unless a rise of the load explains it. */
const BURST_US = 1_500_000;
/** After so long in an outage without a trial, the search has run out of candidates. */
const STUCK_US = 10_000_000;

/** What the coordinator has in hand. */
export interface Watch {
  readonly study: LiveStudy;
  readonly slos: readonly Slo[];
  readonly known: Study;
  readonly memory: Memory;
  readonly agreed: Values;
  /** Each node's windows, oldest first, with the time from their start to now. */
  readonly readings: readonly (Reading & { readonly agoUs: number })[];
  /** The live trial that is running, which leaves only the load to be watched. */
  readonly running: "lease" | "probation" | undefined;
  /** That trial was stopped because the other nodes did worse, which a slight rise of the load would explain. */
  readonly isDisturbed: boolean;
  /** When the study's last trial ended. */
  readonly triedUs: number;
  /** The coordinator's clock is earlier than in the last command. */
  readonly isClockBehind: boolean;
  readonly nowUs: number;
}

export interface News {
  readonly development: Development;
  readonly assessment: Assessment;
}

/** A window that began this much before a moment still counts as after it. */
const SLACK_US = 100_000;

function since({ readings, nowUs }: Watch, fromUs: number): readonly Reading[] {
  return readings.filter(({ agoUs }) => agoUs <= nowUs - fromUs + SLACK_US);
}

/** The windows under the present conditions in which a node had had the agreed values for so long. */
export function settledReadings(watch: Watch, settleUs: number): readonly Reading[] {
  return since(watch, watch.memory.quietUs).filter(
    ({ point, ageUs }) => ageUs >= settleUs && includesValues(point, watch.agreed),
  );
}

/** The settled windows of the nodes whose newest one is among them, if that is at least half of the nodes. */
export function currentReadings(
  watch: Watch,
  settleUs: number,
  count: number,
): readonly Reading[] | undefined {
  const last = newest(watch.readings, 1);
  const own = byNode(settledReadings(watch, settleUs)).filter((one) => last.includes(one.at(-1) as Reading));
  const recent = own.map((one) =>
    one.filter(({ endUs }) => endUs > (one.at(-1) as Reading).endUs - 500_000 * count + SLACK_US),
  );
  return 2 * own.length >= last.length && own.length > 0 ? recent.flat() : undefined;
}

export function settleUsOf(study: Pick<LiveStudy, "settleUs">, memory: Memory | undefined): number {
  return Math.max(study.settleUs, memory?.settleUs ?? 0);
}

/**
 * Whether a wide trial has to wait: the nodes that have settled on the agreed values no longer miss an SLO beyond doubt, or the
 * miss may be a short burst. A wide trial leaves too few such nodes for an assessment, so one after another would never notice that.
 */
export function mayMissPass({ study, slos, memory, agreed, readings, nowUs }: Watch): boolean {
  if (!memory.misses.isSevere) return false;
  const settleUs = Math.min(study.settleUs, OUTCOMES_SETTLE_US);
  const isSettled = ({ point, ageUs }: Reading): boolean =>
    ageUs >= settleUs && includesValues(point, agreed);
  const settled = byNode(readings).flatMap((own) =>
    own.slice(own.findLastIndex((one) => !isSettled(one)) + 1),
  );
  const last = newest(settled, 1);
  // The guard has just undone a change, and the surge has shown under the restored values too.
  const outlastsUndo = memory.isRestored && memory.misses.followsLoad && memory.missedUs > memory.changedUs;
  if (last.length === 0 && outlastsUndo) return false;
  const isSilent = (slo: Slo): boolean => eventsIn(outcomesIn(slo, last)) === 0;
  if (last.length > 0 && slos.some((slo) => memory.misses.slos.includes(slo.id) && isSilent(slo)))
    return false;
  const isYoung = !memory.misses.followsLoad && nowUs - memory.missedUs < BURST_US;
  return !missesIn(slos, settled)?.isSevere || (isYoung && excessOverBudgets(slos, last) < OUTAGE_EXCESS);
}

/** Clients that wait for each answer send more to a faster node, so a candidate's nodes do not show the load. Completions have to settle too. */
function loadReadings(watch: Watch): readonly Reading[] {
  const isUntouched = ({ point, ageUs }: Reading): boolean =>
    watch.running !== "lease" || (ageUs >= 0 && includesValues(point, watch.agreed));
  const fresh = since(watch, watch.known.sinceUs).filter(isUntouched);
  const { load } = watch.study;
  // The windows until the first traffic, and the one in which it began, are no measure of it.
  const begun = (own: readonly Reading[]): readonly Reading[] =>
    own.slice(own.findIndex(({ values }) => (values[load?.key ?? ""] ?? 0) > 0) + 1);
  if (load !== null)
    return watch.known.epoch === 0 && watch.memory.loadSeconds < 20 ? byNode(fresh).flatMap(begun) : fresh;
  const settled = new Set(settledReadings(watch, watch.study.settleUs));
  return fresh.filter((one) => settled.has(one));
}

function isEven(nodeLoads: NodeLoads, seconds: number): boolean {
  const rates = Object.values(nodeLoads);
  const mean = { rate: sumBy(rates, Number) / rates.length, seconds };
  return !rates.some((rate) =>
    loadDiffers({ rate, seconds: seconds / rates.length }, mean, UNEVEN.factor, UNEVEN.z),
  );
}

function loadOf(watch: Watch, goal: Goal, readings: readonly Reading[]): Load | undefined {
  const { nodeLoads: known, loadSeconds } = watch.memory;
  const pooled = loadIn(goal, readings);
  if (pooled === undefined) return undefined;
  const nodes = [...new Set(watch.readings.map(({ node }) => node))];
  const paired = loadOnSameNodes(goal, readings, nodes, known);
  // Where all nodes have had the same load, their mean is the more precise past of each.
  return isEven(known ?? paired?.nodeLoads ?? {}, loadSeconds || pooled.seconds)
    ? { ...paired, ...pooled }
    : paired;
}

function assess(
  watch: Watch,
  levelWindows: number = LEVEL.windows,
  loadWindows: number = SLIGHT_LOAD_CHANGE.windows,
  isNewLoad = false,
): Assessment {
  const { study, slos, memory, known, nowUs } = watch;
  const settleUs = settleUsOf(study, memory);
  const level = currentReadings(watch, settleUs, levelWindows) ?? [];
  // An SLO is watched while a change settles too. A surge is no trial's doing, so then all nodes count.
  const outcomes =
    currentReadings(watch, settleUs, 16) ??
    currentReadings(watch, Math.min(settleUs, OUTCOMES_SETTLE_US), 16) ??
    (isNewLoad || (known.cause === "load" && nowUs - known.sinceUs < NEW_LOAD_US)
      ? newest(watch.readings, 1)
      : []);
  const goal = loadGoalOf(study);
  const load = goal && loadOf(watch, goal, newest(loadReadings(watch), loadWindows));
  return {
    loss: typicalLevel(study.objective, level),
    excess: excessOverConstraints(study, level) + excessOverBudgets(slos, newest(outcomes, LEVEL.windows)),
    load: load?.rate ?? null,
    loadSeconds: load?.seconds ?? 0,
    ...(load?.nodeLoads && { nodeLoads: load.nodeLoads }),
    misses: missesIn(slos, outcomes),
  };
}

/** Whether the objective has got worse. If the load has fallen too, that is the effect of slower answers and not its cause. */
function isSlowedDown(watch: Watch): boolean {
  const { study, memory, running } = watch;
  const usual = memory.baseline ?? (running === "probation" ? memory.earlier.at(-1)?.loss : undefined);
  const now = typicalLevel(study.objective, newest(settledReadings(watch, 0), 2));
  return (
    study.objective.statistic !== "rate" &&
    usual != null &&
    now !== null &&
    isBeyond(study.objective, now, usual, LEVEL)
  );
}

/** Twice the completions may show a rise of the load, unless the change on probation was meant to end a miss. */
function burstNews(watch: Watch, completions: Goal): News | undefined {
  const { known, memory } = watch;
  if (watch.running !== "probation") return undefined;
  if (memory.misses.slos.length > 0 || known.load === null) return undefined;
  const { windows, factor, z } = LOAD_BURST;
  const load = loadOf(watch, completions, newest(loadReadings(watch), windows));
  const usual = { rate: known.load, seconds: memory.loadSeconds };
  return load !== undefined && load.rate > usual.rate && loadDiffers(load, usual, factor, z)
    ? { development: "load", assessment: assess(watch, 1, windows, true) }
    : undefined;
}

function loadNews(
  watch: Watch,
  changes: readonly { windows: number; factor: number; z: number }[],
): News | undefined {
  const { study, known, memory, running } = watch;
  const goal = loadGoalOf(study);
  const readings = loadReadings(watch);
  if (goal === null) return undefined;
  // Until its baseline, a change of completions may be the effect of the new values.
  if (study.load === null && (running === "probation" || (memory.baseline === null && known.load !== null)))
    return burstNews(watch, goal);
  const { load: rate } = known;
  if (rate === null) {
    // The first load waits for the first baseline, unless a probation holds that up.
    const isDue = known.epoch > 0 || memory.baseline !== null || running === "probation";
    const isMeasured = isDue && byNode(readings).some(({ length }) => length >= 2);
    return isMeasured ? { development: "load_measured", assessment: assess(watch, 1, 2) } : undefined;
  }
  const change = changes.find(({ windows, factor, z }) => {
    const load = loadOf(watch, goal, newest(readings, windows));
    // Harm lowers the completions, and a wide trial leaves one overloaded node to count the load. Only a rise is then believed.
    const seesFall = running === undefined || (study.load !== null && !memory.misses.isSevere);
    return (
      load !== undefined &&
      loadDiffers(load, { rate, seconds: memory.loadSeconds }, factor, z) &&
      (seesFall || load.rate > rate)
    );
  });
  if (change !== undefined) {
    const assessment = assess(watch, 1, change.windows, true);
    return Number(assessment.load) < rate && isSlowedDown(watch)
      ? undefined
      : { development: "load", assessment };
  }
  const longer = loadOf(watch, goal, newest(readings, LOAD_WINDOWS_MAX));
  return longer !== undefined && longer.seconds >= 3 * memory.loadSeconds
    ? { development: "load_measured", assessment: assess(watch, 1, LOAD_WINDOWS_MAX) }
    : undefined;
}

export function isBeyond(
  goal: Goal,
  first: Sample,
  second: Sample,
  least: { gain: number; z: number },
): boolean {
  const { gain, error } = logGain(goal, first, second);
  return error !== null && gain > Math.max(least.gain, least.z * error);
}

function missNews({ memory }: Watch, assessment: Assessment): News | undefined {
  const { misses } = assessment;
  if (
    memory.misses.isSevere &&
    assessment.loss !== null &&
    (misses === null || (misses.slos.length > 0 && !misses.isSevere))
  )
    return { development: "eased", assessment };
  if (misses === null) return undefined;
  if (misses.slos.length === 0)
    return memory.misses.slos.length > 0 ? { development: "met", assessment } : undefined;
  const isNew =
    misses.slos.some((id) => !memory.misses.slos.includes(id)) ||
    (misses.isSevere && !memory.misses.isSevere);
  return isNew ? { development: "missed", assessment } : undefined;
}

function levelNews(watch: Watch, assessment: Assessment, baseline: Sample): News | undefined {
  const [{ objective, load }, { loss }] = [watch.study, assessment];
  if (
    loss === null ||
    !(isBeyond(objective, loss, baseline, LEVEL) || isBeyond(objective, baseline, loss, LEVEL))
  )
    return undefined;
  const byLoad = loadNews(watch, [SLIGHT_LOAD_CHANGE]);
  const isLoad =
    byLoad?.development === "load" &&
    (load !== null || Number(byLoad.assessment.load) > Number(watch.known.load));
  return isLoad ? byLoad : { development: "level", assessment };
}

/**
 * The keys of the constraints that the values in force break. A clear breach shows soon. After many windows the level alone decides,
 * so that a slight one cannot last, and it ends only once the level is clearly within the limit.
 */
export function listBreached(watch: Watch): readonly string[] {
  const { study, memory } = watch;
  const readings = settledReadings(watch, settleUsOf(study, memory));
  const windows = readings.length / Math.max(1, byNode(watch.readings).length);
  if (windows < BREACH.windows) return memory.breached;
  const zOf = (key: string): number =>
    memory.breached.includes(key) ? BREACH.z : windows < BREACH.many ? -BREACH.z : 0;
  return study.constraints.flatMap((goal) =>
    excessOf(goal, sampleIn(goal, readings), zOf(goal.key)) > 0 ? goal.key : [],
  );
}

/** Whether the search has run out of candidates in an outage. Conditions may have changed unseen, so it starts again. */
function isStuck({ study, known, memory, triedUs, nowUs }: Watch, { excess }: Assessment): boolean {
  const activeUs = Math.max(triedUs, memory.missedUs, known.cause === "aged" ? known.sinceUs : 0);
  return (
    memory.misses.isSevere &&
    excess > OUTAGE_EXCESS &&
    nowUs - activeUs > STUCK_US + settleUsOf(study, memory)
  );
}

/** Undefined while everything is as the study remembers it. */
export function newsOf(watch: Watch): News | undefined {
  const { study, known, memory, agreed, running, nowUs } = watch;
  const byLoad = loadNews(
    watch,
    watch.isDisturbed && study.load !== null ? [...LOAD_CHANGES, SLIGHT_LOAD_CHANGE] : LOAD_CHANGES,
  );
  if (byLoad?.development === "load") return byLoad;
  // Any command lets the log see that the clock has gone back.
  if (!areSameValues(agreed, memory.values) || watch.isClockBehind)
    return { development: "changed", assessment: assess(watch) };
  if (running !== undefined) return byLoad;
  const assessment = assess(watch);
  const urgent = missNews(watch, assessment) ?? byLoad;
  if (urgent !== undefined) return urgent;
  if (isStuck(watch, assessment)) return { development: "aged", assessment };
  const windows = currentReadings(watch, settleUsOf(study, memory), 2 * BASELINE_WINDOWS) ?? [];
  const measured = windows.filter(({ values }) => values[study.objective.key] !== undefined);
  if (measured.length < Math.max(BASELINE_WINDOWS, Math.min(BASELINE_WINDOWS * byNode(windows).length, 10)))
    return undefined;
  // Completions may depend on the values, so each baseline measures them again.
  if (memory.baseline === null)
    return {
      development: "baseline",
      assessment: study.load === null || known.load === null ? assessment : { ...assessment, loadSeconds: 0 },
    };
  const byLevel = levelNews(watch, assessment, memory.baseline);
  if (byLevel !== undefined) return byLevel;
  const breached = listBreached(watch);
  if (breached.join() !== memory.breached.join())
    return { development: "breached", assessment: { ...assessment, breached } };
  return nowUs - known.sinceUs > EVIDENCE_US ? { development: "aged", assessment } : undefined;
}
