/** What the latest fault did to the Raft log: who was elected, which vote went on, and which entries were overwritten. */

import { eventIdText } from "../../../analysis/narration/why.ts";
import type { Election } from "../../../analysis/run/elections.ts";
import type { InputNote } from "../../../analysis/run/input-note.ts";
import { nodeName } from "../../../engine/base/index.ts";
import type { Context } from "../../../host/raft-log/context.ts";
import type { Lane } from "../../../host/raft-log/reading.ts";
import { outageWindowOf } from "../../../host/views/outages.ts";
import { OPEN_MAX } from "../../../platform/foundation/consensus/index.ts";
import type { Proposal } from "../../../platform/mabeam/variables/index.ts";
import type { InterruptedVote, LogServer, LogStory } from "./consensus-assigns.ts";
import { termAt } from "./consensus-columns.ts";

export interface Fault extends Pick<LogStory, "kind" | "nodes"> {
  readonly note: InputNote;
  readonly toUs: number | null;
}

/** An election that a short fault has set off ends within this time of the repair. */
const ELECTION_US = 2_000_000;
const ELECTION_ORDERS: readonly string[] = ["campaign", "transfer_leadership"];

/** Of nodes, links or the leader's Raft process. */
function latestInjected({ run }: Context): Fault | undefined {
  const outage = outageWindowOf(run, run.world.nowUs).outages.findLast(({ kind }) => kind !== "killed");
  const ofProcess = run.notes.findLast(
    ({ isLeaderProcess, record }) =>
      isLeaderProcess && /^(kill|hang|suspend)_process$/.test(record.action.kind),
  );
  if (ofProcess !== undefined && ofProcess.record.atUs > (outage?.fromUs ?? -1)) {
    const kind = ofProcess.killed ? "killed" : "hung";
    return { kind, nodes: [nodeName(ofProcess.leaderNode ?? 0)], note: ofProcess, toUs: null };
  }
  const note = run.notes.find(({ record }) => record.atUs === outage?.fromUs);
  return outage && note && { kind: outage.kind, nodes: outage.nodes, note, toUs: outage.toUs };
}

/** A kill stops its whole node if it hits the root supervisor, or escalates to it. */
function latestHalt({ run: { world, notes } }: Context): Fault | undefined {
  const changes = world.outages.items.filter(({ peer }) => peer === null);
  const down = changes.findLast(({ isOver }) => !isOver);
  const note = down && notes.findLast(({ record }) => record.atUs <= down.atUs);
  if (down === undefined || note?.killed?.node !== down.node) return undefined;
  if (down.atUs - note.record.atUs > ELECTION_US) return undefined;
  const back = changes.find(({ node, atUs, isOver }) => isOver && node === down.node && atUs > down.atUs);
  return { kind: "crashed", nodes: [nodeName(down.node)], note, toUs: back?.atUs ?? null };
}

export function latestFault(context: Context): Fault | undefined {
  const [injected, halt] = [latestInjected(context), latestHalt(context)];
  return halt !== undefined && halt.note.number >= (injected?.note.number ?? 0) ? halt : injected;
}

function outcomeOf({ transitions }: Proposal): InterruptedVote["outcome"] {
  const state = transitions[1]?.state ?? "open";
  return state === "open" || state === "accepted" || state === "rejected" ? state : "undecided";
}

/** Whether the fault, or a repair, explains why the leader fell silent. */
function isCauseOf(
  { run }: Context,
  { kind, nodes, note, toUs }: Fault,
  { atUs, heardUs }: Election,
): boolean {
  const fromUs = note.record.atUs;
  const isAtOnce = heardUs <= fromUs + ELECTION_US;
  const isOfLeader = note.leaderNode === undefined || nodes.includes(nodeName(note.leaderNode));
  if (isAtOnce && isOfLeader && kind !== "cut off") return true;
  const isJustBefore = (us: number | null): boolean =>
    us !== null && us > fromUs && us <= atUs && atUs - us <= ELECTION_US;
  if (
    run.notes.some(({ record }) => ELECTION_ORDERS.includes(record.action.kind) && isJustBefore(record.atUs))
  )
    return false;
  // A follower that stops deposes the leader only with the majority, and then the election waits for a repair.
  if (kind === "link flaps" || (isAtOnce && kind !== "crashed" && kind !== "paused")) return true;
  const isRepaired =
    isJustBefore(toUs) || run.world.outages.items.some((one) => one.isOver && isJustBefore(one.atUs));
  return (
    isRepaired ||
    (isAtOnce &&
      run.notes.some(({ record }) => record.action.kind === "resume_node" && isJustBefore(record.atUs)))
  );
}

/** Null once the leader has changed for another reason. */
export function storyOf(context: Context, fault: Fault, proposals: readonly Proposal[]): LogStory | null {
  const { kind, nodes, note, toUs } = fault;
  const { run, situation } = context;
  const { atUs } = note.record;
  const elected = run.elections.find(
    (one) => one.atUs > atUs && one.atUs <= (toUs ?? one.atUs) + ELECTION_US,
  );
  if (elected !== undefined && !isCauseOf(context, fault, elected)) return null;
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
    kind,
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
    vote: isLost && vote ? { id: vote.id, outcome: outcomeOf(vote) } : null,
  };
}

/** Entries that are gone are known from the notes of the fault and its repair, which list what was not committed then. */
export function compareWithLeader(
  context: Context,
  lane: Lane,
  fault: Fault | undefined,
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
