/**
 * One tick of the fast loop, on the coordinator. In order: stop a trial that does harm, let the controller answer a rise of the load,
 * undo the changes that may have caused a warning, and let the controller answer anything else.
 */

import { variableOf } from "../../variables/index.ts";
import { harmedSlo } from "../judge/index.ts";
import { planUndo, updateMemory } from "../live/index.ts";
import {
  type AgedPulse,
  budgetZ,
  byNode,
  isAnyNodeLate,
  isStalled,
  missesOnMostNodes,
  newestPulses,
  outcomesIn,
  poolPulses,
  type Usual,
} from "../measure/index.ts";
import { isFree, listUndoableValues, valuesBeforeRecent } from "../memory/index.ts";
import {
  type Finding,
  findApprovedRange,
  findRangeStart,
  holdsLease,
  isOverridden,
  isRunning,
  type LiveStudy,
  type LoopView,
  type Memory,
  type Move,
  type Pulse,
  type Slo,
  studyOf,
  type Trial,
  TUNING,
  type TuningCommand,
} from "../model/index.ts";
import { KEEPS_UP, planMove, type Situation, updateAnchor } from "./controller.ts";
import { bookTick, planNote } from "./ledger.ts";
import {
  addPulses,
  addSignals,
  type Monitor,
  readSignals,
  type Signals,
  TICKS_PER_SECOND,
} from "./monitor.ts";

/** After a loss of so many ticks the controller leaves it to the trials. */
const HAND_OVER_TICKS = 3 * TICKS_PER_SECOND;
/** A load of this multiple of that a second ago gives it another chance. */
const SURGE_FACTOR = 1.5;
/** The standard deviations by which an SLO is missed when the controller acts on it. */
const LATE_Z = 2.5;

/** The best of many short measurements is too high, so only this share of one counts as proven capacity. */
const SURE_SHARE = 0.9;

/** A candidate that has run for so long has shown its direct effect. */
const TRIAL_SETTLED_US = 3_000_000;

/** The multiples of the latency a second ago, and of the usual one, that show a growing queue. */
const QUEUE = { rise: 1.1, usual: 2 } as const;

export interface Place {
  readonly view: LoopView;
  readonly study: LiveStudy;
  /** Those that count requests. */
  readonly slos: readonly Slo[];
  readonly nowUs: number;
  readonly isGuardOn: boolean;
  readonly ignoresBound: boolean;
}

export interface Tick extends Place, Signals {
  readonly memory: Memory;
  readonly monitor: Monitor;
  /** The running live trials. */
  readonly trials: readonly Trial[];
}

/** A slight overload takes many seconds to miss an SLO. It shows sooner as a latency that is high and still rising on every node. */
function findGrowingQueue(pulses: readonly AgedPulse[], usual: Usual): Finding | undefined {
  const isGrowing = byNode(pulses).every((own) => {
    const now = poolPulses(newestPulses(own, TICKS_PER_SECOND));
    const earlier = poolPulses(own.filter(({ age }) => age >= TICKS_PER_SECOND));
    const isRising = earlier.answered > 0 && now.latencyUs > QUEUE.rise * earlier.latencyUs;
    return isRising && now.latencyUs > QUEUE.usual * usual.latencyUs;
  });
  const { growth, arrived } = poolPulses(pulses);
  return usual.latencyUs > 0 && isGrowing && growth > 0
    ? { kind: "unfinished", share: growth / arrived }
    : undefined;
}

/** A trial on some nodes ends as soon as they miss an SLO that the others meet, or their queues keep growing. */
function stopTrial({
  trials,
  slos,
  monitor,
  pulses,
  isLosing,
  backlog,
  nowUs,
}: Tick): TuningCommand | undefined {
  const trial = trials.find((one) => holdsLease(one) && one.purpose === "search" && !one.isWide);
  if (trial === undefined || isLosing || backlog !== undefined) return undefined;
  const own = monitor.pulses.filter(({ node }) => trial.leased.includes(node));
  const [tested, earlier] = [newestPulses(own, 3), own.filter(({ age }) => age >= TICKS_PER_SECOND)];
  const finding =
    harmedSlo(slos, tested, [newestPulses(pulses, TICKS_PER_SECOND), earlier]) ??
    (nowUs - (trial.startedUs ?? nowUs) > TRIAL_SETTLED_US
      ? findGrowingQueue(own, monitor.usual)
      : undefined);
  return finding && { kind: "stop", trial: trial.number, finding };
}

