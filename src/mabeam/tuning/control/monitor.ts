/** What the coordinator keeps of a study's pulses between two ticks. It is not replicated: a new leader has enough of it in a second. */

import {
  type AgedPulse,
  type Flow,
  findBacklog,
  hasRisen,
  isLosing,
  newestPulses,
  poolPulses,
} from "../measure/index.ts";
import { PULSE_US, type Pulse, type Slo } from "../model/index.ts";

export type Monitor = {
  readonly pulses: readonly AgedPulse[];
  /** The values in force as text, and the ticks since they changed. */
  readonly point: string;
  readonly pointTicks: number;
  /** Moving averages over calm ticks. */
  readonly usual: Pick<Flow, "load" | "answered" | "latencyUs">;
  /** For how many ticks there has been no warning, no backlog, and a loss. `wasCalmTicks` is the calm before the present warning. */
  readonly calmTicks: number;
  readonly wasCalmTicks: number;
  readonly noBacklogTicks: number;
  readonly lossTicks: number;
  /** What the balance in the log does not include yet. */
  readonly unbooked: number;
};

/** What the newest pulses show on the nodes outside a trial. */
export interface Signals {
  readonly pulses: readonly AgedPulse[];
  /** Those of them that show the values in force alone. */
  readonly settled: readonly AgedPulse[];
  readonly backlog: Flow | undefined;
  readonly isLosing: boolean;
  readonly hasLoadRisen: boolean;
}

export const TICKS_PER_SECOND = 1_000_000 / PULSE_US;
const TICKS_KEPT = 2 * TICKS_PER_SECOND;
/** The usual load is that of the last half minute, so that a slow overload still counts as following its rise. */
const USUAL_TICKS = { load: 30 * TICKS_PER_SECOND, latency: 2 * TICKS_PER_SECOND } as const;

export const NEW_MONITOR: Monitor = {
  pulses: [],
  point: "",
  pointTicks: 0,
  usual: { load: 0, answered: 0, latencyUs: 0 },
  calmTicks: 0,
  wasCalmTicks: 0,
  noBacklogTicks: Number.MAX_SAFE_INTEGER,
  lossTicks: 0,
  unbooked: 0,
};

export function addPulses(monitor: Monitor, fresh: readonly Pulse[], point: string): Monitor {
  const older = monitor.pulses.flatMap((one) =>
    one.age + 1 < TICKS_KEPT ? { ...one, age: one.age + 1 } : [],
  );
  const pointTicks = point === monitor.point ? monitor.pointTicks + 1 : 1;
  return { ...monitor, pulses: [...older, ...fresh.map((one) => ({ ...one, age: 0 }))], point, pointTicks };
}

/** New values show only after two latencies, or after `settleUs`. Earlier, the requests in flight would pass for a backlog. */
export function readSignals(
  monitor: Monitor,
  slos: readonly Slo[],
  leased: readonly number[],
  settleUs: number,
): Signals {
  const { usual, pointTicks } = monitor;
  const pulses = monitor.pulses.filter(({ node }) => !leased.includes(node));
  const settledTicks = pointTicks - Math.ceil(Math.max(settleUs, 2 * usual.latencyUs) / PULSE_US);
  const losing = isLosing(slos, pulses);
  const backlog = findBacklog(pulses, { usual, settledTicks, isLosing: losing });
  const hasLoadRisen = hasRisen(backlog ?? poolPulses(newestPulses(pulses, TICKS_PER_SECOND / 2)), usual);
  return { pulses, settled: newestPulses(pulses, settledTicks), backlog, isLosing: losing, hasLoadRisen };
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
  if (calmTicks < TICKS_PER_SECOND || flow.answered === 0) return counted;
  const ticks = monitor.usual.load === 0 ? 1 : calmTicks - TICKS_PER_SECOND + 1;
  const averaged = (key: keyof Monitor["usual"], span: number): number =>
    monitor.usual[key] + (flow[key] - monitor.usual[key]) / Math.min(span, ticks);
  const usual = {
    load: averaged("load", USUAL_TICKS.load),
    answered: averaged("answered", USUAL_TICKS.load),
    latencyUs: averaged("latencyUs", USUAL_TICKS.latency),
  };
  return { ...counted, calmTicks: monitor.usual.load === 0 ? TICKS_PER_SECOND : calmTicks, usual };
}
