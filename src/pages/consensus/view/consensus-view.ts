/** The view of the Consensus page. It follows one proposal: the one asked for, the one that a fault met, or the newest. */

import { nodeName } from "../../../engine/base/index.ts";
import { clusterNodes } from "../../../engine/world/scenario.ts";
import type { World } from "../../../engine/world/world.ts";
import type { LiveView } from "../../../host/live-view.ts";
import { type Context, contextOf } from "../../../host/raft-log/context.ts";
import { historyOf } from "../../../host/raft-log/history.ts";
import { votersOf } from "../../../host/raft-log/messages.ts";
import { type DiskMemory, type Lane, readLane } from "../../../host/raft-log/reading.ts";
import type { SettledElection } from "../../../host/raft-log/story.ts";
import { isServerHung } from "../../../platform/foundation/consensus/index.ts";
import {
  changeOf,
  isTerminal,
  readVariables,
  type VariablesState,
  variablesOf,
} from "../../../platform/mabeam/variables/index.ts";
import type { DecisionLog, LogServer } from "./consensus-assigns.ts";
import { columnsOf } from "./consensus-columns.ts";
import { readLists } from "./consensus-lists.ts";
import { compareWithLeader, listLatestFaults, storyOf } from "./consensus-story.ts";
import { readOwnProposal } from "./own-proposal.ts";

/** Learners are shown only in a cluster up to this size. */
const SERVERS_MAX = 7;
/** A proposal is committed after three hops, and a hop seldom takes three times the link's least latency. */
const PROPOSAL_LATENCIES = 9;

function statusOf({ node, raft }: Lane, { situation: { quorum, network } }: Context): LogServer["status"] {
  if (!node.up) return "crashed";
  if (node.paused) return "paused";
  if (raft === undefined) return "stopped";
  if (isServerHung(node)) return "hung";
  if (quorum && quorum.centre !== node.index && network.isBlocked(quorum.centre, node.index))
    return "cut off";
  return raft.role.kind === "pre_candidate" ? "candidate" : raft.role.kind;
}

function suggestionOf({ scenario }: World, state: VariablesState): DecisionLog["suggestion"] {
  if (!scenario.actions?.some(({ kind }) => kind === "propose")) return null;
  const unsettled = state.proposals.filter((one) => !isTerminal(one.state));
  for (const { name, example } of scenario.variables ?? []) {
    const variable = variablesOf(state).find(({ spec }) => spec.name === name);
    if (variable === undefined || variable.isFrozen || unsettled.some((one) => changeOf(one, name))) continue;
    if (variable.value === example || (variable.spec.conflictRule ?? "consensus") !== "consensus") continue;
    return {
      action: { kind: "propose", target: name, value: example },
      delayUs: PROPOSAL_LATENCIES * scenario.link.minUs,
    };
  }
  return null;
}

function logOf(context: Context, wanted: string): DecisionLog {
  const { run, lanes, situation, committed } = context;
  const { quorum, network } = situation;
  const variables = readVariables(run.world.nodes);
  const { proposals } = variables;
  const faults = listLatestFaults(context);
  const story = storyOf(context, faults, proposals);
  const own = readOwnProposal(run, proposals, story);
  const followed =
    proposals.find(({ id, number }) => id === wanted || String(number) === wanted) ??
    proposals.find(({ id }) => id === story?.vote?.id) ??
    proposals.find(({ id }) => own !== null && "id" in own && id === own.id) ??
    proposals.at(-1);
  const voters = votersOf(situation.configuration).map(nodeName);
  const servers = lanes
    .filter(({ node }) => lanes.length <= SERVERS_MAX || voters.includes(node.name))
    .map((lane) => ({
      name: lane.node.name,
      status: statusOf(lane, context),
      ...compareWithLeader(context, lane, faults[0]),
    }));
  const breaks = [story?.election?.firstIndex ?? [], ...servers.map(({ stale }) => stale?.from ?? [])].flat();
  const copies = servers.filter(
    ({ name, matchIndex }) => voters.includes(name) && matchIndex > committed,
  ).length;
  return {
    columns: columnsOf(context, { proposals, followed, breaks }),
    servers,
    nodes: lanes.map(({ node }) => node.name),
    leader: quorum?.leader == null ? null : nodeName(quorum.leader),
    quorum: {
      reached: quorum?.members.length ?? 0,
      needed: quorum?.needed ?? Math.floor(voters.length / 2) + 1,
      voters: voters.length,
      isLost: (quorum?.state ?? "lost") === "lost",
    },
    pendingCopies: copies === 0 ? null : copies,
    followed: followed?.id ?? null,
    suggestion: suggestionOf(run.world, variables),
    hasOpenVote: proposals.some(({ state, votes }) => state === "open" && votes.length === 0),
    hasCut: lanes.some((_, a) => lanes.some((_, b) => a < b && network.isBlocked(a, b))),
    story,
    own,
  };
}

export function createConsensusView(): LiveView<"decision-log"> {
  const disks: DiskMemory = new Map();
  const memory: SettledElection = { settled: null };
  return {
    name: "decision-log",
    render(run, _driving, params, timeline) {
      const lanes = clusterNodes(run.world).map((node) => readLane(node, disks));
      if (!lanes.some(({ raft, lastIndex }) => raft !== undefined || lastIndex > 0)) return { log: null };
      const context = contextOf(run, lanes, historyOf(run, timeline));
      return {
        log: logOf(context, String(params["proposal"] ?? "")),
        ...(params["list"] === "all" && { lists: readLists(context, params, memory) }),
      };
    },
  };
}
