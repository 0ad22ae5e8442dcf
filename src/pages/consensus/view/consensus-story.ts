/** What the latest fault did to the Raft log: who was elected, which vote went on, and which entries were overwritten. */

import { joinFaults } from "../../../analysis/faults/fault.ts";
import { findElection, type LeaderFault } from "../../../analysis/faults/repairs.ts";
import { eventIdText } from "../../../analysis/narration/why.ts";
import { nodeName } from "../../../engine/base/index.ts";
import type { Context } from "../../../host/raft-log/context.ts";
import type { Lane } from "../../../host/raft-log/reading.ts";
import { OPEN_MAX } from "../../../platform/foundation/consensus/index.ts";
import type { Proposal } from "../../../platform/mabeam/variables/index.ts";
import type { InterruptedVote, LogServer, LogStory } from "./consensus-assigns.ts";
import { termAt } from "./consensus-columns.ts";

/** A kill stops its whole node within this time if it hits the root supervisor, or escalates to it. */
const HALT_US = 2_000_000;

/** The newest fault of nodes, links or the leader's Raft process. */
export function latestFault({ run: { world, notes, faults } }: Context): LeaderFault | undefined {
  const downtimes = world.outages.items.filter(({ peer }) => peer === null);
  for (const fault of joinFaults(faults).toReversed()) {
    const { effect, nodes, input, fromUs } = fault;
    const note = notes.findLast(({ number }) => number === input);
    if (note === undefined || /^(impair|strain|byzantine)$/.test(effect)) continue;
    if (fault.pid === null) return { ...fault, note };
    const [down, back] = downtimes.filter(
      ({ node, atUs }) => nodes.includes(nodeName(node)) && atUs >= fromUs,
    );
    if (effect === "kill" && down?.inputSeq === 0 && down.atUs - fromUs <= HALT_US)
      return { effect: "crash", nodes, note, toUs: back?.atUs ?? null };
    if (note.isLeaderProcess) return { effect, nodes, note, toUs: null };
  }
  return undefined;
}

export function readVoteOutcome({ transitions }: Proposal): InterruptedVote["outcome"] {
  const state = transitions[1]?.state ?? "open";
  return state === "open" || state === "accepted" || state === "rejected" ? state : "undecided";
}

/** Null once the leader has changed for another reason. */
export function storyOf(
  context: Context,
  fault: LeaderFault,
  proposals: readonly Proposal[],
): LogStory | null {
  const { effect, nodes, note, toUs } = fault;
  const { run, situation } = context;
  const { atUs } = note.record;
  const elected = findElection(run, fault);
  if (elected?.isCaused === false) return null;
  const isLost = elected !== undefined || situation.quorum?.state !== "committing";
  // A proposal that was overwritten and sent again has its entry in the new term.
  const inherited = Math.min(note.lastIndex, (elected?.firstIndex ?? Number.POSITIVE_INFINITY) - 1);
  const vote = proposals.findLast(
    ({ transitions: [opened, decided] }) =>
      opened !== undefined &&
      opened.index <= inherited &&
      (decided === undefined || decided.index > Math.max(note.committed, opened.index)),
  );
  return {
    atUs,
    effect,
    nodes,
    isOver: toUs !== null,
    lostLeader: isLost && note.leaderNode !== undefined ? nodeName(note.leaderNode) : null,
    election: elected
      ? {
          leader: nodeName(elected.leader),
          afterUs: elected.atUs - atUs,
          event: eventIdText(elected.leader, elected.seq),
          firstIndex: elected.firstIndex,
          hasAllCommitted: elected.firstIndex > note.committed,
        }
      : null,
    vote: isLost && vote ? { id: vote.id, outcome: readVoteOutcome(vote) } : null,
  };
}

/** Entries that are gone are known from the notes of the fault and its repair, which list what was not committed then. */
export function compareWithLeader(
  context: Context,
  lane: Lane,
  fault: LeaderFault | undefined,
): Pick<LogServer, "matchIndex" | "stale"> {
  const conflicts = (index: number, term: number | undefined): boolean =>
    (termAt(context, index) ?? term) !== term;
  const shared = Math.min(lane.lastIndex, Math.max(context.committed, context.reference?.lastIndex ?? 0));
  let matchIndex = shared;
  while (matchIndex > lane.baseIndex && conflicts(matchIndex, lane.entryAt(matchIndex)?.term)) matchIndex--;
  if (matchIndex < shared)
    return {
      matchIndex,
      stale: {
        from: matchIndex + 1,
        count: lane.lastIndex - matchIndex,
        mayBeMore: false,
        isOverwritten: false,
      },
    };
  const { notes } = context.run;
  const [stale = null] = notes
    .slice(fault === undefined ? notes.length : notes.lastIndexOf(fault.note))
    .flatMap(({ open }) => {
      const own = open.filter(({ nodes }) => nodes.includes(lane.node.index));
      const first = own.findIndex(({ index, term }) => conflicts(index, term));
      const from = own[first]?.index;
      return from === undefined
        ? []
        : { from, count: own.length - first, mayBeMore: own.length === OPEN_MAX, isOverwritten: true };
    })
    .sort((a, b) => b.count - a.count);
  return { matchIndex, stale };
}
