/** The outcome of losing the leader where an election service, not Raft, chooses it. */

import { nodeName } from "../../engine/base/index.ts";
import type { DomainEvent } from "../../engine/world/domain-log.ts";
import type { World } from "../../engine/world/world.ts";
import { type ElectionView, readElectionOn } from "../../platform/foundation/election/index.ts";
import type { InputNote } from "../run/input-note.ts";
import { numberOf, spanText, textOf } from "./facts.ts";
import { faultTone, majorityText } from "./outcome-majority.ts";
import { placementText } from "./outcome-placement.ts";
import { final, type OutcomeText, sayNodes, waiting } from "./outcome-text.ts";
import type { Say } from "./say-outcome.ts";

/** A node was crashed or paused; undefined where no election service runs. */
export function electedLost(
  world: World,
  note: InputNote,
  events: readonly DomainEvent[],
  say: Say,
): OutcomeText | undefined {
  const beliefs = viewsOf(world).map(({ leader }) => leader);
  if (beliefs.length === 0) return undefined;
  const { kind, target } = note.record.action;
  const [fate, cause] =
    kind === "crash_node" ? (["node_crashed", "crashed"] as const) : (["node_paused", "paused"] as const);
  const lost = say(fate, { node: target });
  const isTarget = (leader: number | null | undefined): boolean =>
    typeof leader === "number" && world.nodes[leader]?.name === target;
  const hasLed = events.some(
    (event) => event.name === "election.leader_lost" && isTarget(numberOf(event, "leader")),
  );
  const placement = placementText(world, note, events, say);
  if (!hasLed && !beliefs.some(isTarget))
    return final(`${lost} ${majorityText(world, say)}${placement}`, faultTone(world));
  const elected = events.find((event) => event.name === "election.leader_elected");
  if (elected === undefined) return waiting(say("no_heartbeat", { lost }));
  const after = spanText(elected.atUs - note.record.atUs);
  const [node, term] = [nodeName(elected.node), textOf(elected, "term")];
  const text = say("new_elected", { node, term, after, cause: say(cause, { node: target }) });
  return { ...final(text + placement, faultTone(world)), eventAtUs: elected.atUs };
}

/** The single node that considers itself leader; undefined without an election service, or with no or several leaders. */
export function electedLeader(world: World): ElectionView | undefined {
  const leaders = viewsOf(world).filter(({ isLeader }) => isLeader);
  return leaders.length === 1 ? leaders[0] : undefined;
}

/** Describes a split brain, with two or more leaders at once; undefined if there is at most one. */
export function rivalsText(world: World, say: Say): string | undefined {
  const leaders = viewsOf(world).filter(({ isLeader }) => isLeader);
  if (leaders.length < 2) return undefined;
  const nodes = sayNodes(
    leaders.map(({ node }) => node),
    say,
  );
  return say("rivals", { nodes });
}

function viewsOf({ nodes }: World): readonly ElectionView[] {
  return nodes.flatMap((node) => (node.paused ? undefined : readElectionOn(node)) ?? []);
}
