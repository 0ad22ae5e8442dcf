/**
 * R26: a healthy majority has a leader that commits, within `LIVENESS_TIMEOUTS` of its longest
 * election timeouts. The servers are sampled once a heartbeat, and links only while nothing is being committed.
 *
 * The time starts again with every commit, and whenever something other than the protocol may have held the majority up:
 * a member restarted or lost a message, a server outside it led or began a term, or an operator interfered with elections.
 */

/**
 * The premise of Raft's liveness: a majority of servers that run, keep time, and reach each other promptly and without
 * loss (Raft paper §5.6: broadcast time ≪ election timeout). When in doubt, a server or link does not count.
 *
 * | part | condition |
 * |---|---|
 * | server | It is up, and not paused, slowed, suspended, hung or limited. Its mailbox and timer are at most one heartbeat behind. |
 * | clock | It drifts by at most 10%. |
 * | disk | It accepts writes, and has lost no entry that the server had acknowledged. |
 * | links | Between any two members, both ways: no cut, clog or loss. Sync time and mean delay are at most a tenth of the shortest election timeout. |
 * | quorum | The members are a majority of the newest committed configuration and of every later one that they hold. |
 *
 * A learner with entries of a later term does not count towards a configuration that promotes it without its knowledge: it can
 * neither vote for that log nor campaign.
 *
 * @reference invariants Raft liveness
 */

import type { Node, Process } from "#beam/kernel/index.ts";
import { meanOf } from "#beam/numeric/index.ts";
import type { Checker, RunningChecker, WorldView } from "#beam/world/checkers/checker.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import type { ChangeDetector } from "#beam/world/checkers/subscriptions.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import type { ActionKind } from "#beam/world/faults/action.ts";
import type { InputRecord } from "#beam/world/input.ts";
import type { Network } from "#beam/world/network.ts";
import { lastIndexOf, lastTermOf } from "../log.ts";
import { isQuorum, isVoter } from "../quorum.ts";
import { leaderOf, nextTickUs, type RaftState } from "../raft-state.ts";
import { CONSENSUS } from "../server-state.ts";
import { consensusStateOf } from "../state-of.ts";

/** One to notice that the leader is gone, one for the election, and four for split votes. */
export const LIVENESS_TIMEOUTS = 6;

/** Orders that restart elections, and the ends of faults that may be too short for a sample to see. */
const INTERFERENCE: ReadonlySet<ActionKind> = new Set([
  "campaign",
  "align_timers",
  "transfer_leadership",
  "resume_node",
  "resume_process",
  "unclog_link",
]);

/** Where a scenario keeps Raft: the registered name of the process, and the protocol state in it. */
export interface RaftHost {
  readonly name: string;
  readonly raftOf: (process: Process) => RaftState | undefined;
}

/** A healthy majority that has been waiting for a leader or a commit. */
interface Stall {
  readonly sinceUs: number;
  readonly members: readonly number[];
  /** See `disturbancesOf`. */
  readonly disturbances: string;
}

/**
 * The checker's limit is counted in the longest election timeout of that majority, and only while the premise holds. A leader
 * with nothing left to commit satisfies it. The time starts again when an entry is committed, a member restarts or is resumed, a
 * member hears a leader from outside the majority, a server outside it begins a term, or an operator orders a campaign, a
 * transfer or aligned timers.
 *
 * @reference invariants Raft liveness
 */
export function livenessOf(host: RaftHost): Checker {
  return {
    id: "raft_liveness",
    title: `Liveness: a running, connected majority elects a leader and commits within ${LIVENESS_TIMEOUTS} election timeouts.`,
    source: "Raft paper §5.6, dissertation §4.2.2",
    create: (world) => watchLiveness(world, host),
  };
}

interface RaftServer {
  readonly node: Node;
  readonly process: Process;
  readonly raft: RaftState;
}

interface Conditions {
  readonly network: Pick<Network, "peek">;
  readonly nowUs: number;
}

/** Sync and one-way delay together may take this share of the shortest election timeout. */
const DELAY_SHARE = 1 / 10;
const DRIFT_MAX_PPM = 100_000;

/** What the server's own clock shows. */
function localNowUs({ node }: RaftServer, nowUs: number): number {
  return node.localUs(nowUs - node.nowUs);
}

/** Neither stopped, slowed, limited nor overloaded, and with a working clock and disk. */
function isRunning({ node, process, raft }: RaftServer, nowUs: number): boolean {
  const { heartbeatUs } = raft.config;
  const { disk, clock } = node;
  if (node.paused || node.slowness > 1 || Math.abs(clock?.driftPpm ?? 0) > DRIFT_MAX_PPM) return false;
  if (process.suspensions > 0 || process.rare?.isPinched === true) return false;
  if (disk.mode !== "ok" || (disk.pending.at(-1)?.dueUs ?? 0) > nowUs + heartbeatUs) return false;
  const waitingSinceUs = process.mailboxLength === 0 ? nowUs : (process.mailbox?.atUs(0) ?? nowUs);
  return nowUs - waitingSinceUs <= heartbeatUs;
}