/** A warning undoes the recent changes, and a loss all since the last repair. */
function undoChanges(tick: Tick): TuningCommand | undefined {
  const { memory, monitor, slos, backlog, isLosing, hasLoadRisen, nowUs } = tick;
  const isFresh = memory.misses.slos.length === 0 || memory.missedUs > memory.changedUs;
  if (!tick.isGuardOn || !isFresh || memory.earlier.length === 0 || slos.length === 0) return undefined;
  // Harm that begins in the middle of a trial has been building up, perhaps since an earlier change.
  const isTrialOld = tick.trials.some(
    (one) => holdsLease(one) && nowUs - (one.startedUs ?? nowUs) > TRIAL_SETTLED_US,
  );
  const isLoss =
    isLosing ||
    (backlog && isStalled(backlog, monitor.usual)) ||
    isAnyNodeLate(slos, isTrialOld ? monitor.pulses : tick.settled, monitor.usual);
  const earlier = listUndoableValues(memory, hasLoadRisen || !(isLosing || backlog));
  const values = isLoss ? earlier[0]?.values : backlog && valuesBeforeRecent(earlier, nowUs);
  const undo = values && planUndo(tick.view, tick.study, { values, warning: isLosing ? "slo" : "backlog" });
  const doubt = !isLosing && !backlog ? "few_nodes" : hasLoadRisen && !isLoss ? "surge" : undefined;
  return undo && { ...undo, ...(doubt && { doubt }), ...(hasLoadRisen && { hasLoadRisen }) };
}

function isLate({ slos, settled, isLosing }: Tick): boolean {
  const [newer, older] = [newestPulses(settled, 2), newestPulses(settled, 4).filter(({ age }) => age >= 2)];
  if (older.length < newer.length || older.length === 0) return false;
  const { growth, arrived } = poolPulses(newestPulses(settled, 5));
  const isDraining =
    poolPulses(newer).latencyUs < 0.9 * poolPulses(older).latencyUs || -growth > Math.sqrt(arrived);
  const isMissed = (slo: Slo): boolean =>
    [settled, newestPulses(settled, 5)].every((one) => budgetZ(slo, outcomesIn(slo, one)) > LATE_Z) &&
    missesOnMostNodes(slo, settled);
  return !isDraining && (isLosing || slos.some(isMissed));
}

function findSituation(tick: Tick): Situation | undefined {
  const { view, study, memory, monitor, pulses, settled, backlog } = tick;
  const range = findApprovedRange(view, study);
  const variable = study.variables.find(({ spec }) => spec.name === range?.variable);
  if (range === undefined || variable === undefined || !isFree(view, variable)) return undefined;
  if (isOverridden(view[TUNING], variable.definition.setting, variableOf(view, range.variable)?.version))
    return undefined;
  const value = Number(memory.values[range.variable]);
  // The agents have needed more than the range has, so any move within it would take that away.
  if (range.sign * (value - range.bound) > 0 && !tick.ignoresBound) return undefined;
  const [short, long] = [
    poolPulses(newestPulses(pulses, 3)),
    poolPulses(newestPulses(pulses, TICKS_PER_SECOND)),
  ];
  // A steep change of the load is believed at once.
  const { load } = Math.abs(short.load / long.load - 1) * Math.sqrt(short.arrived + 1) > 3 ? short : long;
  const { control } = studyOf(view[TUNING], study.id);
  const earlier = poolPulses(pulses.filter(({ age }) => Math.abs(age - monitor.pointTicks - 0.5) < 1));
  return {
    variable,
    range: tick.ignoresBound ? { ...range, bound: range.sign * Infinity } : range,
    start: findRangeStart(view, range),
    value,
    control: control?.variable === range.variable && control.sign === range.sign ? control : undefined,
    anchor: monitor.anchor ?? control?.anchor ?? null,
    cure: memory.cure,
    flow: { ...poolPulses(newestPulses(settled, 3)), load },
    backlog,
    isQueueing: tick.isQueueing,
    isLate: isLate(tick),
    earlierRate: earlier.answered,
    earlierLatencyUs: earlier.latencyUs,
    isJustMoved: monitor.pointTicks < 2 * TICKS_PER_SECOND,
  };
}

/** The trials take over from the present value if that has added capacity, and else from the agreed one. */
function handOver({ view, monitor, memory }: Tick, { control, flow, range }: Situation): Move | undefined {
  if (control?.value == null) return undefined;
  const agreed = Number(variableOf(view, range.variable)?.value);
  const hasHelped =
    range.sign * (control.value - agreed) < 0 ||
    flow.answered > KEEPS_UP * flow.load ||
    flow.answered > 1.1 * (memory.overload?.capacity ?? Infinity);
  // The agents may also have refused to agree on the value.
  const isKept = hasHelped && monitor.failedTicks < 2 * HAND_OVER_TICKS;
  if (isKept && control.cause === "hand_over") return undefined;
  const value = isKept ? control.value : agreed;
  return { cause: "hand_over", value, load: flow.load, anchor: control.anchor };
}

