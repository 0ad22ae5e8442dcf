/** The outcome of a network partition: the leader still commits, another node leads, or two do. */

import type { DomainEvent } from "../../engine/world/domain-log.ts";
import type { World } from "../../engine/world/world.ts";
import { readConfiguration, readQuorum } from "../../platform/foundation/consensus/index.ts";
import type { InputNote } from "../run/input-note.ts";
import { nodeText, spanText, textOf } from "./facts.ts";
import { leadershipText, nextLeader } from "./outcome-cluster.ts";
import { electedLeader, rivalsText } from "./outcome-election.ts";
import { majorityText } from "./outcome-majority.ts";
import { final, listed, type OutcomeText, waiting } from "./outcome-text.ts";
import type { Say } from "./say-outcome.ts";

export function cut(world: World, note: InputNote, events: readonly DomainEvent[], say: Say): OutcomeText {
  const begun = `${begunText(note, say)} `;
  if (readConfiguration(world.nodes) === undefined) return final(`${begun}${sidesText(world, say)}`);
  const rivals = rivalsText(world, say);
  if (rivals !== undefined) return final(`${begun}${rivals}`);
  if (electedLeader(world) !== undefined)
    return final(`${begun}${majorityText(world, say)}${leadershipText(world, note, events, say)}`);
  const quorum = readQuorum(world);
  const elected = nextLeader(note, events);
  if (quorum === undefined || note.leaderNode === undefined)
    return final(`${begun}${majorityText(world, say)}`);
  const leader = nodeText(note.leaderNode);
  if (elected !== undefined && elected.node !== note.leaderNode) {
    const after = spanText(elected.atUs - note.record.atUs);
    const [node, term] = [nodeText(elected.node), textOf(elected, "term")];
    return final(say("new_leader_after_cut", { leader, node, term, after }));
  }
  if (quorum.centre === note.leaderNode) return final(`${begun}${majorityText(world, say)}`);
  return waiting(say("leader_cut_off", { leader }));
}

function begunText({ record: { action } }: InputNote, say: Say): string {
  if (action.kind === "cut_link") return say("link_cut", { link: action.target });
  return action.kind === "cut_links" ? say("links_cut", { count: action.links.length }) : say("cut", {});
}

/** Where nothing is decided together, each side goes on by itself. */
function sidesText({ nodes, network }: World, say: Say): string {
  const islands = network.islands((index) => nodes[index]?.up === true);
  const sides = new Map<number, number[]>();
  for (const { up, index } of nodes) {
    const island = islands[index] ?? index;
    if (up) sides.set(island, [...(sides.get(island) ?? []), index]);
  }
  if (sides.size < 2) return say("still_joined", {});
  return say("sides", { sides: Array.from(sides.values(), (side) => listed(side, say)).join(" | ") });
}
