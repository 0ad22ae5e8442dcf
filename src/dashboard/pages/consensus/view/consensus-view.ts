/** The view of the Consensus page. It follows one proposal: the one asked for, the one that a fault met, or the newest. */

import { formatVariableValue } from "#analysis/figures/numbers.ts";
import { findYourRequest } from "#analysis/run/proposers.ts";
import type { Run } from "#analysis/run/run.ts";
import { listed, listedUpTo, nodeName } from "#beam/base/index.ts";
import { formatTerm, type Term } from "#beam/kernel/index.ts";
import { clusterNodes } from "#beam/world/scenario.ts";
import type { World } from "#beam/world/world.ts";
import { isServerHung } from "#foundation/consensus/index.ts";
import { proposerName, readProposals } from "#mabeam/platform/index.ts";
import {
  changeOf,
  isTerminal,
  type Proposal,
  parseCommand,
  readVariables,
  type VariablesState,
  variablesOf,
} from "#mabeam/variables/index.ts";
import { type LiveView, numberParam, type ViewParams } from "#worker/live-view.ts";
import { type Context, contextOf } from "#worker/views/raft-log/context.ts";
import { committedUsOf, historyOf } from "#worker/views/raft-log/history.ts";
import { configurationText, votersOf } from "#worker/views/raft-log/messages.ts";
import {
  type ConfigurationReading,
  type DiskMemory,
  type EntryReading,
  type Lane,
  membershipOf,
  readLane,
} from "#worker/views/raft-log/reading.ts";
import { readElection, type SettledElection, termsOf } from "#worker/views/raft-log/story.ts";
import {
  type DecisionLog,
  LISTED_ENTRIES,
  type ListedEntry,
  type ListedServer,
  type LogLists,
  type LogServer,
  type LogStory,
  type OwnProposal,
} from "./consensus-assigns.ts";
import { columnsOf, findWaitingProposal, termAt } from "./consensus-columns.ts";
import { compareWithLeader, listLatestFaults, readVoteOutcome, storyOf } from "./consensus-story.ts";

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
  const ownProposal = proposals.find(({ id }) => own !== null && "id" in own && id === own.id);
  const waiting = own?.state === "waiting" ? findWaitingProposal(context) : undefined;
  const followed =
    proposals.find(({ id, number }) => id === wanted || String(number) === wanted) ??
    (own?.state === "waiting"
      ? undefined
      : (ownProposal ?? proposals.find(({ id }) => id === story?.vote?.id) ?? proposals.at(-1)));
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
    columns: columnsOf(context, { proposals, followed, waiting, breaks }),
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
    followed: followed?.id ?? waiting?.proposal ?? null,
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

// What has become of the visitor's newest proposal, which the buttons of the Consensus page make too.

/** A proposal this long before a fault may still have been on its way. */
const BEFORE_FAULT_US = 1_000_000;

/** Null unless it is waiting, or the fault that the page tells has met it. */
function readOwnProposal(
  run: Run,
  proposals: readonly Proposal[],
  story: LogStory | null,
): OwnProposal | null {
  const { input, opened } = findYourRequest(run, readProposals(run.world.nodes)) ?? {};
  if (input === undefined) return null;
  const isOfStory = story !== null && input.atUs >= story.atUs - BEFORE_FAULT_US;
  if ("reason" in input) return isOfStory ? { state: "refused", reason: input.reason } : null;
  const proposal = proposals.find(({ id }) => id === opened?.id);
  if (proposal === undefined) return input.status === "pending" ? { state: "waiting" } : null;
  if (!isOfStory) return null;
  const { election } = story;
  const isOfNewLeader =
    election !== null && election.afterUs > 0 && (proposal.transitions[0]?.index ?? 0) > election.firstIndex;
  return { state: readVoteOutcome(proposal), id: proposal.id, isOfNewLeader };
}

// The lists of the Consensus page. A frame reads one page of entries, so its cost does not depend on the length of the log.

/** Servers can have different entries at one index. That of the highest term comes first. */
function listEntriesAt(context: Context, index: number): readonly ListedEntry[] {
  const { lanes, history, committed } = context;
  // A server that is down or cut off does not learn what became of its entries, and the others may have compacted theirs.
  const leadersTerm = termAt(context, index);
  const byTerm = new Map<number, EntryReading>();
  for (const entry of lanes.map((lane) => lane.entryAt(index))) if (entry) byTerm.set(entry.term, entry);
  return [...byTerm.values()]
    .sort((a, b) => b.term - a.term)
    .map((entry) => {
      const { term } = entry;
      const holders = lanes.filter((lane) => lane.entryAt(index)?.term === term);
      const isCommitted =
        (index <= committed && term === leadersTerm) || holders.some((lane) => lane.commitIndex >= index);
      return {
        index,
        term,
        isCommitted,
        text: entryText(entry),
        holders: lanes.flatMap((lane) =>
          holders.includes(lane) || (isCommitted && lane.baseIndex >= index) ? lane.node.name : [],
        ),
        committedUs: isCommitted ? committedUsOf(history, index) : null,
        isConflicting: !isCommitted && (leadersTerm ?? term) !== term,
      };
    });
}

