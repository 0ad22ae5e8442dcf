/** The view of the Raft picture, which all Raft scenarios share. */

import type { Fault } from "../../../../analysis/faults/fault.ts";
import { type OutageWindow, readOutageWindow } from "../../../../analysis/faults/fault.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import type { Timeline } from "../../../../analysis/timeline/timeline.ts";
import { nodeName } from "../../../../engine/base/index.ts";
import { isDamaged, type Node } from "../../../../engine/kernel/index.ts";
import { serverStateOf } from "../../../../engine/otp/index.ts";
import { fieldOf } from "../../../../engine/world/faults/action.ts";
import { clusterNodes } from "../../../../engine/world/scenario.ts";
import type { LiveView } from "../../../../host/live-view.ts";
import { type Context, contextOf } from "../../../../host/raft-log/context.ts";
import { historyOf } from "../../../../host/raft-log/history.ts";
import {
  type DiskMemory,
  type Lane,
  membershipOf,
  readLane,
  timerOf,
} from "../../../../host/raft-log/reading.ts";
import { termsOf } from "../../../../host/raft-log/story.ts";
import { isServerHung } from "../../../../platform/foundation/consensus/index.ts";
import { readErrors } from "../../../../platform/foundation/errors/index.ts";
import type { Trainer } from "../scenarios/seven-trainers.ts";
import type { Leadership, RaftData, RaftServer } from "./raft-assigns.ts";
import { columnsOf, droppedOf, entryOf, firstOpenOf, termStartOf, unsafeOf, waitingOf } from "./raft-logs.ts";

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