/** A slow signal holds up those behind it, so a link is late for a while after its delay has been lifted. */
function isPrompt(from: RaftServer, to: RaftServer, { network, nowUs }: Conditions): boolean {
  const { cut, clog, model, impairment, lastArrivalUs } = network.peek(from.node.index, to.node.index);
  const { delayUs = 0, tailUs = 0, reorderUs = 0, lossPpm = 0 } = impairment?.quality ?? {};
  if (cut || clog !== undefined || model.lossPpm > 0 || lossPpm > 0) return false;
  const { electionTimeoutMinUs, heartbeatUs } = from.raft.config;
  const oneWayUs = from.node.disk.syncUs + meanOf(model.latencyUs) + delayUs + tailUs + reorderUs;
  return oneWayUs <= DELAY_SHARE * electionTimeoutMinUs && lastArrivalUs <= nowUs + heartbeatUs;
}

function areConnected(a: RaftServer, b: RaftServer, conditions: Conditions): boolean {
  return a === b || (isPrompt(a, b, conditions) && isPrompt(b, a, conditions));
}

/** It has lost entries that it had acknowledged: it may not vote, or its leader does not send them again. */
function hasLostEntries({ node, raft }: RaftServer, group: readonly RaftServer[]): boolean {
  const lastIndex = lastIndexOf(raft.durable.log);
  const isOverrated = ({ raft: { role } }: RaftServer): boolean =>
    role.kind === "leader" &&
    role.progress.some(({ peer, matchIndex }) => peer === node.index && matchIndex > lastIndex);
  return raft.loss !== undefined || group.some(isOverrated);
}

/** A learner that has missed its promotion, but has entries of a later term, neither votes for `other` nor campaigns. */
function isLearnerAhead({ node, raft }: RaftServer, other: RaftState): boolean {
  return (
    raft.configuration.learners.includes(node.index) &&
    lastTermOf(raft.durable.log) > lastTermOf(other.durable.log)
  );
}

/** While a change is uncommitted either configuration may be in force, so the group needs a quorum of each. */
function hasQuorum(group: readonly RaftServer[]): boolean {
  const intact = group.filter((server) => !hasLostEntries(server, group));
  const committed = group.map(({ raft }) =>
    raft.configurationIndex <= raft.commitIndex ? raft.configurationIndex : 0,
  );
  const newest = Math.max(...committed);
  return group.every(
    ({ raft }) =>
      raft.configurationIndex < newest ||
      isQuorum(raft.configuration, (id) =>
        intact.some((server) => server.node.index === id && !isLearnerAhead(server, raft)),
      ),
  );
}

/** Whether these running servers are connected in every pair and form a quorum. */
function isHealthyMajority(group: readonly RaftServer[], conditions: Conditions): boolean {
  const isConnected = group.every((a, i) => group.every((b, k) => k <= i || areConnected(a, b, conditions)));
  return group.length > 0 && isConnected && hasQuorum(group);
}

/** A healthy majority among the running servers, grown greedily from each of them in turn. */
function findHealthyMajority(
  running: readonly RaftServer[],
  conditions: Conditions,
): readonly RaftServer[] | undefined {
  for (const first of running) {
    const group = [first];
    for (const server of running) {
      if (server !== first && group.every((member) => areConnected(member, server, conditions)))
        group.push(server);
    }
    if (hasQuorum(group)) return running.filter((server) => group.includes(server));
  }
  return undefined;
}

export const raftLiveness: Checker = livenessOf({
  name: CONSENSUS,
  raftOf: (process) => consensusStateOf(process)?.raft,
});

function watchLiveness(world: WorldView, host: RaftHost): RunningChecker {
  const dueUs = new Cell(0);
  const committed = new Cell(0);
  const stall = new Cell<Stall | undefined>(undefined);
  const detector: ChangeDetector = {
    after: { server: host.name },
    lookAt: (node) => (node.nowUs >= dueUs.value ? 1 : 0),
  };
  return watch({
    memory: [dueUs, committed, stall],
    subscriptions: [{ detector, changeBits: 1 }],
    blame: (node) => node.currentSeq,
    look({ nowUs }, compared) {
      const { network, inputs = [] } = world;
      const servers = world.nodes
        .map((node) => serverOn(node, host))
        .filter((server) => server !== undefined);
      if (servers.length === 0) return undefined;
      dueUs.value = nowUs + Math.min(...servers.map(({ raft }) => raft.config.heartbeatUs));
      if (network === undefined) return undefined;
      compared();
      const before = committed.value;
      committed.value = Math.max(...servers.map(({ raft }) => raft.commitIndex));
      stall.value = committed.value > before ? undefined : stallOf(servers, stall.value, { network, nowUs });
      if (stall.value === undefined) return undefined;
      const { members, sinceUs } = stall.value;
      const group = servers.filter(({ node }) => members.includes(node.index));
      const limitUs =
        LIVENESS_TIMEOUTS * Math.max(...group.map(({ raft }) => raft.config.electionTimeoutMaxUs));
      if (nowUs - sinceUs <= limitUs) return undefined;
      stall.value = { ...stall.value, sinceUs: Math.max(sinceUs, lastInterferenceUs(inputs, nowUs)) };
      return nowUs - stall.value.sinceUs <= limitUs ? undefined : describe(group, limitUs);
    },
  });
}