function listServer({ situation, reference }: Context, lane: Lane): ListedServer {
  const { node, raft, term, votedFor, lastIndex, commitIndex, appliedIndex, waiting } = lane;
  const known = reference?.raft?.role.progress?.find(({ peer }) => peer === node.index);
  return {
    term,
    lastIndex,
    commitIndex,
    appliedIndex,
    waiting,
    name: node.name,
    role: raft?.role.kind ?? "unknown",
    membership: membershipOf(situation.configuration, node.index),
    votedFor: votedFor === null ? null : nodeName(votedFor),
    snapshotIndex: raft?.durable.snapshot?.index ?? lane.baseIndex,
    progress: known
      ? {
          match: known.matchIndex,
          next: known.nextIndex,
          mode: known.mode ?? "replicate",
          isPaused: known.isPaused ?? false,
          inFlight: known.inFlight?.length ?? 0,
        }
      : null,
  };
}

function readLists(context: Context, params: ViewParams, memory: SettledElection): LogLists {
  const { lanes, situation } = context;
  const stored = lanes.filter(({ baseIndex, lastIndex }) => lastIndex > baseIndex);
  const last = Math.max(0, ...lanes.map(({ lastIndex }) => lastIndex));
  const first = Math.min(last, ...stored.map(({ baseIndex }) => baseIndex)) + 1;
  const to = Math.min(last, Math.max(first, Math.floor(numberParam(params, "to", 0)) || last));
  const from = Math.min(to, Math.max(first, to - LISTED_ENTRIES + 1));
  return {
    from,
    to,
    first,
    last,
    entries: Array.from({ length: to - from + 1 }, (_, place) => listEntriesAt(context, to - place)).flat(),
    terms: termsOf(context).reverse(),
    election: readElection(memory, context, numberParam(params, "term", 0)),
    servers: lanes.map((lane) => listServer(context, lane)),
    configuration: configurationText(situation.configuration),
  };
}

// What an entry of the replicated log says, in one sentence.

const TERM_LENGTH_MAX = 160;
const VOTES: Readonly<Record<string, string>> = { accept: "votes for", reject: "votes against" };

function entryText({ kind, command, configuration }: EntryReading): string {
  if (kind === "noop") return "No-op: a new leader's first entry, which commits the entries before it";
  if (kind === "configuration")
    return `Configuration: ${configurationText(configuration as ConfigurationReading)}`;
  return kind === "expiry" ? "Idle client sessions expire" : describeCommand(command as Term);
}

/** The commands of the variables' state machine are put into words, and any other is printed as its term. */
function describeCommand(term: Term): string {
  const parsed = parseCommand(term);
  const command = parsed.ok ? parsed.value : undefined;
  switch (command?.kind) {
    case "declare":
      return `Declare the variable ${(command.spec as { readonly name?: string } | null)?.name}`;
    case "open": {
      const changes = command.changes.map(
        ({ variable, value }) => `${variable} = ${formatVariableValue(value)}`,
      );
      return `Proposal ${command.id} by ${proposerName(command.proposer)}: ${listed(changes)}`;
    }
    case "vote":
      return `${command.agent} ${VOTES[command.decision] ?? "abstains from the vote on"} proposal ${command.proposal}`;
    case "expire":
      return `Proposal ${command.proposal} times out`;
    case "withdraw":
      return `Proposal ${command.proposal} is withdrawn`;
    case "activate":
      return `Proposal ${command.proposal} takes effect`;
    case "ack": {
      const versions = Object.entries(command.versions).map(([name, version]) => `${name} v${version}`);
      return `${command.agent} uses ${listedUpTo(3, versions)}`;
    }
    case "agent_up":
      return `${command.agent} joins on ${nodeName(command.node)}`;
    case "agent_down":
      return `${command.agent} leaves`;
    case "batch":
      return command.commands.map(describeCommand).join("; ");
    default:
      return formatTerm(term, TERM_LENGTH_MAX);
  }
}
