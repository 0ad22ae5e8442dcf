/** The items of a node's timed queue: actions scheduled for a later time. */

import { keepIdentity } from "../base/index.ts";
import type { Pid } from "./term.ts";
import type { Notice } from "./timing.ts";

/** Stands for every timer in the timed queue; what it sends is in the timer table, under the same handle. */
export const TIMER = keepIdentity("timer", { kind: "timer" } as const);

/** A connection was made or lost in the event `causeSeq`. */
export interface PeerChange {
  readonly kind: "peer";
  readonly peer: number;
  readonly isUp: boolean;
  readonly causeSeq: number;
}

/** What a node has to do at a later time. Plain data, shared with snapshots. */
export type Later =
  | typeof TIMER
  | { readonly kind: "receive_timeout"; readonly pid: Pid }
  | { readonly kind: "finish"; readonly pid: Pid; readonly busySerial: number }
  | { readonly kind: "release"; readonly pid: Pid }
  /** An EXIT or DOWN that is late. */
  | { readonly kind: "notice"; readonly notice: Notice }
  /** Its announcement waits behind the signals that had arrived before it. */
  | PeerChange
  /** Writes may have become durable. */
  | { readonly kind: "sync" };
