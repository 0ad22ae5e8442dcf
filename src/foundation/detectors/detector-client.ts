/** The client API and read-only view of a node's failure detector. */

import type { Context, Process } from "#beam/kernel/index.ts";
import { cast, serverStateOf } from "#beam/otp/index.ts";
import { type DetectorState, FAILURE_DETECTOR } from "./detector-server.ts";
import type { HeartbeatNumber } from "./peer.ts";

/**
 * The subscriber receives `["failure_detector", "state", suspects]` (node indexes), then `["failure_detector", "suspect" | "trust",
 * node]` for each change. Nothing comes if there is no detector. A restarted detector has no subscribers, so a process that may
 * outlive it must monitor it and subscribe again.
 */
export function subscribeSuspicions(ctx: Context): void {
  cast(ctx, FAILURE_DETECTOR, ["subscribe", ctx.self]);
}

/** One peer as a detector sees it, as data for a screen and for checkers. */
export interface PeerView {
  readonly node: number;
  /** The number of the newest accepted heartbeat, and how many were accepted. */
  readonly newest: HeartbeatNumber;
  readonly heartbeats: number;
  readonly heardUs: number;
  /** When the peer was last evaluated, and its suspicion level then. */
  readonly judgedUs: number;
  readonly level: number;
  readonly isSuspected: boolean;
}

export interface DetectorView {
  /** Ascending by node. */
  readonly peers: readonly PeerView[];
}

/** The view of a failure detector; undefined for any other process. Does not touch the run. */
export function readDetector(process: Process): DetectorView | undefined {
  const server = serverStateOf(process);
  if (server?.module !== FAILURE_DETECTOR) return undefined;
  const { peers } = server.state as DetectorState;
  return { peers };
}
