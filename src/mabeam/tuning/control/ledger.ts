/** What the coordinator notes in the log from the pulses: the balance of tuning, an outage to wait for, an overload, and its cure. */

import { SECOND_US } from "#beam/base/index.ts";
import { variableOf } from "../../variables/index.ts";
import { isOutage } from "../judge/index.ts";
import { DRAIN_US } from "../live/index.ts";
import { countBad, newestPulses, poolPulses } from "../measure/index.ts";
import { areSameValues } from "../memory/index.ts";
import { type Ledger, listControllable, PULSE_US, studyOf, TUNING } from "../model/index.ts";
import type { Tick } from "./guard.ts";
import { type Monitor, TICKS_PER_SECOND } from "./monitor.ts";

/** Values that have done well for so many ticks are not the cause of a sudden outage. */
const PROVEN_TICKS = 10 * TICKS_PER_SECOND;
/** A cure has added capacity if it answers so many times as many requests as the overloaded values did. */
const CAPACITY_GAIN = 1.15;
const DRAINING_US = 5_000_000;
/** The balance is written when it has moved by so many requests, and by half of itself. */
const BOOKED_MIN = 10;
/** A negative balance is paid off with this share of the error budget. */
const REPAID_SHARE = 0.1;

/**
 * The requests that this tick has saved or cost. Saved are the good answers beyond the capacity of the values that were overloaded.
 * The cost is what a search trial's nodes lose beyond the others, and what is lost just after the guard had to undo a change.
 */
export function bookTick({ slos, memory, monitor, pulses, trials, nowUs }: Tick): number {
  const [all, others] = [newestPulses(monitor.pulses, 1), newestPulses(pulses, 1)];
  const [bad, flow] = [countBad(slos, all), poolPulses(all)];
  const { overload } = memory;
  const isRelieved = overload !== null && !areSameValues(overload.values, memory.values);
  const spare = isRelieved ? ((flow.answered - overload.capacity) * all.length * PULSE_US) / SECOND_US : 0;
  const repaid =
    memory.balance < 0 ? REPAID_SHARE * flow.arrived * Math.max(0, ...slos.map(({ budget }) => budget)) : 0;
  const saved = Math.max(0, spare - bad) + repaid;
  if (nowUs < memory.holdUntilUs && monitor.lossTicks > 0) return saved - bad;
  const isSearch = trials.some(({ purpose, isWide }) => purpose === "search" && !isWide);
  if (!isSearch || others.length === 0 || memory.misses.slos.length > 0) return saved;
  return saved - (bad - (countBad(slos, others) * all.length) / others.length);
}

/** A sudden outage under the usual load often passes by itself, and a trial may feed it. A growing backlog ends the wait. */
function planWait({ slos, memory, monitor, pulses, backlog, hasLoadRisen, nowUs }: Tick): Partial<Ledger> {
  if (nowUs < memory.waitUntilUs) {
    const { growth, arrived } = poolPulses(newestPulses(pulses, TICKS_PER_SECOND));
    const isOverload = backlog !== undefined && growth > 2 * Math.sqrt(arrived);
    return isOverload && monitor.lossTicks > TICKS_PER_SECOND ? { waitUntilUs: 0 } : {};
  }
  const isSudden = monitor.lossTicks > 0 && monitor.lossTicks <= 3 && monitor.wasCalmTicks > PROVEN_TICKS;
  // An outage that is being repaired may pause and come back.
  return isSudden && !memory.misses.isSevere && !hasLoadRisen && isOutage(slos, newestPulses(pulses, 1))
    ? { waitUntilUs: nowUs + DRAIN_US }
    : {};
}

/** The range that ends at the agreed repair of the last overload, if that answers more requests and loses none. */
function findCure({ view, study, memory, monitor, settled }: Tick): Partial<Ledger> {
  const { overload, cure } = memory;
  if (overload === null || Math.min(monitor.calmTicks, monitor.pointTicks) < TICKS_PER_SECOND) return {};
  const won = view[TUNING].trials.findLast(
    (one) => one.study === study.id && one.purpose === "search" && one.proposal !== null,
  );
  const [change, other] = won?.finding?.kind === "slo" ? won.changes : [];
  if (
    change === undefined ||
    other !== undefined ||
    study.variables.some(({ definition }) => definition.addsCapacity)
  )
    return {};
  const { variable, value } = change;
  const [bound, flow] = [Number(value), poolPulses(newestPulses(settled, TICKS_PER_SECOND))];
  const isAgreed =
    variableOf(view, variable)?.history.at(-1)?.proposal === won?.proposal &&
    memory.values[variable] === value;
  if (!isAgreed || value === overload.values[variable] || flow.answered < CAPACITY_GAIN * overload.capacity)
    return {};
  const sign = bound > Number(overload.values[variable]) ? 1 : -1;
  const isKnown = cure?.variable === variable && cure.sign === sign && sign * (bound - cure.bound) <= 0;
  const isNumber = listControllable(study).some(({ name }) => name === variable);
  return isKnown || !isNumber ? {} : { cure: { variable, sign, bound, load: flow.load } };
}

/** Whether trials have just answered the last overload. Its queues are still long, so a swing in them is no new one. */
function isDraining({ view, study, memory, nowUs }: Tick): boolean {
  const isByTrials = memory.overload !== null && studyOf(view[TUNING], study.id).control === undefined;
  return isByTrials && memory.earlier.length === 0 && nowUs - memory.changedUs < DRAINING_US;
}

/** Empty while the log is up to date. `before` is the monitor of the last tick. */
export function planNote(tick: Tick, before: Monitor, unbooked: number): Partial<Ledger> {
  const { memory, backlog } = tick;
  const balance = Math.round(memory.balance + unbooked);
  const isDue =
    balance < 0 !== memory.balance < 0 ||
    Math.abs(unbooked) >= Math.max(BOOKED_MIN, Math.abs(memory.balance) / 2);
  const hasBegun =
    before.noBacklogTicks > TICKS_PER_SECOND && before.lossTicks < TICKS_PER_SECOND && !isDraining(tick);
  // An undo forgets the overload, because it blames the undone values. A surge that outlasts the undo is one all the same.
  const outlastsUndo = memory.overload === null && tick.hasLoadRisen;
  const isNewOverload = backlog !== undefined && (hasBegun || outlastsUndo);
  return {
    ...(isDue && { balance }),
    ...(isNewOverload && { overload: { values: memory.values, capacity: backlog.answered } }),
    ...planWait(tick),
    ...findCure(tick),
  };
}
