/** The time within which tests expect a crash to be known. */
import type { SwimConfig } from "../swim-config.ts";

/**
 * Within this time every connected member of a cluster of `size` knows a crashed one to be dead, without any help of
 * the others. A round over all others may have just passed the crashed one and the next may come to it last; the
 * probe then takes its period, another may be under way, and the suspect has its time.
 */
export function detectionBoundUs(config: SwimConfig, size: number): number {
  const { periodUs, localHealthMax, suspicionPeriods } = config;
  return periodUs * (1 + localHealthMax) * (2 * (size - 1) + 2) + periodUs * suspicionPeriods;
}
