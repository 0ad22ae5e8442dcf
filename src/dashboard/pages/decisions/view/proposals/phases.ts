/** The phases of a session: those that the coordinator has reported, and those that only the messages show. */

import { isByInterest } from "#analysis/narration/vote-wording.ts";
import type { Phase, TracedMessage } from "#mabeam/coordination/index.ts";
import { quorumSize } from "#mabeam/pbft/index.ts";
import type { SessionReading } from "#mabeam/platform/index.ts";
import type { ShownPhase } from "./assigns.ts";

/** Half the view timeout. A view-change message this soon after a new view is a late vote for that view. */
const LATE_VOTE_US = 250_000;

export function phasesOf(session: SessionReading): readonly ShownPhase[] {
  const { protocol, phases, messages, votes, openedUs, needed } = session;
  if (protocol === "majority") {
    const startUs = openedUs ?? messages[0]?.sentUs ?? 0;
    // Between interests, the cast votes in favour do not tell the verdict.
    if (isByInterest(session.byInterest)) return [{ label: "Vote", startUs }];
    return [counted({ label: "Vote", startUs, reached: session.for, needed, unit: "in favour" })];
  }
  const reported = phases.flatMap((phase) =>
    phase.label === "Agreement" ? requestAndReply(phase, messages) : counted(phase),
  );
  return [...reported, ...amongReplicas(messages, quorumSize(votes.length))].sort(
    (a, b) => a.startUs - b.startUs,
  );
}

function counted({ label, startUs, reached, needed, unit }: Phase): ShownPhase {
  // `needed` is the least weight above half, which gives the total to within one part in thousands.
  const text =
    unit === "weight in favour"
      ? `${((100 * reached) / (2 * needed - 1)).toFixed(1)}% of the weight in favour, over 50% needed`
      : `${reached} ${unit}, ${needed} needed`;
  return { label, startUs, quorum: { reached, needed, text } };
}

/** The coordinator sees PBFT as one phase, which encloses those among the replicas. */
function requestAndReply(phase: Phase, messages: readonly TracedMessage[]): readonly ShownPhase[] {
  const request = { label: "Request", startUs: phase.startUs };
  const reply = messages.find(({ kind, sentUs }) => kind === "reply" && sentUs >= phase.startUs);
  return reply === undefined
    ? [request]
    : [request, counted({ ...phase, label: "Reply", startUs: reply.sentUs })];
}

/** The trace has no view numbers, so a view begins with the first new-view message of each primary. */
function amongReplicas(messages: readonly TracedMessage[], quorum: number): readonly ShownPhase[] {
  const newViews = new Map<string, number>();
  for (const { kind, from, sentUs } of messages)
    if (kind === "new-view" && !newViews.has(from)) newViews.set(from, sentUs);
  const startsUs = [0, ...newViews.values()];
  return startsUs.flatMap((fromUs, at) => {
    const untilUs = startsUs[at + 1] ?? Number.POSITIVE_INFINITY;
    const preparedUs =
      messages.find(({ kind, sentUs }) => kind === "prepare" && sentUs >= fromUs)?.sentUs ?? untilUs;
    const phase = (label: string, needed?: number, afterUs = 0): readonly ShownPhase[] => {
      const wanted = label.toLowerCase().replace(" ", "-");
      const sent = messages.filter(
        ({ kind, sentUs }) => kind === wanted && sentUs >= fromUs + afterUs && sentUs < untilUs,
      );
      // A colluder commits before anybody has prepared. That does not begin the phase.
      const first = sent.find(({ sentUs }) => wanted !== "commit" || sentUs > preparedUs);
      if (first === undefined) return [];
      const reached = new Set(sent.map(({ from }) => from)).size;
      const count = needed !== undefined && {
        quorum: { reached, needed, text: `${reached} sent, ${needed} must match` },
      };
      return [{ label, startUs: first.sentUs, ...count }];
    };
    return [
      ...phase("New view"),
      ...phase("Pre-prepare"),
      ...phase("Prepare", quorum - 1),
      ...phase("Commit", quorum),
      ...phase("View change", quorum, LATE_VOTE_US),
    ];
  });
}
