/** Assigns of the queues lens. Conventions: host/assigns/views.ts. */

import type { MetricSeries } from "../../../host/assigns/platform.ts";

/** Queues: who waits for whom, how long, and what becomes of those for whom there is no room. */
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
  /** The server that is waited for; null while there is none. */
  readonly pid: string | null;
  readonly policy: "unbounded" | "drop" | "drop_oldest" | "back_pressure";
  /** Room in its mailbox; null: no bound. */
  readonly waitingMax: number | null;
  readonly waiting: number;
  readonly oldestMs: number;
  /** Callers give up after so long; null when they want no answer. */
  readonly timeoutMs: number | null;
  /** Of the last whole second; null before there is one. */
  readonly sentPerSecond: number | null;
  readonly servedPerSecond: number | null;
  /** What the server can do at most. */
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

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    readonly queues: QueuesAssigns;
  }
}
