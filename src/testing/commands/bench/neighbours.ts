/**
 * Measures the CPU use of other programs during a benchmark, so that disturbed measurements can be repeated. It reads Linux's
 * /proc; elsewhere every measurement counts.
 */

import { readFileSync } from "node:fs";
import { availableParallelism } from "node:os";

/** A measurement is discarded if other programs use more than this share of the CPU. */
const CALM_SHARE = 0.03;
/** Linux counts in hundredths of a second. */
const TICK_MS = 10;

/** Starts measuring. The returned function gives the share of all cores' time that other programs have used since, 0 to 1. */
export function watchNeighbours(): () => number {
  const startedMs = performance.now();
  const before = busyMs();
  const own = process.cpuUsage();
  return () => {
    const after = busyMs();
    if (before === undefined || after === undefined) return 0;
    const { user, system } = process.cpuUsage(own);
    const machineMs = (performance.now() - startedMs) * availableParallelism();
    return Math.max(0, after - before - (user + system) / 1_000) / machineMs;
  };
}

export function isCalm(share: number): boolean {
  return share <= CALM_SHARE;
}

/** Total busy time of all cores. */
function busyMs(): number | undefined {
  try {
    const [, user, nice, system, , , irq, softirq, steal] = readFileSync("/proc/stat", "utf8")
      .split(/\s+/, 9)
      .map(Number);
    return (
      [user, nice, system, irq, softirq, steal].reduce<number>((sum, ticks) => sum + (ticks ?? 0), 0) *
      TICK_MS
    );
  } catch {
    return undefined;
  }
}
