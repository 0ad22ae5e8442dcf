/** What the latest faults did to the Raft log: who was elected, which vote went on, and which entries were overwritten. */

import { type Fault, joinFaults, nameNodes } from "#analysis/faults/fault.ts";
import { ELECTION_US, findElection, type LeaderFault } from "#analysis/faults/repairs.ts";
import { eventIdText } from "#analysis/narration/why.ts";
import { nodeName } from "#beam/base/index.ts";
import { OPEN_MAX } from "#foundation/consensus/index.ts";
import type { Proposal } from "#mabeam/variables/index.ts";
import type { Context } from "#worker/views/raft-log/context.ts";
import type { Lane } from "#worker/views/raft-log/reading.ts";
import type { InterruptedVote, LogServer, LogStory } from "./consensus-assigns.ts";
import { termAt } from "./consensus-columns.ts";

/** A kill stops its whole node within this time if it hits the root supervisor, or escalates to it. */
const HALT_US = 2_000_000;

export type LogFault = LeaderFault & Pick<Fault, "label" | "fromUs" | "links">;

/** The faults of nodes, links and the leader's Raft process, oldest first. */
function listLogFaults({ run: { world, notes, faults } }: Context): readonly LogFault[] {
  const downtimes = world.outages.items.filter(({ peer }) => peer === null);
  return joinFaults(faults).flatMap((fault): LogFault | [] => {
    const { effect, nodes, input, fromUs } = fault;
    const note = notes.findLast(({ number }) => number === input);
    if (note === undefined || /^(impair|strain|byzantine)$/.test(effect)) return [];
    if (fault.pid === null) return { ...fault, note };
    const [down, back] = downtimes.filter(
      ({ node, atUs }) => nodes.includes(nodeName(node)) && atUs >= fromUs,
    );
    if (effect === "kill" && down?.inputSeq === 0 && down.atUs - fromUs <= HALT_US)
      return { ...fault, note, effect: "crash", label: `${nameNodes(nodes)} down`, toUs: back?.atUs ?? null };
    return note.isLeaderProcess ? { ...fault, note } : [];
  });
}

/** Until when an election can follow from these faults. */
function findCalmUs(faults: readonly LogFault[]): number {
  return Math.max(...faults.map(({ toUs }) => toUs ?? Infinity)) + ELECTION_US;
}

/** The newest fault and all that overlap with it, directly or through others; oldest first. */
export function listLatestFaults(context: Context): readonly LogFault[] {
  let group: LogFault[] = [];
  for (const fault of listLogFaults(context))
    if (fault.fromUs < findCalmUs(group)) group.push(fault);
    else group = [fault];
  return group;
}

export function readVoteOutcome({ transitions }: Proposal): InterruptedVote["outcome"] {
  const state = transitions[1]?.state ?? "open";
  return state === "open" || state === "accepted" || state === "rejected" ? state : "undecided";
}

/** Null without a fault, and once the leader has changed for another reason. */
export function storyOf(
  context: Context,
  faults: readonly LogFault[],
  proposals: readonly Proposal[],
): LogStory | null {
  const [first, fault] = [faults[0], faults.at(-1)];
  if (first === undefined || fault === undefined) return null;
  const { effect, nodes, note, toUs } = fault;
  const { run, situation } = context;
  const { atUs } = note.record;
  const elected = findElection(run, fault);
  const elections = run.elections.filter((one) => one.atUs > first.note.record.atUs);
  const newest = elections.at(-1);
  if ((newest?.atUs ?? 0) > findCalmUs(faults) || (fault === first && elected?.isCaused === false))
    return null;
  const hasAllCommitted = elections.every((one) =>
    faults.every(({ note }) => note.record.atUs >= one.atUs || one.firstIndex > note.committed),
  );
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
    linkCount: fault.links.length,
    isOver: toUs !== null && effect !== "kill",
    lostLeader: isLost && note.leaderNode !== undefined ? nodeName(note.leaderNode) : null,
    overlap:
      faults.length > 1 || elections.length > 1
        ? {
            faults: faults.map(({ label, fromUs, toUs }) => ({ label, fromUs, toUs })),
            elections: elections.map((one) => ({ leader: nodeName(one.leader), atUs: one.atUs })),
          }
        : null,
    election: newest
      ? {
          leader: nodeName(newest.leader),
          afterUs: newest.atUs - atUs,
          event: eventIdText(newest.leader, newest.seq),
          firstIndex: newest.firstIndex,
          hasAllCommitted,
        }
      : null,
    vote: isLost && vote ? { id: vote.id, outcome: readVoteOutcome(vote) } : null,
  };
}

/** Entries that are gone are known from the notes since the first fault, which list what was not committed then. */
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
