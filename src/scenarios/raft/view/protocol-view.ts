/** The view of Raft's messages. It reads them from the network's flights, so it shows only what the servers have sent. */

import type { Run } from "#analysis/run/run.ts";
import { nodeName } from "#beam/base/index.ts";
import { EVENT_KIND, isTagged, type Term } from "#beam/kernel/index.ts";
import { isNamed } from "#beam/world/domain-log.ts";
import type { Flight } from "#beam/world/flights.ts";
import { clusterNodes } from "#beam/world/scenario.ts";
import type { RaftMessage } from "#foundation/consensus/index.ts";
import type { LiveView } from "#worker/live-view.ts";
import { faultsNow, nextEventUs } from "#worker/views/instant.ts";
import { type DiskMemory, type Lane, raftMessageIn, readLane } from "#worker/views/raft-log/reading.ts";
import {
  type Content,
  PROTOCOL_COLUMNS,
  type ProtocolEntry,
  type ProtocolMessage,
  type ProtocolRow,
  type ServerStep,
} from "./protocol-assigns.ts";
import type { RaftData } from "./raft-assigns.ts";
import { hasRaft, raftDataOf } from "./raft-view.ts";

/** How long a message stays after its arrival. A checkpoint keeps flights for longer, so a seek finds the same ones. */
const SHOWN_US = 300_000;
const EVENTS_READ = 256;

export function createProtocolView(): LiveView<"raft-messages"> {
  const disks: DiskMemory = new Map();
  return {
    name: "raft-messages",
    render(run, _driving, _params, timeline) {
      if (!hasRaft(run)) return { data: null };
      const { flights, nowUs } = run.world;
      const lanes = clusterNodes(run.world).map((node) => readLane(node, disks));
      const raft = raftDataOf(run, lanes, timeline);
      const messages = flights.since(nowUs - SHOWN_US).flatMap((flight) => messageOf(flight, raft) ?? []);
      const columns = columnsOf(lanes);
      const rows = lanes.map((lane) => rowOf(lane, columns, messages, nowUs));
      const steps = lanes.map((lane) => stepOf(run, lane, messages)).filter((step) => isNews(step, messages));
      return { data: { raft, columns, rows, steps, faults: faultsNow(run), nextUs: nextEventUs(run) } };
    },
  };
}

function messageOf(flight: Flight, { nowUs, outages }: RaftData): ProtocolMessage | undefined {
  const { sentUs, arriveUs: arrivesUs, signal } = flight;
  const found = raftMessageIn({ kind: EVENT_KIND.net_sent, payload: signal.body });
  if (found === undefined) return undefined;
  const message = found.message as RaftMessage;
  const [from, to] = [nodeName(flight.from), nodeName(flight.to)];
  const stops = outages.filter(
    ({ nodes, fromUs, toUs }) =>
      nodes.includes(to) && fromUs <= arrivesUs && (toUs === null || toUs > sentUs),
  );
  const isLost = flight.lost || stops.some(({ effect }) => effect === "crash");
  const isWaiting =
    arrivesUs > nowUs || stops.some(({ effect, toUs }) => effect === "pause" && toUs === null);
  const fate = isLost ? "lost" : isWaiting ? "under way" : "delivered";
  return { ...contentOf(message), from, to, term: message.term, sentUs, arrivesUs, fate };
}

function contentOf(message: RaftMessage): Content {
  switch (message.kind) {
    case "request_vote":
    case "pre_vote": {
      const last = { index: message.lastIndex, term: message.lastTerm };
      return { kind: message.kind === "pre_vote" ? "PreVote" : "RequestVote", last };
    }
    case "append":
    case "heartbeat": {
      const previous = { index: message.prevIndex, term: message.prevTerm };
      return { kind: "AppendEntries", previous, entries: message.entries.length };
    }
    case "vote_reply":
      return { kind: message.isPreVote ? "pre-vote reply" : "vote reply", isYes: message.granted };
    case "append_reply":
      return { kind: "append reply", isYes: message.accepted, index: message.index };
    default:
      return { kind: message.kind === "snapshot" ? "InstallSnapshot" : "TimeoutNow" };
  }
}

/** The newest indexes. */
function columnsOf(lanes: readonly Lane[]): readonly number[] {
  const last = Math.max(PROTOCOL_COLUMNS, ...lanes.map(({ lastIndex }) => lastIndex));
  return Array.from({ length: PROTOCOL_COLUMNS }, (_, column) => last - PROTOCOL_COLUMNS + 1 + column);
}

