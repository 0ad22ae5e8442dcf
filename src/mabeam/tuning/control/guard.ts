/**
 * One tick of the fast loop, on the coordinator. In order: stop a trial that does harm, let the controller answer a rise of the load,
 * undo the changes that may have caused a warning, and let the controller answer anything else.
 */

import { variableOf } from "../../variables/index.ts";
import { harmedSlo } from "../judge/index.ts";
import { planUndo, updateMemory } from "../live/index.ts";
import { budgetZ, missesOnMostNodes, newestPulses, outcomesIn, poolPulses } from "../measure/index.ts";
import { isFree, listLooseValues, valuesBeforeRecent } from "../memory/index.ts";
import {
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
import { planMove, type Situation } from "./controller.ts";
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
/** The standard deviations by which an SLO is missed when the controller acts on it. */
const LATE_Z = 2.5;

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

/** A trial on some nodes ends as soon as they miss an SLO that the others meet. */
function stopTrial({ trials, slos, monitor, pulses, isLosing, backlog }: Tick): TuningCommand | undefined {
  const trial = trials.find((one) => holdsLease(one) && one.purpose === "search" && !one.isWide);
  if (trial === undefined || isLosing || backlog !== undefined) return undefined;
  const own = monitor.pulses.filter(({ node }) => trial.leased.includes(node));
  const [tested, earlier] = [newestPulses(own, 3), own.filter(({ age }) => age >= TICKS_PER_SECOND)];
  const finding = harmedSlo(slos, tested, [newestPulses(pulses, TICKS_PER_SECOND), earlier]);
  return finding && { kind: "stop", trial: trial.number, finding };
}

/** A warning undoes the recent changes, and a loss all since the last repair. */
function undoChanges(tick: Tick): TuningCommand | undefined {
  const { memory, backlog, isLosing, nowUs } = tick;
  const isFresh = memory.misses.slos.length === 0 || memory.missedUs > memory.changedUs;
  if (!tick.isGuardOn || !isFresh || !(isLosing || backlog)) return undefined;
  const earlier = tick.hasLoadRisen ? listLooseValues(memory) : memory.earlier;
  const values = isLosing ? earlier[0]?.values : valuesBeforeRecent(earlier, nowUs);
  return values && planUndo(tick.view, tick.study, { values, warning: isLosing ? "slo" : "backlog" });
}

function isLate({ slos, settled, isLosing }: Tick): boolean {
  const [newer, older] = [newestPulses(settled, 2), newestPulses(settled, 4).filter(({ age }) => age >= 2)];
  if (older.length < newer.length || older.length === 0) return false;
  const isDraining = poolPulses(newer).latencyUs < 0.9 * poolPulses(older).latencyUs;
  const isMissed = (slo: Slo): boolean =>
    [settled, newestPulses(settled, 5)].every((one) => budgetZ(slo, outcomesIn(slo, one)) > LATE_Z) &&
    missesOnMostNodes(slo, settled);
  return !isDraining && (isLosing || slos.some(isMissed));
}

function findSituation(tick: Tick): Situation | undefined {
  const { view, study, memory, monitor, pulses, settled, backlog, hasLoadRisen } = tick;
  const range = findApprovedRange(view, study);
  const variable = study.variables.find(({ spec }) => spec.name === range?.variable);
  if (range === undefined || variable === undefined || !isFree(view, variable)) return undefined;
  if (isOverridden(view[TUNING], variable.definition.setting, variableOf(view, range.variable)?.version))
    return undefined;
  const [short, long] = [
    poolPulses(newestPulses(pulses, 3)),
    poolPulses(newestPulses(pulses, TICKS_PER_SECOND)),
  ];
  // A steep change of the load is believed at once.
  const load = short.load < long.load / 2 ? short.load : Math.max(long.load, 0.9 * short.load);
  const { control } = studyOf(view[TUNING], study.id);
  return {
    variable,
    range: tick.ignoresBound ? { ...range, bound: range.sign * Infinity } : range,
    start: findRangeStart(view, range),
    value: Number(memory.values[range.variable]),
    control: control?.variable === range.variable && control.sign === range.sign ? control : undefined,
    cure: memory.cure,
    flow: { ...poolPulses(newestPulses(settled, 3)), load },
    backlog,
    isLate: isLate(tick),
    usualLatencyUs: monitor.usual.latencyUs,
    hasLoadRisen,
    isJustMoved: monitor.pointTicks < 2 * TICKS_PER_SECOND,
  };
}

/** The trials take over from the present value if that has added capacity, and else from the agreed one. */
function handOver({ view, monitor, memory }: Tick, { control, flow, range }: Situation): Move | undefined {
  if (control?.value == null) return undefined;
  const hasHelped = flow.answered > 1.1 * (memory.overload?.capacity ?? Infinity);
  // The agents may also have refused to agree on the value.
  const isKept = hasHelped && monitor.lossTicks < 2 * HAND_OVER_TICKS;
  if (isKept && control.cause === "hand_over") return undefined;
  const value = isKept ? control.value : Number(variableOf(view, range.variable)?.value);
  return { cause: "hand_over", value, load: flow.load, latencyUs: flow.latencyUs, anchor: control.anchor };
}

function control(tick: Tick): TuningCommand | undefined {
  const { view, study, monitor, settled, backlog } = tick;
  const isUnsettled = settled.length === 0 || (backlog === undefined && monitor.noBacklogTicks < 3);
  const situation = isUnsettled ? undefined : findSituation(tick);
  if (situation === undefined) return undefined;
  const planned = planMove(situation);
  const isNewLoad =
    planned?.cause === "load_fell" || (backlog?.load ?? 0) > 1.5 * (situation.control?.load ?? Infinity);
  const isAtBound =
    planned === undefined && backlog !== undefined && monitor.pointTicks > TICKS_PER_SECOND / 2;
  const hasFailed = isAtBound || (monitor.lossTicks > HAND_OVER_TICKS && !isNewLoad);
  const move = hasFailed ? handOver(tick, situation) : planned;
  const version = variableOf(view, situation.range.variable)?.version ?? 0;
  return move && { kind: "move", study: study.id, version, move };
}

function chooseAction(tick: Tick): TuningCommand | undefined {
  // A user's change has its trial, its probation and its holdback, which must not be disturbed.
  if (tick.trials.some(({ by, isIdle }) => by === "person" && !isIdle)) return undefined;
  if (tick.hasLoadRisen) return control(tick) ?? undoChanges(tick) ?? stopTrial(tick);
  return stopTrial(tick) ?? undoChanges(tick) ?? control(tick);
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
  const signals = readSignals(added, slos, leased, settleUs);
  const tick = { ...place, ...signals, memory, trials, monitor: addSignals(added, signals) };
  const unbooked = before.unbooked + bookTick(tick);
  const fields = planNote(tick, before, unbooked);
  return {
    monitor: { ...tick.monitor, unbooked: "balance" in fields ? 0 : unbooked },
    action: chooseAction(tick),
    note: Object.keys(fields).length === 0 ? undefined : { kind: "note", study: study.id, fields },
  };
}
