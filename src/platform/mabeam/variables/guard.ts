/**
 * Guarded roll-out: after a change is active, agents report how they do with it, and a rule over these reports says
 * whether the change may stay.
 *
 * Invariants
 * - The verdict is a pure function of the log, and monotone: what has once been complained about stays complained about.
 * - Only members of the frozen electorate are heard, and each report counts once.
 */

import type { AgentRecord } from "./replicated-state.ts";
import type { Elector } from "./voting-rule.ts";

export type Guard = {
  /** A report above this is a complaint. Same unit as `HealthReport.metric`. */
  readonly limit: number;
  /** So many agents that have complained take the change back. */
  readonly complaints: number;
  /** Reports of each agent after which the window closes and the change may stay. */
  readonly reports: number;
};

export type HealthReport = {
  readonly agent: string;
  readonly incarnation: number;
  /** Number of the report within the window, from 1. */
  readonly report: number;
  /** Training loss above that before the switch, in millionths of a nat: positive is worse. */
  readonly metric: number;
  readonly index: number;
};

export interface Watched {
  readonly guard: Guard | null;
  readonly health: readonly HealthReport[];
  readonly electorate: readonly Elector[];
}

/** `bad`: it has to be taken back. `good`: the window is over without that. Undefined: not known yet. */
export function guardVerdict(
  { guard, health, electorate }: Watched,
  up: readonly AgentRecord[],
): "bad" | "good" | undefined {
  if (guard === null) return "good";
  if (complainersOf(guard, health).length >= guard.complaints) return "bad";
  const isWaitedFor = ({ agent, incarnation }: Elector): boolean =>
    up.some((one) => one.agent === agent && one.incarnation === incarnation) &&
    health.filter((report) => report.agent === agent).length < guard.reports;
  return electorate.some(isWaitedFor) ? undefined : "good";
}

/** Agents that have reported to do worse than the limit, in order of their first complaint. */
export function complainersOf(guard: Guard, health: readonly HealthReport[]): readonly string[] {
  return Array.from(new Set(health.filter(({ metric }) => metric > guard.limit).map(({ agent }) => agent)));
}
