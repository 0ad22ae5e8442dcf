/** The decisions of the agents as sessions, under any protocol, and what they cost. */

import type { Node } from "#beam/kernel/index.ts";
import { median } from "#beam/numeric/index.ts";
import { readSessionTrace, SESSIONS_TRACED, type SessionTrace } from "../../coordination/index.ts";
import { type ProposalReading, readProposals } from "../readings/proposals.ts";

export interface SessionReading extends ProposalReading, SessionTrace {
  /** From opening to the end in the log; null while it is open. */
  readonly durationUs: number | null;
  readonly isDecided: boolean;
  /** The most messages that one participant received. */
  readonly fanIn: number;
}

const UNDECIDED: readonly ProposalReading["state"][] = ["open", "expired", "withdrawn", "stale"];

/** The newest sessions, newest first. */
export function readSessions(nodes: readonly Node[]): readonly SessionReading[] {
  return readProposals(nodes, SESSIONS_TRACED)
    .filter(({ votes }) => votes.length > 0)
    .map((proposal) => {
      const { number, state, openedUs, decidedUs } = proposal;
      const trace = readSessionTrace(nodes, number);
      const received = new Map<string, number>();
      for (const { to } of trace.messages) received.set(to, (received.get(to) ?? 0) + 1);
      return {
        ...proposal,
        ...trace,
        durationUs: openedUs === null || decidedUs === null ? null : decidedUs - openedUs,
        isDecided: !UNDECIDED.includes(state),
        fanIn: Math.max(0, ...received.values()),
      };
    });
}

/** Medians over the decided sessions; null without any. */
export interface SessionCosts {
  readonly decided: number;
  readonly expired: number;
  readonly decisionMs: number | null;
  readonly messages: number | null;
  readonly fanIn: number | null;
}

export function costsOf(sessions: readonly SessionReading[]): SessionCosts {
  const decided = sessions.filter(({ isDecided }) => isDecided);
  const traced = decided.filter(({ messages }) => messages.length > 0);
  const medianOf = (values: readonly number[]): number | null =>
    values.length === 0 ? null : Math.round(median(values));
  return {
    decided: decided.length,
    expired: sessions.filter(({ state }) => state === "expired").length,
    decisionMs: medianOf(
      decided.flatMap(({ durationUs }) => (durationUs === null ? [] : [durationUs / 1_000])),
    ),
    messages: medianOf(traced.map(({ messages }) => messages.length)),
    fanIn: medianOf(traced.map(({ fanIn }) => fanIn)),
  };
}
