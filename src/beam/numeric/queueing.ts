/**
 * Single-server queueing formulas, drawn as the theoretical curve beside the measured one.
 *
 * Rates are per second, times in µs. The mean wait is the Pollaczek–Khinchine formula for M/G/1; overload uses the fluid
 * limit, in which the queue grows at the arrival rate minus the service rate.
 */

import { SECOND_US } from "../base/index.ts";

/** ρ: the share of its time a server has to work; above 1 it can never catch up. */
export function utilisation(ratePerSecond: number, serviceUs: number): number {
  return (ratePerSecond * serviceUs) / SECOND_US;
}

/** Maximum throughput of a server, in calls per second. */
export function ceilingPerSecond(serviceUs: number): number {
  return SECOND_US / serviceUs;
}

/**
 * Mean wait before service for Poisson arrivals. `variation` is the squared coefficient of variation of
 * the service time: 0 for a constant one (M/D/1), 1 for an exponential one (M/M/1). Infinite from ρ = 1 on.
 */
export function meanWaitUs(ratePerSecond: number, serviceUs: number, variation = 0): number {
  const load = utilisation(ratePerSecond, serviceUs);
  if (load >= 1) return Number.POSITIVE_INFINITY;
  return (load * serviceUs * (1 + variation)) / (2 * (1 - load));
}

/** Fraction of calls that exceed capacity and are lost, however long the queue. */
export function lossShare(ratePerSecond: number, serviceUs: number): number {
  return Math.max(0, 1 - 1 / utilisation(ratePerSecond, serviceUs));
}

/** Calls waiting after `afterUs` of overload, from an empty queue without a bound. */
export function backlogAfter(ratePerSecond: number, serviceUs: number, afterUs: number): number {
  return (Math.max(0, ratePerSecond - ceilingPerSecond(serviceUs)) * afterUs) / SECOND_US;
}