function serverOn(node: Node, { name, raftOf }: RaftHost): RaftServer | undefined {
  const pid = node.up ? node.names.get(name) : undefined;
  const process = pid === undefined ? undefined : node.find(pid);
  const raft = process === undefined ? undefined : raftOf(process);
  return process === undefined || raft === undefined ? undefined : { node, process, raft };
}

/** The stall goes on while its own members stay healthy, whatever happens to the other servers. */
function stallOf(
  servers: readonly RaftServer[],
  last: Stall | undefined,
  conditions: Conditions,
): Stall | undefined {
  const { nowUs } = conditions;
  const running = servers.filter((server) => isRunning(server, nowUs) && !isTimerLate(server, nowUs));
  const kept = running.filter(({ node }) => last?.members.includes(node.index));
  const isKept = kept.length === last?.members.length && isHealthyMajority(kept, conditions);
  const group = isKept ? kept : findHealthyMajority(running, conditions);
  if (group === undefined || hasIdleLeader(group) || hearsOtherLeader(group, nowUs)) return undefined;
  const disturbances = disturbancesOf(group, servers, conditions);
  if (isKept && disturbances === last.disturbances) return last;
  return { sinceUs: nowUs, members: group.map(({ node }) => node.index), disturbances };
}

/** It waits for a scheduler, or its timer was set while its clock ran slow. */
function isTimerLate(server: RaftServer, nowUs: number): boolean {
  return localNowUs(server, nowUs) - nextTickUs(server.raft) > server.raft.config.heartbeatUs;
}

/** The leader has nothing left to commit. */
function hasIdleLeader(group: readonly RaftServer[]): boolean {
  const leader = leaderIn(group)?.raft;
  return leader !== undefined && leader.commitIndex === lastIndexOf(leader.durable.log);
}

/** A leader none of whose voters in the group has moved on to a later term. */
function leaderIn(group: readonly RaftServer[]): RaftServer | undefined {
  const isCurrent = ({ configuration, durable }: RaftState): boolean =>
    group.every(({ node, raft }) => raft.durable.term <= durable.term || !isVoter(configuration, node.index));
  return group.find(({ raft }) => raft.role.kind === "leader" && isCurrent(raft));
}

/** Heartbeats of an unhealthy leader, or late copies from a former one, rightly keep a follower from campaigning. */
function hearsOtherLeader(group: readonly RaftServer[], nowUs: number): boolean {
  const own = leaderIn(group)?.node.index;
  return group.some((server) => {
    const { raft } = server;
    const leader = leaderOf(raft);
    const isRecent = localNowUs(server, nowUs) - raft.leaderSeenUs <= 2 * raft.config.heartbeatUs;
    return raft.role.kind === "follower" && leader !== null && leader !== own && isRecent;
  });
}

/** Changes when a member restarts, a message between members is lost, or another server begins a term. */
function disturbancesOf(
  group: readonly RaftServer[],
  servers: readonly RaftServer[],
  { network }: Conditions,
): string {
  let lost = 0;
  for (const from of group) for (const to of group) lost += network.peek(from.node.index, to.node.index).lost;
  const rivals = servers.filter(
    (server) => !group.includes(server) && server.raft.durable.votedFor === server.node.index,
  );
  const rivalTerm = Math.max(0, ...rivals.map(({ raft }) => raft.durable.term));
  return [lost, rivalTerm, ...group.map(({ process }) => process.pid)].join(" ");
}

function lastInterferenceUs(inputs: readonly InputRecord[], nowUs: number): number {
  return inputs.reduce(
    (lastUs, { atUs, action }) =>
      atUs <= nowUs && INTERFERENCE.has(action.kind) ? Math.max(lastUs, atUs) : lastUs,
    0,
  );
}

function describe(group: readonly RaftServer[], limitUs: number): string {
  const leader = leaderIn(group);
  const names = group.map(({ node }) => node.name).join(", ");
  const failure =
    leader === undefined ? "they have no leader" : `their leader ${leader.node.name} has committed nothing`;
  return `${names} have been a running, connected majority for ${limitUs / 1_000} ms, but ${failure}`;
}
