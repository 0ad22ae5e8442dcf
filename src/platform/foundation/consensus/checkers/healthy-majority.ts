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

import type { Node, Process } from "../../../../engine/kernel/index.ts";
import { meanOf } from "../../../../engine/numeric/index.ts";
import type { Network } from "../../../../engine/world/network.ts";
import { lastIndexOf, lastTermOf } from "../log.ts";
import { isQuorum } from "../quorum.ts";
import type { RaftState } from "../raft-state.ts";

export interface RaftServer {
  readonly node: Node;
  readonly process: Process;
  readonly raft: RaftState;
}

export interface Conditions {
  readonly network: Pick<Network, "peek">;
  readonly nowUs: number;
}

/** Sync and one-way delay together may take this share of the shortest election timeout. */
const DELAY_SHARE = 1 / 10;
const DRIFT_MAX_PPM = 100_000;

/** What the server's own clock shows. */
export function localNowUs({ node }: RaftServer, nowUs: number): number {
  return node.localUs(nowUs - node.nowUs);
}

/** Neither stopped, slowed, limited nor overloaded, and with a working clock and disk. */
export function isRunning({ node, process, raft }: RaftServer, nowUs: number): boolean {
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
export function isHealthyMajority(group: readonly RaftServer[], conditions: Conditions): boolean {
  const isConnected = group.every((a, i) => group.every((b, k) => k <= i || areConnected(a, b, conditions)));
  return group.length > 0 && isConnected && hasQuorum(group);
}

/** A healthy majority among the running servers, grown greedily from each of them in turn. */
export function findHealthyMajority(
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
