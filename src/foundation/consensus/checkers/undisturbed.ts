/**
 * R24: with pre-vote, a leader that a majority follows is never deposed. Its followers grant no votes within the minimum election
 * timeout, so a new term needs another cause: a leadership transfer, or clock drift.
 *
 * A new leader is exempt for one round trip, because replies to an earlier pre-vote may still be in flight. So is one that
 * had really lost its majority when another server began to campaign, and has regained it since, as after a pause.
 */

import type { Node } from "#beam/kernel/index.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import { quorumIndex } from "../quorum.ts";
import type { RaftState } from "../raft-state.ts";
import { readServer } from "../readings/cluster.ts";
import { consensusStateOf } from "../state-of.ts";
import { CHANGE } from "./change-bits.ts";
import { raftChecker } from "./raft-checker.ts";

/** How long answers may take, in longest election timeouts. */
const LATE_TIMEOUTS = 2;

export const leaderUndisturbed = raftChecker(
  {
    id: "raft_leader_undisturbed",
    title: "No disruptive servers: a rejoining server does not depose a leader that a majority follows.",
    source: "Raft dissertation §9.6",
    changeBits: CHANGE.role,
  },
  ({ nodes }) => {
    /** For each node, the local time at which it became leader. */
    const leading = new SmallMap<number, number | null>();
    return {
      memory: [leading],
      inspect({ node, before, after }) {
        const nowUs = node.localUs(0);
        const sinceUs = leading.get(node.index) ?? null;
        const isSame = after.role.kind === "leader" && after.durable.term === before?.durable.term;
        if (after.role.kind !== "leader") leading.set(node.index, null);
        else if (sinceUs === null || !isSame) leading.set(node.index, nowUs);
        if (after.role.kind === "pre_candidate" || after.role.kind === "candidate")
          for (const other of nodes) if (isUnfollowedLeader(other, nowUs)) leading.set(other.index, nowUs);
        if (before === undefined || sinceUs === null || after.durable.term === before.durable.term)
          return undefined;
        const isNew = nowUs - sinceUs < LATE_TIMEOUTS * before.config.electionTimeoutMaxUs;
        if (isNew || nodes.some(({ clock }) => clock !== undefined)) return undefined;
        const quietUs = nowUs - followedUs(before, nowUs);
        const { electionTimeoutMinUs, leaseUs = electionTimeoutMinUs } = before.config;
        if (quietUs >= leaseUs) return undefined;
        return `${node.name}, leader of term ${before.durable.term}, was deposed by term ${after.durable.term}, although a majority had followed it ${quietUs} µs before`;
      },
    };
  },
);

function isUnfollowedLeader(node: Node, nowUs: number): boolean {
  const process = readServer(node)?.process;
  const raft = process && consensusStateOf(process)?.raft;
  return raft?.role.kind === "leader" && nowUs - followedUs(raft, nowUs) >= raft.config.electionTimeoutMinUs;
}

/** Since when a majority is known to have followed this leader; −Infinity if it has asked another server to take over. */
function followedUs({ role, configuration, config }: RaftState, nowUs: number): number {
  const isGuarded = config.preVote && config.checkQuorum && config.leaseReads;
  if (role.kind !== "leader" || role.hasOffered || !isGuarded) return Number.NEGATIVE_INFINITY;
  return quorumIndex(configuration, (id) => {
    if (id === config.id) return nowUs;
    const known = role.progress.find(({ peer }) => peer === id)?.followedUs ?? -1;
    return known < 0 ? Number.NEGATIVE_INFINITY : known;
  });
}
