/** Directed faults that make Raft logs diverge, each aimed at one rule of the protocol. */

import type { Prng } from "../../engine/base/index.ts";
import { deafOrMute } from "../../engine/world/faults/partition-shapes.ts";
import type { World } from "../../engine/world/world.ts";
import type { ServerReading } from "../../platform/foundation/consensus/index.ts";
import { atOnce, type Injection } from "./injection.ts";
import { bounce, companionOf, HEAL, nameOf, onSuccession, proposals, wait } from "./steps.ts";

/**
 * Isolates the leader and one follower with entries that will never be committed. On the other side a new leader is
 * elected and restarted, then a second is elected, and only then the partition heals. This leaves two logs of equal length
 * and different content.
 */
export function usurp(world: World, leader: ServerReading, prng: Prng): Injection {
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
export function staleTail(world: World, leader: ServerReading, prng: Prng): Injection {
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
export function figure8(world: World, leader: ServerReading, prng: Prng): Injection {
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
export function lateLeader(world: World, leader: ServerReading): Injection {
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
export function lateReplies(world: World, leader: ServerReading, prng: Prng): Injection {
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
export function oneWay(world: World, leader: ServerReading, prng: Prng): Injection {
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
