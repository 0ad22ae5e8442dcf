/** Assigns of the queues page. Conventions: host/assigns/views.ts. */

import type { MetricSeries } from "../../../../host/assigns/platform.ts";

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
  readonly node: string;
  /** The lane's server; null while it is down. */
  readonly pid: string | null;
  readonly policy: "unbounded" | "drop" | "drop_oldest" | "back_pressure";
  /** The mailbox capacity; null if unbounded. */
  readonly waitingMax: number | null;
  readonly waiting: number;
  readonly oldestMs: number;
  /** The callers' timeout; null if they expect no reply. */
  readonly timeoutMs: number | null;
  /** Rates in the last whole second; null before there is one. */
  readonly sentPerSecond: number | null;
  readonly servedPerSecond: number | null;
  /** The server's maximum throughput. */
  readonly ceilingPerSecond: number;
  /** Since the start. */
  readonly sent: number;
  readonly lost: number;
  readonly timedOut: number;
}

export interface QueueSeries extends MetricSeries {
  /** What theory expects, drawn behind the measured lines; empty where there is no closed form. */
  readonly expected: MetricSeries["lines"];
}

declare module "../../../../host/assigns/views.ts" {
  interface AssignsByView {
    readonly queues: QueuesAssigns;
  }
}