function rowOf(
  lane: Lane,
  columns: readonly number[],
  messages: readonly ProtocolMessage[],
  nowUs: number,
): ProtocolRow {
  const { name } = lane.node;
  const isOfNow = ({ arrivesUs, fate }: ProtocolMessage): boolean =>
    arrivesUs === nowUs && fate === "delivered";
  // Of the requests of two leaders, the one that reaches the server matters more.
  const requests = messages.filter((one) => one.to === name && !("isYes" in one));
  const newest = requests.at(-1);
  const request =
    requests.findLast(isOfNow) ??
    requests.findLast(
      ({ from, fate, term }) =>
        fate !== "lost" && from !== newest?.from && newest?.fate === "lost" && term === lane.term,
    ) ??
    newest;
  const replies = messages.filter((one) => one.from === name && "isYes" in one);
  const reply =
    replies.findLast(isOfNow) ??
    replies.findLast(({ sentUs, fate }) => fate === "under way" || sentUs >= (request?.arrivesUs ?? nowUs));
  return {
    entries: columns.map((index) => entryOf(lane, index)),
    last: { index: lane.lastIndex, term: lane.entryAt(lane.lastIndex)?.term ?? 0 },
    votes: lane.raft?.role.ballots?.filter(({ granted }) => granted).length ?? null,
    request: request ?? null,
    reply: reply ?? null,
  };
}

function entryOf({ baseIndex, commitIndex, entryAt }: Lane, index: number): ProtocolEntry | null {
  if (index <= baseIndex) return { term: null, value: "", isCommitted: true };
  const entry = entryAt(index);
  if (entry === undefined) return null;
  const command = entry.command as Term;
  const kind = entry.kind === "noop" ? "no-op" : entry.kind === "configuration" ? "voters" : "";
  const written = isTagged(command, "write") ? command.at(-1) : undefined;
  const value = typeof written === "string" || typeof written === "number" ? String(written) : kind;
  return { term: entry.term, value, isCommitted: index <= commitIndex };
}

function stepOf(
  { domain, world: { nowUs } }: Run,
  { node }: Lane,
  messages: readonly ProtocolMessage[],
): ServerStep {
  const events = domain
    .since(domain.count - EVENTS_READ)
    .filter((one) => one.atUs === nowUs && one.node === node.index);
  return {
    server: node.name,
    received: messages.filter(
      ({ to, arrivesUs, fate }) => to === node.name && arrivesUs === nowUs && fate === "delivered",
    ),
    sent: messages.filter(({ from, sentUs }) => from === node.name && sentUs === nowUs),
    electedWith: events.find(isNamed("raft.leader_elected"))?.data.votes ?? null,
    committed: events.findLast(isNamed("raft.committed"))?.data.index ?? null,
    hasSteppedDown: events.some(isNamed("raft.stepped_down")),
  };
}

/** A round of heartbeats that changes nothing is one step, at its sending, and none if they are all lost. */
function isNews(step: ServerStep, messages: readonly ProtocolMessage[]): boolean {
  const { received, sent } = step;
  const isHeartbeat = (one: ProtocolMessage): boolean => one.kind === "AppendEntries" && one.entries === 0;
  const isRoutine = (one: ProtocolMessage): boolean => {
    if (one.kind !== "append reply" || !one.isYes) return isHeartbeat(one);
    const request = messages.findLast(
      ({ from, to, arrivesUs }) => from === one.to && to === one.from && arrivesUs <= one.sentUs,
    );
    return (
      request !== undefined &&
      messages.every(
        (other) => other.to !== request.to || other.arrivesUs !== request.arrivesUs || isHeartbeat(other),
      )
    );
  };
  const isFirstOfLeader = (one: ProtocolMessage): boolean =>
    isHeartbeat(one) &&
    one ===
      messages.find(
        ({ kind, to, term, fate }) =>
          kind === one.kind && to === one.to && term === one.term && fate === "delivered",
      );
  if (step.hasSteppedDown || received.some(isFirstOfLeader) || ![...received, ...sent].every(isRoutine))
    return true;
  return received.length > 0
    ? step.committed !== null
    : sent.some((one) => isHeartbeat(one) && one.fate !== "lost");
}
