/**
 * Guarded rollout: once a change is active, agents send health reports, and a rule over those reports decides whether
 * to keep the change or roll it back.
 *
 * Invariants
 * - The verdict is a pure function of the log, and monotone: a complaint is never withdrawn.
 * - Only reports from the frozen electorate count, and each counts once.
 */

import type { AgentRecord } from "./replicated-state.ts";
import type { Elector } from "./voting-rule.ts";

export type Guard = {
  /** A report above this is a complaint. Same unit as `HealthReport.metric`. */
  readonly limit: number;
  /** The change is rolled back once this many agents have complained. */
  readonly complaints: number;
  /** The number of reports per agent after which the window closes and the change is kept. */
  readonly reports: number;
};

export type HealthReport = {
  readonly agent: string;
  readonly incarnation: number;
  /** Number of the report within the window, from 1. */
  readonly report: number;
  /** The increase in training loss since the switch, in millionths of a nat. Positive is worse. */
  readonly metric: number;
  readonly index: number;
};

export type Probation = "watching" | "passed" | "failed";

const VERDICTS = { watching: undefined, passed: "good", failed: "bad" } as const;

export interface Watched {
  readonly probation?: Probation;
  readonly guard: Guard | null;
  readonly health: readonly HealthReport[];
  readonly electorate: readonly Elector[];
}

/** Returns `bad` if the change must be rolled back, `good` if the window closed without that, and undefined until then. */
export function guardVerdict(
  { guard, health, electorate, probation }: Watched,
  up: readonly AgentRecord[],
): "bad" | "good" | undefined {
  if (probation !== undefined) return VERDICTS[probation];
  if (guard === null) return "good";
  if (complainersOf(guard, health).length >= guard.complaints) return "bad";
  const isWaitedFor = ({ agent, incarnation }: Elector): boolean =>
    up.some((one) => one.agent === agent && one.incarnation === incarnation) &&
    health.filter((report) => report.agent === agent).length < guard.reports;
  return electorate.some(isWaitedFor) ? undefined : "good";
}

/** Agents that reported a metric above the limit, in order of their first complaint. */
export function complainersOf(guard: Guard, health: readonly HealthReport[]): readonly string[] {
  return Array.from(new Set(health.filter(({ metric }) => metric > guard.limit).map(({ agent }) => agent)));
}
