/** The view of the Raft picture, which all Raft scenarios share. */

import { type Fault, type OutageWindow, readOutageWindow } from "#analysis/faults/fault.ts";
import type { InputNote } from "#analysis/run/input-note.ts";
import type { Run } from "#analysis/run/run.ts";
import type { Timeline } from "#analysis/timeline/timeline.ts";
import { nodeName } from "#beam/base/index.ts";
import { isDamaged, isTagged, type Node, type Term } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import { fieldOf } from "#beam/world/faults/action.ts";
import { clusterNodes } from "#beam/world/scenario.ts";
import { isServerHung } from "#foundation/consensus/index.ts";
import { readErrors } from "#foundation/errors/index.ts";
import type { LiveView } from "#worker/live-view.ts";
import { type Context, contextOf } from "#worker/views/raft-log/context.ts";
import { historyOf } from "#worker/views/raft-log/history.ts";
import {
  type DiskMemory,
  type Lane,
  membershipOf,
  readLane,
  timerOf,
} from "#worker/views/raft-log/reading.ts";
import { termsOf } from "#worker/views/raft-log/story.ts";
import type { Trainer } from "../scenarios/seven-trainers.ts";
import {
  type Leadership,
  LOG_COLUMNS,
  type RaftData,
  type RaftEntry,
  type RaftServer,
} from "./raft-assigns.ts";

const WINDOW_US = 3_000_000;
const NOTES_MAX = 16;

export function createRaftView(): LiveView<"raft"> {
  const disks: DiskMemory = new Map();
  return {
    name: "raft",
    render(run, _driving, _params, timeline) {
      if (!hasRaft(run)) return { data: null };
      const lanes = clusterNodes(run.world).map((node) => readLane(node, disks));
      return { data: raftDataOf(run, lanes, timeline) };
    },
  };
}

export function hasRaft({ world }: Run): boolean {
  return world.scenario.checkers.some(({ id }) => id.startsWith("raft_"));
}

export function raftDataOf(run: Run, lanes: readonly Lane[], timeline: Timeline | undefined): RaftData {
  const context = contextOf(run, lanes, historyOf(run, timeline));
  const { quorum, configuration, term } = context.situation;
  const window = readOutageWindow(run, WINDOW_US);
  const notes = run.notes.slice(-NOTES_MAX).filter(({ record }) => record.atUs >= window.fromUs);
  const needed = Math.floor(configuration.voters.length / 2) + 1;
  const unsafe = run.checks.firstViolation === undefined ? null : unsafeOf(lanes, needed);
  const sinceOutage = sinceOutageOf(context, window);
  const dropped = lanes.map((lane) => droppedOf(lanes, lane, notes));
  const marked = [unsafe ?? [], ...dropped].flat().map(({ index }) => index);
  const last = Math.max(...lanes.map(({ lastIndex }) => lastIndex));
  const columns = columnsOf(focusOf(context, marked, sinceOutage), last);
  const { main, groups } = groupsOf(context);
  return {
    ...window,
    servers: lanes.map((lane, node) => ({
      ...serverOf(context, lane),
      isApart: main.length > 0 && !main.includes(node),
      entries: columns.map((index) => (index === null ? null : entryOf(lanes, lane, index, unsafe))),
      dropped: dropped[node] ?? [],
      hasTornWrite: hasTornWrite(
        lane.node,
        run.faults.filter(({ fromUs }) => fromUs >= window.fromUs),
      ),
    })),
    columns,
    state: quorum?.state ?? (window.outages.length === 0 ? "electing" : "lost"),
    leader: quorum?.state === "committing" ? nodeName(quorum.centre) : null,
    term,
    voters: configuration.voters.length,
    needed,
    hasSmallQuorum: run.world.defects.includes("raft_small_quorum"),
    groups,
    committed: context.committed,
    leaderships: leadershipsOf(context, window),
    sinceOutage,
    unsafe,
  };
}

/** The earliest index worth seeing: a marked entry, the end of a member's committed entries, or a change of term or voters. */
function focusOf(context: Context, marked: readonly number[], sinceOutage: RaftData["sinceOutage"]): number {
  const { lanes, reference, situation } = context;
  const members = lanes.filter(({ node }) => membershipOf(situation.configuration, node.index) !== "none");
  const isNewTerm = reference !== undefined && sinceOutage !== null && situation.term > sinceOutage.term;
  const changes = [
    isNewTerm ? termStartOf(reference, situation.term) : 0,
    (reference?.raft?.configurationIndex ?? 0) - 1,
  ].filter((index) => index > (reference?.baseIndex ?? 0) + 1);
  return Math.min(...marked, ...members.map((lane) => firstOpenOf(lanes, lane)), ...changes);
}

