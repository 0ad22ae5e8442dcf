/**
 * Directed faults: sequences that random faults almost never produce, because they must hit the right node within milliseconds.
 * Raft is designed to survive each of them.
 *
 * Invariant: all random draws are made when the injection is planned; while it waits, it only reads.
 */

import type { Prng } from "../../engine/base/index.ts";
import type { Node } from "../../engine/kernel/index.ts";
import type { Action } from "../../engine/world/input.ts";
import type { World } from "../../engine/world/world.ts";
import {
  META_KEY,
  readLeader,
  readServer,
  type ServerReading,
} from "../../platform/foundation/consensus/index.ts";
import { atOnce, type Injection, type Step } from "./injection.ts";
import { figure8, lateLeader, lateReplies, oneWay, staleTail, usurp } from "./log-directed-faults.ts";
import { bounce, ELECTION_US, nameOf } from "./steps.ts";

/** Families of directed faults. */
export const DIRECTED_FAULTS = [
  "forget_vote",
  "usurp",
  "late_leader",
  "figure_8",
  "stale_tail",
  "late_replies",
  "one_way",
] as const;
export type DirectedFault = (typeof DIRECTED_FAULTS)[number];

/** How long to wait for a further vote after the previous one. */
const NEXT_VOTE_US = 100_000;

const OF_LEADER: Readonly<
  Record<
    Exclude<DirectedFault, "forget_vote">,
    (world: World, leader: ServerReading, prng: Prng) => Injection
  >
> = {
  usurp,
  late_leader: lateLeader,
  figure_8: figure8,
  stale_tail: staleTail,
  late_replies: lateReplies,
  one_way: oneWay,
};

export function plan(family: DirectedFault, world: World, prng: Prng): Injection {
  const leader = readLeader(world.nodes);
  if (family === "forget_vote") return forgetVote(world, leader, 2 + prng.nextBelow(4));
  return leader === undefined ? [] : OF_LEADER[family](world, leader, prng);
}

/**
 * Pauses the leader, then restarts each server right after it votes for another. The server is back within microseconds,
 * while a second candidate of the same term may still ask for its vote, which tests that the vote was persisted.
 */
function forgetVote(world: World, leader: ServerReading | undefined, bounces: number): Injection {
  const stopped = leader === undefined ? undefined : nameOf(world, leader.node);
  const votes: Step[] = Array.from({ length: bounces }, (_, i) => ({
    patienceUs: i === 0 ? ELECTION_US : NEXT_VOTE_US,
    arm: watchVotes,
  }));
  if (stopped === undefined) return votes;
  const stop = atOnce(() => [{ kind: "pause_node", target: stopped }]);
  return [stop, ...votes, atOnce(() => [{ kind: "resume_node", target: stopped }])];
}

function watchVotes({ nodes }: World): () => readonly Action[] | undefined {
  const before = nodes.map(({ disk }) => disk.get(META_KEY));
  return () => {
    for (const node of nodes) {
      const meta = node.disk.get(META_KEY);
      if (meta === before[node.index] || !hasVotedForAnother(node)) continue;
      const server = readServer(node);
      if (server !== undefined) return [bounce(server)];
    }
    return undefined;
  };
}

function hasVotedForAnother(node: Node): boolean {
  const meta = node.disk.get(META_KEY) as { readonly votedFor?: number | null } | undefined;
  return meta?.votedFor != null && meta.votedFor !== node.index;
}
