/**
 * Throttles readings whose cost grows with the number of processes: during playback they may take at most an eighth of the time.
 *
 * Invariants
 * - Nodes of ordinary size are read every time.
 * - While the run is paused, readings are current.
 */

import type { Run } from "../../analysis/run/run.ts";
import type { Node } from "../../engine/kernel/index.ts";
import type { Driving } from "../live-view.ts";

export type Clock = () => number;

export const hostClock: Clock = () => performance.now();

/** Time a reading has to wait, as a multiple of what it cost the last time. */
const REST_SHARE = 7;
/** A node with fewer slots is never throttled. */
const SLOTS_SMALL = 4_000;

export interface Pace {
  /** Whether to read now: something has happened, and the reading is affordable or the run is paused. */
  isDue(run: Run, driving: Driving): boolean;
  /** Runs the reading and records its cost. */
  measure<T>(run: Run, read: () => T): T;
  readonly costMs: number;
}

export function createPace(clock: Clock = hostClock): Pace {
  let endMs = Number.NEGATIVE_INFINITY;
  let costMs = 0;
  let seen = "";
  return {
    isDue(run, driving) {
      if (stampOf(run) === seen) return false;
      return !driving.playing || isSmall(run) || clock() - endMs >= REST_SHARE * costMs;
    },
    measure(run, read) {
      const startMs = clock();
      const value = read();
      endMs = clock();
      costMs = endMs - startMs;
      seen = stampOf(run);
      return value;
    },
    get costMs() {
      return costMs;
    },
  };
}

function stampOf({ world }: Run): string {
  return `${world.events} ${world.nowUs} ${world.inputs.length}`;
}

function isSmall({ world }: Run): boolean {
  return world.nodes.every((node) => node.slots.length < SLOTS_SMALL);
}

/** Wraps a per-node reading, caching its result briefly for large nodes. */
export function createNodeReading<T>(read: (node: Node) => T, clock: Clock = hostClock): (node: Node) => T {
  const taken = new WeakMap<Node, { readonly value: T; readonly stamp: string; restMs: number }>();
  return (node) => {
    if (node.slots.length < SLOTS_SMALL) return read(node);
    const stamp = `${node.trace.seq} ${node.incarnation}`;
    const last = taken.get(node);
    const startMs = clock();
    if (last !== undefined && (last.stamp === stamp || startMs < last.restMs)) return last.value;
    const value = read(node);
    const endMs = clock();
    taken.set(node, { value, stamp, restMs: endMs + REST_SHARE * (endMs - startMs) });
    return value;
  };
}
