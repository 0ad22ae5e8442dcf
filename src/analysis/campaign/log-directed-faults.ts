/** Directed faults that make Raft logs diverge, each aimed at one rule of the protocol. */

import type { Prng } from "../../engine/base/index.ts";
import { deafOrMute } from "../../engine/world/faults/partition-shapes.ts";
import type { World } from "../../engine/world/world.ts";
import type { ServerReading } from "../../platform/foundation/consensus/index.ts";
import { atOnce, type Injection } from "./injection.ts";
import { bounce, companionOf, HEAL, nameOf, onSuccession, proposals, wait } from "./steps.ts";

/**
 * The leader and one other are cut off with work that will never be committed; on the other side one leader succeeds
 * and is bounced, a second one succeeds, and only then the cut heals: two logs of equal length and different content.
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
 * A long stale tail: the leader and one other write much that is never committed, then meet a successor whose log is short.
 * Whoever believes a commit index without looking at what it has there commits its own tail.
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
 * Figure 8 of the Raft paper: an entry reaches a minority, its leader goes, a successor is alone as soon as it leads, the
 * entry is spread by a leader of a later term, which goes in its turn, and the lonely one comes back.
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

/** The leader's node stops and goes on, none the wiser, when another one leads. */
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

/** What the leader hears and says comes again, seconds later, when it leads another term or none. */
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

/** The leader can send and hears nothing, or hears and cannot send, until somebody else leads or it has taken too long. */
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
