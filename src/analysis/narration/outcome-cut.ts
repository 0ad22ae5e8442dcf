/** The outcome of a network partition: the leader still commits, another node leads, or two do. */

import { nodeName } from "../../engine/base/index.ts";
import type { DomainEvent } from "../../engine/world/domain-log.ts";
import { clusterNodes } from "../../engine/world/scenario.ts";
import type { World } from "../../engine/world/world.ts";
import { readConfiguration, readQuorum } from "../../platform/foundation/consensus/index.ts";
import type { InputNote } from "../run/input-note.ts";
import { spanText, textOf } from "./facts.ts";
import { leadershipText, nextLeader } from "./outcome-cluster.ts";
import { electedLeader, rivalsText } from "./outcome-election.ts";
import { faultTone, majorityText } from "./outcome-majority.ts";
import { placementText } from "./outcome-placement.ts";
import { final, type OutcomeText, sayNodes, waiting } from "./outcome-text.ts";
import type { Say } from "./say-outcome.ts";

export function cut(world: World, note: InputNote, events: readonly DomainEvent[], say: Say): OutcomeText {
  const begun = begunText(world, note, say);
  const told = (text: string, tone = faultTone(world)): OutcomeText =>
    final(`${begun} ${text}${placementText(world, note, events, say)}`, tone);
  if (readConfiguration(world.nodes) === undefined) {
    const sides = sidesText(world, say);
    return sides === undefined
      ? told(say("still_joined", {}))
      : final(`${say("cut", {})} ${sides}`, "warning");
  }
  const rivals = rivalsText(world, say);
  if (rivals !== undefined) return told(rivals, "bad");
  if (electedLeader(world) !== undefined)
    return told(`${majorityText(world, say)}${leadershipText(world, note, events, say)}`);
  const quorum = readQuorum(world);
  const elected = nextLeader(note, events);
  if (quorum === undefined || note.leaderNode === undefined) return told(majorityText(world, say));
  const leader = nodeName(note.leaderNode);
  if (elected !== undefined && elected.node !== note.leaderNode) {
    const after = spanText(elected.atUs - note.record.atUs);
    const [node, term] = [nodeName(elected.node), textOf(elected, "term")];
    return told(say("new_leader_after_cut", { leader, node, term, after }));
  }
  if (quorum.centre === note.leaderNode) return told(majorityText(world, say));
  return waiting(`${begun} ${say("leader_cut_off", { leader })}`);
}

/** More nodes or links than this are counted, not named. */
const NAMED_MAX = 9;

/** Names all the links that the inputs of this instant have cut: one drag gives an input for each link. */
function begunText(world: World, { record }: InputNote, say: Say): string {
  const links = linksCutAt(world, record.atUs);
  const [first] = links;
  if (first === undefined || links.length === 1) {
    const link =
      first === undefined || record.action.kind === "cut_link" ? record.action.target : linkText(first);
    return first === undefined && record.action.kind !== "cut_link"
      ? say("cut", {})
      : say("link_cut", { link });
  }
  const sides = sidesOf(links);
  if (sides === undefined || sides.flat().length > NAMED_MAX) {
    const nodes = clusterNodes(world);
    const islands = world.network.islands((index) => nodes[index]?.up === true);
    if (new Set(islands.filter((_, index) => nodes[index]?.up)).size > 1) return say("cut", {});
    return links.length > NAMED_MAX / 2
      ? say("links_cut", { count: links.length })
      : say("links_named", { links: links.map(linkText).join(", ") });
  }
  const reaches = (node: number, side: readonly number[]): boolean =>
    side.some((other) => !world.network.isCut(node, other));
  const bridges = clusterNodes(world).filter(
    ({ up, index }) => up && sides.every((side) => !side.includes(index) && reaches(index, side)),
  );
  const [some, others] = [sayNodes(sides[0], say), sayNodes(sides[1], say)];
  return bridges.length === 0 || bridges.length > NAMED_MAX
    ? say("sides_cut", { some, others })
    : say("cut_incomplete", { some, others, nodes: sayNodes(bridges, say) });
}

type Link = readonly [number, number];

function linksCutAt({ outages, inputs }: World, atUs: number): readonly Link[] {
  return outages.items.flatMap(({ node, peer, isOver, inputSeq }): Link[] =>
    peer !== null && !isOver && inputs[inputSeq - 1]?.atUs === atUs ? [[node, peer]] : [],
  );
}

function linkText([a, b]: Link): string {
  return `${nodeName(a)}-${nodeName(b)}`;
}

/** The two groups of nodes, if the links are exactly those between them. */
function sidesOf(links: readonly Link[]): readonly [readonly number[], readonly number[]] | undefined {
  const peersOf = (node: number | undefined): number[] =>
    links.flatMap(([a, b]) => (a === node ? b : b === node ? a : [])).sort((a, b) => a - b);
  const others = peersOf(links.reduce((least, [a]) => Math.min(least, a), Number.POSITIVE_INFINITY));
  const some = peersOf(others[0]);
  const [left, right] = [new Set(some), new Set(others)];
  const isAcross = ([a, b]: Link): boolean => (left.has(a) && right.has(b)) || (left.has(b) && right.has(a));
  return links.length === some.length * others.length && links.every(isAcross) ? [some, others] : undefined;
}

/** Where nothing is decided together, each side goes on by itself. */
function sidesText({ nodes, network }: World, say: Say): string | undefined {
  const islands = network.islands((index) => nodes[index]?.up === true);
  const sides = new Map<number, number[]>();
  for (const { up, index } of nodes) {
    const island = islands[index] ?? index;
    if (up) sides.set(island, [...(sides.get(island) ?? []), index]);
  }
  if (sides.size < 2) return undefined;
  return say("sides", { sides: Array.from(sides.values(), (side) => sayNodes(side, say)).join(" | ") });
}
