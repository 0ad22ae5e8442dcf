/** The outcome of an action for Raft leadership: the next leader and the time it took, or no change. */

import { nodeName } from "../../engine/base/index.ts";
import type { EventName } from "../../engine/kernel/index.ts";
import { type DomainEvent, isNamed } from "../../engine/world/domain-log.ts";
import type { World } from "../../engine/world/world.ts";
import { readLeader } from "../../platform/foundation/consensus/index.ts";
import type { InputNote } from "../run/input-note.ts";
import { numberOf, spanText, textOf } from "./facts.ts";
import { electedLeader } from "./outcome-election.ts";
import { replacedText } from "./outcome-log.ts";
import { faultTone, majorityText } from "./outcome-majority.ts";
import { placementText } from "./outcome-placement.ts";
import { final, type OutcomeText, waiting } from "./outcome-text.ts";
import type { Say } from "./say-outcome.ts";

/** The leader was killed, or its node crashed or paused. */
export function leaderLost(
  world: World,
  note: InputNote,
  events: readonly DomainEvent[],
  say: Say,
): OutcomeText {
  const { kind, target: node } = note.record.action;
  const [lost, cause] =
    kind === "crash_node"
      ? [say("node_crashed", { node }), say("crashed", { node })]
      : kind === "pause_node"
        ? [say("node_paused", { node }), say("paused", { node })]
        : [say("leader_killed", {}), say("killed", {})];
  const elected = nextLeader(note, events);
  const isNode = !note.isLeaderProcess;
  const placement = isNode ? placementText(world, note, events, say) : "";
  if (faultTone(world) === "bad") return final(`${lost} ${majorityText(world, say)}${placement}`, "bad");
  if (elected === undefined) return waiting(say("no_heartbeat", { lost }));
  const after = spanText(elected.atUs - note.record.atUs);
  const text = say("new_leader", {
    node: nodeName(elected.node),
    term: textOf(elected, "term"),
    after,
    cause,
  });
  // Explains why no node looks dead afterwards.
  const restarted = events
    .filter(isNamed("otp.child_restarted"))
    .find((event) => textOf(event, "previous") === note.pid);
  const restart =
    restarted === undefined ? "" : ` ${say("leader_restarted", { node: nodeName(restarted.node) })}`;
  return { ...final(text + restart + placement, isNode ? "warning" : "good"), eventAtUs: elected.atUs };
}

export function nextLeader(
  note: InputNote,
  events: readonly DomainEvent[],
): DomainEvent<"raft.leader_elected"> | undefined {
  return events.filter(isNamed("raft.leader_elected")).find((event) => numberOf(event, "term") > note.term);
}

/** A process was suspended or hangs. Followers treat an unresponsive leader as dead. */
export function stopped(
  world: World,
  note: InputNote,
  events: readonly DomainEvent[],
  { say, lost }: { readonly say: Say; readonly lost: string },
): OutcomeText {
  if (!note.isLeaderProcess) return final(lost, "warning");
  if (nextLeader(note, events) === undefined) return waiting(say("no_heartbeat", { lost }));
  return final(`${lost}${leadershipText(world, note, events, say)}`, "warning");
}

/** If no leader is elected within this time, the election is reported as over. */
const VOTED_WITHIN_US = 500_000;

/** A server was told to stand for election, or the leader to hand over to it. */
export function stoodForElection(
  world: World,
  note: InputNote,
  events: readonly DomainEvent[],
  say: Say,
): OutcomeText {
  const { target: node } = note.record.action;
  const elected = events.find((event) => event.name === "raft.leader_elected");
  if (elected === undefined) {
    const leader = readLeader(world.nodes);
    const isOver = world.nowUs > note.record.atUs + VOTED_WITHIN_US;
    if (leader === undefined || !isOver) return waiting(say("asks_for_votes", { node }));
    const leads = nodeName(leader.node);
    return leads === node
      ? final(say("still_leads", { node }))
      : final(say("not_elected", { node, leader: leads }), "warning");
  }
  const after = spanText(elected.atUs - note.record.atUs);
  const won = say("won", { node: nodeName(elected.node), term: textOf(elected, "term"), after });
  return final(
    `${won}${replacedText(world, note, say)}`,
    nodeName(elected.node) === node ? "good" : "neutral",
  );
}

/**
 * Says whether an action that harms no server directly has changed the leader; "" if there is no Raft leader. If an
 * election service runs too, its leader is reported, and the Raft leader is named if it differs.
 */
export function leadershipText(
  world: World,
  note: InputNote,
  events: readonly DomainEvent[],
  say: Say,
): string {
  const leader = readLeader(world.nodes);
  if (note.leaderNode === undefined || leader === undefined) return "";
  const elected = electedLeader(world);
  if (elected === undefined) return ` ${sinceThen(leader, events, "raft.leader_elected", say)}`;
  const ofLog = elected.node === leader.node ? "" : ` ${say("leads_log", { node: nodeName(leader.node) })}`;
  return ` ${sinceThen(elected, events, "election.leader_elected", say)}${ofLog}`;
}

function sinceThen(
  leader: { readonly node: number; readonly term: number },
  events: readonly DomainEvent[],
  election: EventName,
  say: Say,
): string {
  const times = events.filter(({ name }) => name === election).length;
  const node = nodeName(leader.node);
  if (times === 0) return say("still_leads", { node });
  const often = times === 1 ? say("once", {}) : say("times", { times });
  return say("leads_now", { node, term: leader.term, often });
}
