/** What the coordinator keeps of a study's pulses between two ticks. It is not replicated: a new leader has enough of it in a second. */

import {
  type AgedPulse,
  type Flow,
  findBacklog,
  hasRisen,
  isLosing,
  newestPulses,
  poolPulses,
  type Usual,
} from "../measure/index.ts";
import { type Anchor, PULSE_US, type Pulse, type Slo } from "../model/index.ts";

export type Monitor = {
  readonly pulses: readonly AgedPulse[];
  /** The values in force as text, and the ticks since they changed. */
  readonly point: string;
  readonly pointTicks: number;
  readonly usual: Usual;
  readonly usualTicks: number;
  /** The most capacity that the controlled variable has shown since the last backlog. */
  readonly anchor: Anchor | null;
  /** For how many ticks there has been no warning, no backlog, and a loss. `wasCalmTicks` is the calm before the present warning. */
  readonly calmTicks: number;
  readonly wasCalmTicks: number;
  readonly noBacklogTicks: number;
  readonly lossTicks: number;
  /** The ticks of that loss in which the controller could act, under the present load. */
  readonly failedTicks: number;
  /** What the balance in the log does not include yet. */
  readonly unbooked: number;
};

/** What the newest pulses show on the nodes outside a trial. */
export interface Signals {
  readonly pulses: readonly AgedPulse[];
  /** Those of them that show the values in force alone. */
  readonly settled: readonly AgedPulse[];
  readonly backlog: Flow | undefined;
  /** A higher load has made the latency rise steeply, so the capacity is nearly used up. */
  readonly isQueueing: boolean;
  readonly isLosing: boolean;
  readonly hasLoadRisen: boolean;
}

export const TICKS_PER_SECOND = 1_000_000 / PULSE_US;
const TICKS_KEPT = 2 * TICKS_PER_SECOND;

/** The usual load is that of the last half minute, so that a slow overload still counts as following its rise. */
const USUAL_S = { load: 30, latencyUs: 10, share: 10, swing: 10 } as const;

/** A latency of this multiple of the usual one is mostly spent in a queue. */
const QUEUE_FACTOR = 1.4;

/** A load of which this share has been answered counts requests. */
const ANSWERED_SHARE = 0.85;

export const NEW_MONITOR: Monitor = {
  pulses: [],
  point: "",
  pointTicks: 0,
  usual: { load: 0, latencyUs: 0, share: 1, swing: 0 },
  usualTicks: 0,
  anchor: null,
  calmTicks: 0,
  wasCalmTicks: 0,
  noBacklogTicks: Number.MAX_SAFE_INTEGER,
  lossTicks: 0,
  failedTicks: 0,
  unbooked: 0,
};

export function addPulses(monitor: Monitor, fresh: readonly Pulse[], point: string): Monitor {
  const older = monitor.pulses.flatMap((one) =>
    one.age + 1 < TICKS_KEPT ? { ...one, age: one.age + 1 } : [],
  );
  const pointTicks = point === monitor.point ? monitor.pointTicks + 1 : 1;
  return { ...monitor, pulses: [...older, ...fresh.map((one) => ({ ...one, age: 0 }))], point, pointTicks };
}

interface Context {
  readonly slos: readonly Slo[];
  readonly leased: readonly number[];
  readonly settleUs: number;
  /** The load that the controller has last moved for; else 0. */
  readonly knownLoad: number;
}

/** New values show only after two latencies, or after `settleUs`. Earlier, the requests in flight would pass for a backlog. */
export function readSignals(monitor: Monitor, { slos, leased, settleUs, knownLoad }: Context): Signals {
  const { pointTicks } = monitor;
  // The start of the traffic is no surge.
  const usual = monitor.usualTicks < TICKS_PER_SECOND ? NEW_MONITOR.usual : monitor.usual;
  const pulses = monitor.pulses.filter(({ node }) => !leased.includes(node));
  const settled = newestPulses(
    pulses,
    pointTicks - Math.ceil(Math.max(settleUs, 2 * usual.latencyUs) / PULSE_US),
  );
  const losing = isLosing(slos, pulses);
  const earlier = poolPulses(pulses.filter(({ age }) => age >= TICKS_PER_SECOND));
  // Until the usual share of answers is known, fewer answers than arrivals may only mean that the load counts something else.
  const wasAnswered = earlier.answered > ANSWERED_SHARE * earlier.load;
  const backlog =
    usual.load > 0 || losing || wasAnswered
      ? findBacklog(settled, { ...usual, load: Math.max(usual.load, knownLoad, earlier.load) }, losing)
      : undefined;
  const flow = poolPulses(newestPulses(pulses, TICKS_PER_SECOND / 2));
  const isSlower =
    usual.load > 0 && pointTicks > 1.5 * TICKS_PER_SECOND && flow.latencyUs > QUEUE_FACTOR * usual.latencyUs;
  const isQueueing = isSlower && hasRisen(flow, { load: Math.max(usual.load, knownLoad) });
  return {
    pulses,
    settled,
    backlog,
    isQueueing,
    isLosing: losing,
    hasLoadRisen: hasRisen(backlog ?? flow, usual),
  };
}

export function addSignals(monitor: Monitor, { pulses, backlog, isLosing }: Signals): Monitor {
  const isCalm = backlog === undefined && !isLosing;
  const calmTicks = isCalm ? monitor.calmTicks + 1 : 0;
  const counted = {
    ...monitor,
    calmTicks,
    wasCalmTicks: isCalm || monitor.calmTicks < TICKS_PER_SECOND ? monitor.wasCalmTicks : monitor.calmTicks,
    noBacklogTicks: backlog === undefined ? monitor.noBacklogTicks + 1 : 0,
    // A loss is over only after half a second without one, so that a pause does not start its count again.
    lossTicks: calmTicks > TICKS_PER_SECOND / 2 ? 0 : monitor.lossTicks + Number(isLosing),
  };
  const flow = poolPulses(newestPulses(pulses, TICKS_PER_SECOND / 2));
  const hasBegun = pulses.some(({ age, answered }) => age >= TICKS_PER_SECOND / 2 && answered > 0);
  if (calmTicks < TICKS_PER_SECOND || !hasBegun || flow.answered === 0 || flow.load === 0) return counted;
  const now = { ...flow, share: flow.answered / flow.load, swing: flow.growth * flow.growth };
  const usualTicks = monitor.usualTicks + 1;
  // The load and the latency are averaged afresh after each warning, and the latency also under new values.
  const freshTicks = Math.min(usualTicks, calmTicks - TICKS_PER_SECOND + 1);
  const averaged = (key: keyof Usual, ticks: number): number =>
    monitor.usual[key] + (now[key] - monitor.usual[key]) / Math.min(USUAL_S[key] * TICKS_PER_SECOND, ticks);
  const usual = {
    load: averaged("load", freshTicks),
    latencyUs: averaged(
      "latencyUs",
      Math.min(freshTicks, Math.max(1, monitor.pointTicks - TICKS_PER_SECOND)),
    ),
    share: averaged("share", usualTicks + TICKS_PER_SECOND),
    swing: averaged("swing", usualTicks),
  };
  return { ...counted, usual, usualTicks };
}