function isRunning(node: Node | undefined): boolean {
  return node?.up === true && !node.paused && !isServerHung(node);
}

/** `main` is the group that has a quorum, or else the largest. */
function groupsOf({ lanes, situation: { network, quorum } }: Context): {
  readonly main: readonly number[];
  readonly groups: number;
} {
  const running = lanes.flatMap(({ node }) => (isRunning(node) ? node.index : []));
  const islands = network.islands((index) => running.includes(index));
  const centre = running.find((index) => index === quorum?.centre) ?? running[0] ?? -1;
  return {
    main: running.filter((index) => islands[index] === islands[centre]),
    groups: new Set(running.map((index) => islands[index])).size,
  };
}

function serverOf(
  { run, lanes, situation }: Context,
  lane: Lane,
): Omit<RaftServer, "isApart" | "entries" | "dropped" | "hasTornWrite"> {
  const { node, raft, term, votedFor } = lane;
  const { network, nowUs } = run.world;
  const membership = membershipOf(situation.configuration, node.index);
  const isVoting = isRunning(node) && (membership === "voter" || membership === "outgoing");
  const timer = isVoting && raft?.role.kind !== "leader" ? timerOf(lane) : null;
  const follows = raft?.role.kind === "follower" ? (raft.role.leader ?? null) : null;
  const founders = lanes.find((one) => one.raft !== undefined)?.raft?.config.members;
  return {
    name: node.name,
    status: isRunning(node) ? "up" : node.up ? "paused" : "down",
    role: raft?.role.kind ?? "unknown",
    term,
    membership,
    isFounder: founders?.includes(node.index) ?? true,
    follows: follows === null ? null : nodeName(follows),
    votedFor: votedFor === null ? null : nodeName(votedFor),
    cannotReach: lanes.flatMap((to) => (network.isCutOneWay(node.index, to.node.index) ? to.node.name : [])),
    timeoutShare: timer && Math.round(20 * (1 - (timer.dueUs - nowUs) / timer.spanUs)) / 20,
    lastIndex: lane.lastIndex,
    waiting: waitingOf(lanes, lane),
    batchSize: batchSizeOn(node),
  };
}

/** The record is on the disk until the node restarts, and then its server reports it. */
function hasTornWrite(node: Node, faults: readonly Fault[]): boolean {
  const crash = faults.findLast(({ effect, nodes }) => effect === "crash" && nodes.includes(node.name));
  if (crash === undefined || fieldOf(crash.action, "storage") !== "torn") return false;
  if (!node.up) return [...node.disk.files.values()].some(isDamaged);
  return readErrors([node]).some(({ type, atUs }) => type === "data_corruption" && atUs >= crash.fromUs);
}

function batchSizeOn(node: Node): number | null {
  const pid = node.up ? node.names.get("variables") : undefined;
  const process = pid === undefined ? undefined : node.find(pid);
  const server = process === undefined ? undefined : serverStateOf(process);
  if (server?.module !== "trainer") return null;
  const { steps, size } = server.state as Trainer;
  return steps.at(-1)?.[1] ?? size;
}

function sinceOutageOf(
  { run, reference, situation, committed }: Context,
  { outages }: OutageWindow,
): RaftData["sinceOutage"] {
  const note = run.notes.findLast(({ record }) => record.atUs === outages.at(-1)?.fromUs);
  if (note === undefined || reference === undefined) return null;
  // A new leader may have overwritten the end of the longest log, so its entries are counted from the start of its term.
  const isNewTerm = situation.term > note.term;
  const before = isNewTerm
    ? Math.min(note.lastIndex, termStartOf(reference, note.term + 1) - 1)
    : note.lastIndex;
  return {
    leader: note.leaderNode === undefined ? null : nodeName(note.leaderNode),
    term: note.term,
    committedBefore: note.committed,
    committedSince: Math.max(0, committed - before),
  };
}

/** A leader that has not yet heard of its successor is drawn only until that one's election. */
function leadershipsOf(context: Context, { fromUs, nowUs }: OutageWindow): readonly Leadership[] {
  const won = termsOf(context).flatMap(({ leader, term, electedUs, untilUs }) =>
    leader === null || electedUs === null ? [] : { leader, term, fromUs: electedUs, toUs: untilUs ?? nowUs },
  );
  return won
    .map((one, i) => ({ ...one, toUs: Math.min(one.toUs, won[i + 1]?.fromUs ?? nowUs) }))
    .filter(({ toUs }) => toUs > fromUs);
}

