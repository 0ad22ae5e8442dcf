/** Assigns of the queues page. Conventions: worker/assigns/views.ts. */

import type { MetricSeries } from "#worker/assigns/platform.ts";

/** Each lane's queue length, waiting time and overflow. */
export interface QueuesAssigns {
  readonly order: readonly string[];
  readonly lanes: Readonly<Record<string, QueueLane>>;
  /** Shared time axis of all series, in virtual seconds. */
  readonly timeS: readonly number[];
  readonly series: Readonly<Record<string, QueueSeries>>;
}

export interface QueueLane {
  readonly id: string;
  /** The lane's server; null while it is down. */
  readonly pid: string | null;
  /** Its server is suspended. */
  readonly isPaused: boolean;
  readonly policy: "unbounded" | "drop" | "drop_oldest" | "back_pressure";
  /** The mailbox capacity; null if unbounded. */
  readonly waitingMax: number | null;
  readonly waiting: number;
  readonly oldestMs: number;
  /** Waiting calls whose callers have timed out. */
  readonly abandoned: number;
  /** What its producer or callers want to send. */
  readonly offeredPerSecond: number;
  /** The callers' timeout; null if they expect no reply. */
  readonly timeoutMs: number | null;
  /** Rates in the last whole second; null before there is one. */
  readonly sentPerSecond: number | null;
  readonly servedPerSecond: number | null;
  /** It has taken a message since that second ended. */
  readonly hasServedSince: boolean;
  readonly lostPerSecond: number | null;
  /** The server's maximum throughput. */
  readonly ceilingPerSecond: number;
  /** Since the start. */
  readonly sent: number;
  readonly lost: number;
  readonly timedOut: number;
  /** Since the start, in a lane whose clients read a price: all reads, and those that waited for the server. */
  readonly reads: { readonly count: number; readonly waited: number } | null;
  /** Likewise, the clients that read after their own write, and those of them that saw the old price. */
  readonly ownWrites: { readonly count: number; readonly missed: number } | null;
}

export interface QueueSeries extends MetricSeries {
  /** What theory expects, drawn behind the measured lines; empty where there is no closed form. */
  readonly expected: MetricSeries["lines"];
}

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    readonly queues: QueuesAssigns;
  }
}