function isNewSurge({ backlog, pulses }: Tick): boolean {
  const { load } = poolPulses(pulses.filter(({ age }) => age >= TICKS_PER_SECOND));
  return backlog !== undefined && backlog.load > SURGE_FACTOR * load;
}

function control(tick: Tick, situation: Situation | undefined): TuningCommand | undefined {
  const { view, study, monitor, settled, backlog } = tick;
  // One tick is too noisy to judge a move by.
  if (situation === undefined || settled.every(({ age }) => age < 1)) return undefined;
  const planned = planMove(situation);
  const isNewLoad = planned?.cause === "load_fell" || isNewSurge(tick);
  const isAtBound =
    situation.value === situation.range.bound &&
    planned === undefined &&
    backlog !== undefined &&
    monitor.pointTicks > TICKS_PER_SECOND / 2;
  const hasFailed = isAtBound || (monitor.failedTicks > HAND_OVER_TICKS && !isNewLoad);
  const move = hasFailed ? handOver(tick, situation) : planned;
  const version = variableOf(view, situation.range.variable)?.version ?? 0;
  return move && { kind: "move", study: study.id, version, move };
}

function chooseAction(tick: Tick, situation: Situation | undefined): TuningCommand | undefined {
  // A user's change has its trial, its probation and its holdback, which only an overload by a surge may cut short.
  if (tick.trials.some(({ by, isIdle }) => by === "person" && !isIdle))
    return tick.hasLoadRisen && tick.backlog ? control(tick, situation) : undefined;
  if (tick.hasLoadRisen) return control(tick, situation) ?? undoChanges(tick) ?? stopTrial(tick);
  return undoChanges(tick) ?? stopTrial(tick) ?? control(tick, situation);
}

/** After a hand-over the controller rests until the overload is over or the load changes. */
function countFailedTicks(tick: Tick, action: TuningCommand | undefined): number {
  const { failedTicks, lossTicks, noBacklogTicks } = tick.monitor;
  const cause = action?.kind === "move" ? action.move.cause : undefined;
  if (cause === "hand_over") return Math.max(failedTicks, HAND_OVER_TICKS + 1);
  const isOver = lossTicks === 0 && noBacklogTicks > TICKS_PER_SECOND;
  const hasNewLoad = cause === "load_fell" || (cause !== undefined && isNewSurge(tick));
  return isOver || hasNewLoad ? 0 : failedTicks + Number(tick.isLosing);
}

export interface Reaction {
  readonly monitor: Monitor;
  readonly action: TuningCommand | undefined;
  readonly note: TuningCommand | undefined;
}

export function watchPulses(place: Place, before: Monitor, fresh: readonly Pulse[]): Reaction {
  const { view, study, slos, nowUs } = place;
  const memory = updateMemory(view, study, nowUs);
  const trials = view[TUNING].trials.filter((one) => isRunning(one) && one.source === "live");
  const leased = trials.flatMap((one) => (one.startedUs === null || one.isClusterWide ? [] : one.leased));
  const added = addPulses(before, fresh, JSON.stringify(memory.values));
  const settleUs = 1_000 * Math.max(...study.variables.map(({ definition }) => definition.settleMs ?? 0));
  const signals = readSignals(added, {
    slos,
    leased,
    settleUs,
    knownLoad: studyOf(view[TUNING], study.id).control?.load ?? 0,
  });
  const tick = { ...place, ...signals, memory, trials, monitor: addSignals(added, signals) };
  const unbooked = before.unbooked + bookTick(tick);
  const fields = planNote(tick, before, unbooked);
  const situation = findSituation(tick);
  const action = chooseAction(tick, situation);
  const shown = newestPulses(signals.settled, 5);
  const isShown = situation !== undefined && shown.some(({ age }) => age >= 2);
  const anchor = isShown ? updateAnchor(situation, SURE_SHARE * poolPulses(shown).answered) : before.anchor;
  return {
    monitor: {
      ...tick.monitor,
      anchor: signals.backlog === undefined && action?.kind !== "move" ? anchor : null,
      failedTicks: situation === undefined ? 0 : countFailedTicks(tick, action),
      unbooked: "balance" in fields ? 0 : unbooked,
    },
    action,
    note: Object.keys(fields).length === 0 ? undefined : { kind: "note", study: study.id, fields },
  };
}