// Compares the servers' logs, and chooses the few indexes at which they tell what has happened.

/** Columns before the first difference, and for the newest entries. */
const [LEAD_IN, TAIL] = [2, 3];
/** How far back from the end of a log a committed entry with too few copies is looked for. */
const UNSAFE_WITHIN = 64;

function holdersOf(lanes: readonly Lane[], index: number, term: number): readonly Lane[] {
  return lanes.filter((lane) => lane.entryAt(index)?.term === term);
}

function isCommitted(lanes: readonly Lane[], index: number, term: number): boolean {
  return holdersOf(lanes, index, term).some(({ commitIndex }) => commitIndex >= index);
}

/** The index after the last committed entry of this log. */
function firstOpenOf(lanes: readonly Lane[], lane: Lane): number {
  for (let index = Math.max(lane.commitIndex, lane.baseIndex) + 1; ; index++) {
    const entry = lane.entryAt(index);
    if (entry === undefined || !isCommitted(lanes, index, entry.term)) return index;
  }
}

function waitingOf(lanes: readonly Lane[], lane: Lane): RaftServer["waiting"] {
  const index = firstOpenOf(lanes, lane);
  const term = lane.entryAt(index)?.term;
  if (term === undefined) return null;
  return { count: lane.lastIndex - index + 1, term, copies: holdersOf(lanes, index, term).length };
}

/** A note records the uncommitted entries at its input. Those that a log has lost since were overwritten or torn. */
function droppedOf(lanes: readonly Lane[], lane: Lane, notes: readonly InputNote[]): RaftServer["dropped"] {
  const dropped = new Map<number, RaftServer["dropped"][number]>();
  const noted = notes.flatMap(({ open }) =>
    open.map((one) => ({ ...one, wasOfOldTerm: open.some(({ term }) => term > one.term) })),
  );
  for (const { index, term, nodes, wasOfOldTerm } of noted) {
    const isGone = index > lane.baseIndex && lane.entryAt(index)?.term !== term;
    if (isGone && nodes.includes(lane.node.index) && !isCommitted(lanes, index, term))
      dropped.set(index, {
        index,
        term,
        wasOfOldTerm,
        copies: Math.max(nodes.length, dropped.get(index)?.copies ?? 0),
      });
  }
  return [...dropped.values()].sort((a, b) => a.index - b.index);
}

function unsafeOf(lanes: readonly Lane[], needed: number): RaftData["unsafe"] {
  for (const { commitIndex, entryAt } of lanes)
    for (let index = commitIndex; index > commitIndex - UNSAFE_WITHIN; index--) {
      const term = entryAt(index)?.term;
      if (term === undefined) break;
      const holders = lanes.filter((lane) => lane.baseIndex >= index || lane.entryAt(index)?.term === term);
      if (holders.length < needed) return { index, holders: holders.map(({ node }) => node.name) };
    }
  return null;
}

/** The first index of `term` in this log, or of what a snapshot has left of that term. */
function termStartOf({ entryAt, baseIndex, lastIndex }: Lane, term: number): number {
  let [low, high] = [baseIndex + 1, lastIndex + 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((entryAt(middle)?.term ?? 0) >= term) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** The newest entries. If `focus` is too far back to be among them, those around it come first. Null stands for entries left out. */
function columnsOf(focus: number, last: number): RaftData["columns"] {
  const range = (from: number, length: number): number[] => Array.from({ length }, (_, i) => from + i);
  if (last <= LOG_COLUMNS) return range(1, LOG_COLUMNS);
  const from = Math.max(1, focus - LEAD_IN);
  if (last - from < LOG_COLUMNS - 1) return [null, ...range(last - LOG_COLUMNS + 2, LOG_COLUMNS - 1)];
  const before = from > 1 ? [null] : [];
  const shown = LOG_COLUMNS - before.length - 1 - TAIL;
  return [...before, ...range(from, shown), null, ...range(last - TAIL + 1, TAIL)];
}

function entryOf(
  lanes: readonly Lane[],
  lane: Lane,
  index: number,
  unsafe: RaftData["unsafe"],
): RaftEntry | null {
  if (index <= lane.baseIndex) return { term: null, state: "committed", isChange: false };
  const entry = lane.entryAt(index);
  if (entry === undefined) return null;
  const isUnsafe = unsafe?.index === index && unsafe.holders.includes(lane.node.name);
  return {
    term: entry.term,
    state: isUnsafe ? "unsafe" : isCommitted(lanes, index, entry.term) ? "committed" : "uncommitted",
    isChange: entry.kind === "configuration" || isTagged(entry.command as Term, "change"),
  };
}
