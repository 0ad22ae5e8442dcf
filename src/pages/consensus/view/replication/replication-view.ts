/**
 * The view of the consensus page: every server's log as a lane, the quorum, each term's leader, and the last election's votes.
 *
 * The cost of a frame depends on the visible window, not on the length of the logs.
 */

import type { Run } from "../../../../analysis/run/run.ts";
import type { Timeline } from "../../../../analysis/timeline/timeline.ts";
import { nodeName } from "../../../../engine/base/index.ts";
import { clusterNodes } from "../../../../engine/world/scenario.ts";
import {
  CONSENSUS_CHUNK,
  CONSENSUS_LETTER,
  type ConsensusServer,
  type ConsensusVariable,
  type ReplicationAssigns,
} from "../../../../host/assigns/raft-log.ts";
import { type LiveView, numberParam, textParam, type ViewParams } from "../../../../host/live-view.ts";
import { type Context, contextOf } from "../../../../host/raft-log/context.ts";
import { historyOf } from "../../../../host/raft-log/history.ts";
import { configurationAssigns, sidesOf, standingOf, whyOf } from "../../../../host/raft-log/messages.ts";
import {
  type DiskMemory,
  type EntryReading,
  type Lane,
  membershipOf,
  readLane,
  timerOf,
} from "../../../../host/raft-log/reading.ts";
import { lastElection, newsOf, type SettledElection, termsOf } from "../../../../host/raft-log/story.ts";
import { readVariables, variablesOf } from "../../../../platform/mabeam/variables/index.ts";
import { askedEntry, kindOf, rowsIn } from "./replication-entries.ts";

const COUNT = { min: 8, initial: 60, max: 240 } as const;
/** Before this time, the servers may not have started yet. */
const EARLY_US = 100_000;

interface Memory extends SettledElection {
  readonly disks: DiskMemory;
  hasConsensus: boolean;
}

export function createReplicationView(): LiveView<"consensus"> {
  const memory: Memory = { disks: new Map(), hasConsensus: false, settled: null };
  return {
    name: "consensus",
    render: (run, _driving, params, timeline) => render(memory, run, params, timeline),
  };
}

function render(memory: Memory, run: Run, params: ViewParams, timeline?: Timeline): ReplicationAssigns {
  const [nodes, { nowUs }] = [clusterNodes(run.world), run.world];
  const lanes = nodes.map((node) => readLane(node, memory.disks));
  memory.hasConsensus ||= lanes.some(({ raft, lastIndex }) => raft !== undefined || lastIndex > 0);
  if (!memory.hasConsensus) return { ...NOTHING, hasConsensus: nowUs < EARLY_US };
  const context = contextOf(run, lanes, historyOf(run, timeline));
  const { situation, reference, committed } = context;
  const last = lanes.reduce((most, lane) => Math.max(most, lane.lastIndex), 0);
  const count = Math.min(
    COUNT.max,
    Math.max(COUNT.min, Math.floor(numberParam(params, "count", COUNT.initial))),
  );
  const wanted = Math.floor(numberParam(params, "from", 0));
  const newest = Math.max(1, last - count + 1);
  const from = wanted >= 1 ? Math.min(wanted, newest) : newest;
  const window = { from, to: Math.min(last, from + count - 1), last, committed };
  const servers: Record<string, ConsensusServer> = {};
  for (const lane of lanes) servers[lane.node.name] = serverOf(lane, context, window);
  return {
    hasConsensus: true,
    canOrder: lanes.some(({ raft }) => raft !== undefined),
    order: nodes.map(({ name }) => name),
    servers,
    window,
    leader: situation.leader === null ? null : nodeName(situation.leader),
    term: situation.term,
    reference: reference?.node.name ?? null,
    configuration: configurationAssigns(reference?.raft?.configurationIndex ?? 0, situation.configuration),
    sides: sidesOf(situation),
    why: nowUs < EARLY_US ? null : whyOf(situation),
    standing: standingOf(situation),
    news: newsOf(context),
    terms: termsOf(context),
    election: lastElection(memory, context),
    entry: askedEntry(context, textParam(params, "entry")),
    rows: params["table"] === true ? rowsIn(context, window) : null,
    variables: variablesIn(run),
    cuts: cutsIn(run),
  };
}

