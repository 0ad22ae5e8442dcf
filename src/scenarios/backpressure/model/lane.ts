/**
 * A lane: one source of calls, one server (the station), and the metrics that both record.
 *
 * Invariants
 * - Every call is counted once: `sent = served + lost + in the system`. A loss is detected when the next call is served.
 * - `areaUs` is the integral of the number in the system over time. Divided by the time, it is the L of Little's law.
 */

import { EMPTY_HISTOGRAM, type Histogram, recordValue } from "#beam/numeric/index.ts";

export type LanePolicy = "unbounded" | "drop" | "drop_oldest" | "back_pressure";

/** The configuration of a lane. */
export type LanePlan = {
  /** Unique on its node; also the local name of the station. */
  readonly name: string;
  readonly ratePerSecond: number;
  /** Whether arrivals are Poisson, as opposed to evenly spaced. */
  readonly byChance: boolean;
  readonly serviceUs: number;
  readonly policy: LanePolicy;
  /** The mailbox capacity; ignored for `unbounded`. */
  readonly waitingMax: number;
  /** How long a caller waits for a reply; 0 if it expects none. */
  readonly timeoutUs: number;
};

export type Lane = {
  readonly plan: LanePlan;
  readonly sent: number;
  readonly served: number;
  readonly lost: number;
  /** Calls whose answer came in time, and calls whose caller had given up. */
  readonly answered: number;
  readonly timedOut: number;
  /** Number of the call served last. */
  readonly lastServed: number;
  /** From sending to the begin of service, in µs, of every call served. */
  readonly waits: Histogram;
  readonly areaUs: number;
  readonly changedUs: number;
  /** When the first call that timed out was sent, and when it timed out. */
  readonly firstDoomed: { readonly sentUs: number; readonly timedOutUs: number } | null;
};

export function emptyLane(plan: LanePlan, nowUs: number): Lane {
  const counts = { sent: 0, served: 0, lost: 0, answered: 0, timedOut: 0, lastServed: 0 };
  return { plan, ...counts, waits: EMPTY_HISTOGRAM, areaUs: 0, changedUs: nowUs, firstDoomed: null };
}

export function inSystem({ sent, served, lost }: Lane): number {
  return sent - served - lost;
}

export function withSent(lane: Lane, nowUs: number): Lane {
  return { ...grown(lane, nowUs), sent: lane.sent + 1 };
}

/** Service of call `number` begins now and takes `serviceUs`; calls before it that never came are lost. */
export function withServed(lane: Lane, number: number, nowUs: number, waitUs: number): Lane {
  const now = grown(lane, nowUs);
  return {
    ...now,
    served: lane.served + 1,
    lost: lane.lost + Math.max(0, number - lane.lastServed - 1),
    lastServed: Math.max(number, lane.lastServed),
    waits: recordValue(lane.waits, waitUs),
    areaUs: now.areaUs + lane.plan.serviceUs,
  };
}

function grown(lane: Lane, nowUs: number): Lane {
  const areaUs = lane.areaUs + inSystem(lane) * (nowUs - lane.changedUs);
  return { ...lane, areaUs, changedUs: nowUs };
}
