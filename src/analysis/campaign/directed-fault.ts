/**
 * Directed faults: sequences that random faults almost never produce, because they must hit the right node within milliseconds.
 * Raft is designed to survive each of them.
 *
 * Invariant: all random draws are made when the injection is planned; while it waits, it only reads.
 */

import type { Prng } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { deafOrMute } from "#beam/world/faults/partition-shapes.ts";
import type { Action } from "#beam/world/input.ts";
import type { World } from "#beam/world/world.ts";
import { META_KEY, readLeader, readServer, type ServerReading } from "#foundation/consensus/index.ts";
import { atOnce, type Injection, type Step } from "./injection.ts";
import { bounce, companionOf, ELECTION_US, HEAL, nameOf, onSuccession, proposals, wait } from "./steps.ts";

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

// Directed faults that make Raft logs diverge, each aimed at one rule of the protocol.

/**
 * Isolates the leader and one follower with entries that will never be committed. On the other side a new leader is
 * elected and restarted, then a second is elected, and only then the partition heals. This leaves two logs of equal length
 * and different content.
 */
function usurp(world: World, leader: ServerReading, prng: Prng): Injection {
  const other = companionOf(world, leader.node, prng);
  const isOther = ({ node }: ServerReading): boolean => node !== leader.node && node !== other;
  return [
    cutOff(world, leader.node, other),
    proposals(1 + prng.nextBelow(4), prng),
    onSuccession(isOther, (successor) => [bounce(successor)]),
    onSuccession(isOther, () => [{ kind: "heal_all", target: "network" }]),
  ];
}

/**
 * The leader and one follower append many entries that are never committed, then rejoin a new leader whose log is short. A
 * server that accepts a commit index without checking its own entries commits this stale tail.
 */
function staleTail(world: World, leader: ServerReading, prng: Prng): Injection {
  const other = companionOf(world, leader.node, prng);
  const isOther = ({ node }: ServerReading): boolean => node !== leader.node && node !== other;
  return [
    cutOff(world, leader.node, other),
    proposals(10 + prng.nextBelow(30), prng),
    onSuccession(isOther, () => [{ kind: "heal_all", target: "network" }]),
  ];
}

/**
 * Figure 8 of the Raft paper: an entry reaches a minority, and the next leader is isolated as soon as it is elected. A
 * leader of a later term replicates the entry and is restarted, and then the isolated server returns.
 */
function figure8(world: World, leader: ServerReading, prng: Prng): Injection {
  const other = companionOf(world, leader.node, prng);
  const isOther = ({ node }: ServerReading): boolean => node !== leader.node && node !== other;
  let lonely = nameOf(world, other);
  return [
    cutOff(world, leader.node, other),
    proposals(1 + prng.nextBelow(3), prng),
    onSuccession(isOther, ({ node }) => {
      lonely = nameOf(world, node);
      return [
        { kind: "heal_all", target: "network" },
        { kind: "partition", target: "network", group: [lonely] },
      ];
    }),
    onSuccession(
      ({ node }) => nameOf(world, node) !== lonely,
      (successor) => [bounce(successor)],
    ),
    HEAL,
  ];
}

/** Pauses the leader's node and resumes it once another leader is elected, so that it still believes it leads. */
function lateLeader(world: World, leader: ServerReading): Injection {
  const target = nameOf(world, leader.node);
  return [
    atOnce(() => [{ kind: "pause_node", target }]),
    onSuccession(
      () => true,
      () => [{ kind: "resume_node", target }],
    ),
  ];
}

/** Replays messages to and from the leader seconds later, when it leads another term or no longer leads. */
function lateReplies(world: World, leader: ServerReading, prng: Prng): Injection {
  const name = nameOf(world, leader.node);
  const links = world.nodes.filter((node) => node.name !== name).map((node) => `${node.name}-${name}`);
  const replayMs = 1_000 + prng.nextBelow(3_000);
  return [
    atOnce(() =>
      links.map((target) => ({ kind: "link_quality", target, duplicatePercent: 50, replayMs }) as const),
    ),
    proposals(1 + prng.nextBelow(4), prng),
    wait(100_000 + prng.nextBelow(200_000)),
    atOnce(() => [bounce(leader)]),
    onSuccession(
      () => true,
      () => links.map((target) => ({ kind: "calm_link", target }) as const),
    ),
  ];
}

/** Cuts the leader's incoming or outgoing links until another leader is elected or the step times out. */
function oneWay(world: World, leader: ServerReading, prng: Prng): Injection {
  const names = world.nodes.map(({ name }) => name);
  const what = prng.nextBelow(2) === 0 ? "deaf" : "mute";
  const links = deafOrMute(names, nameOf(world, leader.node), what);
  return [
    atOnce(() => [{ kind: "cut_links", target: "network", links }]),
    proposals(1 + prng.nextBelow(3), prng),
    onSuccession(
      () => true,
      () => [],
    ),
    atOnce(() => [{ kind: "heal_links", target: "network", links }]),
  ];
}

function cutOff(world: World, leader: number, other: number): Injection[number] {
  const group = [leader, other].map((index) => nameOf(world, index));
  return atOnce(() => [{ kind: "partition", target: "network", group }]);
}
