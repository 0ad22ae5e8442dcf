/** When an overloaded server first misses a timeout, in the fluid limit. Tests compare runs with it. */
import { utilisation } from "#beam/numeric/queueing.ts";

/** The first call that cannot be answered in time. */
export interface DoomedCall {
  readonly sentUs: number;
  /** Calls in front of it. */
  readonly ahead: number;
  readonly timesOutUs: number;
}

/** Undefined while the server keeps up: then no call is doomed by the queue alone. */
export function firstDoomedCall(
  ratePerSecond: number,
  serviceUs: number,
  timeoutUs: number,
): DoomedCall | undefined {
  const load = utilisation(ratePerSecond, serviceUs);
  if (load <= 1) return undefined;
  const sentUs = timeoutUs / (load - 1);
  return { sentUs, ahead: timeoutUs / serviceUs, timesOutUs: sentUs + timeoutUs };
}
