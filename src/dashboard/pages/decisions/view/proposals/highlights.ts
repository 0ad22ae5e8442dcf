/** Finds the proposals that followed a join or had a failover. */

import { pluralize } from "#beam/base/index.ts";
import type { SessionReading } from "#mabeam/platform/index.ts";
import type { Highlight } from "./assigns.ts";

const HIGHLIGHTS_MAX = 4;
/** Less than anybody waits for a representative, and more than delegating down all levels takes. */
const FIRST_ATTEMPT_US = 500_000;

/** The agents that were made representatives because the first ones did not report. */
export function successorsIn(messages: SessionReading["messages"]): readonly string[] {
  const delegations = messages.filter(({ kind }) => kind === "delegate");
  const successors = delegations.filter((one) => {
    const first = delegations.filter(({ from }) => from === one.from);
    const untilUs = (first[0]?.sentUs ?? 0) + FIRST_ATTEMPT_US;
    return !first.some(({ to, sentUs }) => to === one.to && sentUs < untilUs);
  });
  return [...new Set(successors.map(({ to }) => to))];
}

/** `sessions` are newest first; the result is oldest first. */
export function highlightsOf(
  sessions: readonly SessionReading[],
  agentsAtStart: number,
): readonly Highlight[] {
  const all = sessions.flatMap(({ number, votes, messages }, at) => {
    const before = sessions[at + 1]?.votes.length ?? (number === 1 ? agentsAtStart : votes.length);
    const successors = successorsIn(messages).length;
    if (successors > 0)
      return {
        number,
        text: `${pluralize(successors, "representative")} replaced`,
      };
    return votes.length > before ? { number, text: `voters grew from ${before} to ${votes.length}` } : [];
  });
  return all.slice(0, HIGHLIGHTS_MAX).reverse();
}