const NOTHING: ReplicationAssigns = {
  hasConsensus: false,
  canOrder: false,
  order: [],
  servers: {},
  window: { from: 1, to: 0, last: 0, committed: 0 },
  leader: null,
  term: 0,
  reference: null,
  configuration: null,
  sides: [],
  why: null,
  standing: "",
  news: null,
  terms: [],
  election: null,
  entry: null,
  rows: null,
  variables: [],
  cuts: [],
};

function serverOf(lane: Lane, context: Context, window: ReplicationAssigns["window"]): ConsensusServer {
  const { node, raft, term, votedFor, baseIndex, lastIndex, commitIndex, appliedIndex, waiting } = lane;
  const timer = timerOf(lane);
  const followed = raft?.role.kind === "follower" ? raft.role.leader : undefined;
  return {
    id: node.name,
    status: !node.up ? "down" : node.paused ? "paused" : "up",
    role: raft?.role.kind ?? "unknown",
    membership: membershipOf(context.situation.configuration, node.index),
    term,
    votedFor: votedFor === null ? null : nodeName(votedFor),
    follows: followed === undefined || followed === null ? null : nodeName(followed),
    baseIndex,
    snapshotIndex: raft?.durable.snapshot?.index ?? 0,
    lastIndex,
    commitIndex,
    appliedIndex,
    dueUs: timer?.dueUs ?? null,
    spanUs: timer?.spanUs ?? 0,
    cells: cellsOf(lane, window),
    progress: progressOf(context.reference, node.index),
    isFromDisk: raft === undefined,
    waiting,
  };
}

function progressOf(leader: Lane | undefined, id: number): ConsensusServer["progress"] {
  const known = leader?.raft?.role.progress?.find(({ peer }) => peer === id);
  if (known === undefined) return null;
  const { matchIndex: match, nextIndex: next, mode = "replicate", isPaused = false, inFlight = [] } = known;
  return { match, next, mode, isPaused, inFlight: inFlight.length };
}

const chunkOf = (index: number): number => Math.floor((index - 1) / CONSENSUS_CHUNK);

function cellsOf(lane: Lane, { from, to }: ReplicationAssigns["window"]): Record<string, string> {
  const cells: Record<string, string> = {};
  if (to < from) return cells;
  for (let chunk = chunkOf(from); chunk <= chunkOf(to); chunk++) {
    const first = chunk * CONSENSUS_CHUNK + 1;
    if (first > lane.lastIndex || first + CONSENSUS_CHUNK - 1 <= lane.baseIndex) continue;
    const texts: string[] = [];
    for (let index = first; index < first + CONSENSUS_CHUNK; index++) texts.push(cellOf(lane.entryAt(index)));
    cells[String(chunk)] = texts.join(",");
  }
  return cells;
}

function cellOf(entry: EntryReading | undefined): string {
  return entry === undefined ? "" : `${CONSENSUS_LETTER[kindOf(entry)]}${entry.term}`;
}

function variablesIn(run: Run): ConsensusVariable[] {
  return variablesOf(readVariables(run.world.nodes)).map(({ spec, value }) => {
    const hasRange = spec.type === "float" || spec.type === "integer";
    return {
      name: spec.name,
      type: spec.type,
      value,
      bounds: hasRange
        ? `${spec.min} to ${spec.max}`
        : spec.type === "boolean"
          ? "true or false"
          : spec.type === "categorical"
            ? spec.choices.join(", ")
            : "text",
      min: hasRange ? spec.min : null,
      max: hasRange ? spec.max : null,
      choices: spec.type === "categorical" ? spec.choices.map(String) : null,
    };
  });
}

function cutsIn({ world }: Run): string[] {
  const cuts: string[] = [];
  for (const a of clusterNodes(world))
    for (const b of clusterNodes(world))
      if (a.index < b.index && world.network.isCut(a.index, b.index)) cuts.push(`${a.name}-${b.name}`);
  return cuts;
}
