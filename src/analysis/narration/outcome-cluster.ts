/** The outcome of an action for Raft leadership: the next leader and the time it took, or no change. */

import type { DomainEvent } from "../../engine/world/domain-log.ts";
import type { World } from "../../engine/world/world.ts";
import { consensusStateOf, readLeader, readServer } from "../../platform/foundation/consensus/index.ts";
import type { InputNote } from "../run/input-note.ts";
import { nodeText, numberOf, spanText, textOf } from "./facts.ts";
import { electedLeader } from "./outcome-election.ts";
import { replacedText } from "./outcome-log.ts";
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
  if (elected === undefined) return waiting(say("no_heartbeat", { lost }));
  const expectedUs = expectedWaitUs(world, note, elected.node);
  const text = say("new_leader", {
    node: nodeText(elected.node),
    term: textOf(elected, "term"),
    after: spanText(elected.atUs - note.record.atUs),
    cause,
    waited: spanText(numberOf(elected, "waitedUs")),
    expected: expectedUs === undefined ? "" : say("expected", { time: spanText(expectedUs) }),
  });
  // Explains why no node looks dead afterwards.
  const restarted = events.find(
    (event) => event.name === "otp.child_restarted" && textOf(event, "previous") === note.pid,
  );
  const restart =
    restarted === undefined ? "" : ` ${say("leader_restarted", { node: nodeText(restarted.node) })}`;
  return { ...final(text + restart), eventAtUs: elected.atUs };
}

export function nextLeader(note: InputNote, events: readonly DomainEvent[]): DomainEvent | undefined {
  return events.find((event) => event.name === "raft.leader_elected" && numberOf(event, "term") > note.term);
}

/**
 * How long after it last heard the old leader the next one should have won: the shortest election timeout there was, and
 * the way to the others and back, once for the vote and once for the pre-vote.
 */
function expectedWaitUs(world: World, note: InputNote, winner: number): number | undefined {
  const node = world.nodes[winner];
  const server = node === undefined ? undefined : readServer(node);
  const raft = server === undefined ? undefined : consensusStateOf(server.process)?.raft;
  const others = world.nodes.filter(({ index }) => index !== winner);
  if (note.electionTimeoutUs === undefined || raft === undefined || others.length === 0) return undefined;
  const ways = others.map(({ index }) => world.network.meanLatencyUs(winner, index));
  const wayUs = ways.reduce((sum, one) => sum + one, 0) / ways.length;
  return Math.round(note.electionTimeoutUs + (raft.config.preVote ? 4 : 2) * wayUs);
}

/** A process was suspended or hangs. The others take a leader that does nothing for one that is gone. */
export function stopped(
  world: World,
  note: InputNote,
  events: readonly DomainEvent[],
  { say, lost }: { readonly say: Say; readonly lost: string },
): OutcomeText {
  if (!note.isLeaderProcess) return final(lost);
  if (nextLeader(note, events) === undefined) return waiting(say("no_heartbeat", { lost }));
  return final(`${lost}${leadershipText(world, note, events, say)}`);
}

/** Votes are in by then, or nobody gives any. */
const VOTED_WITHIN_US = 500_000;

/** A server was told to stand for election, or the leader to hand over to it. */
export function stoodForElection(
  world: World,
  note: InputNote,
  events: readonly DomainEvent[],
  say: Say,
): OutcomeText {
  const { target: node } = note.record.action;
  const elected = events.find(({ name }) => name === "raft.leader_elected");
  if (elected === undefined) {
    const leader = readLeader(world.nodes);
    const isOver = world.nowUs > note.record.atUs + VOTED_WITHIN_US;
    if (leader === undefined || !isOver) return waiting(say("asks_for_votes", { node }));
    const leads = nodeText(leader.node);
    return final(leads === node ? say("still_leads", { node }) : say("not_elected", { node, leader: leads }));
  }
  const after = spanText(elected.atUs - note.record.atUs);
  const won = say("won", { node: nodeText(elected.node), term: textOf(elected, "term"), after });
  return final(`${won}${replacedText(world, note, say)}`);
}

/**
 * Whether an intervention that harms no server by itself has cost the cluster its leader; "" where nobody leads a log. Where
 * a service elects a leader beside the log's, it is the one meant, and the log's is named if it is another.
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
  const ofLog = elected.node === leader.node ? "" : ` ${say("leads_log", { node: nodeText(leader.node) })}`;
  return ` ${sinceThen(elected, events, "election.leader_elected", say)}${ofLog}`;
}

function sinceThen(
  leader: { readonly node: number; readonly term: number },
  events: readonly DomainEvent[],
  election: string,
  say: Say,
): string {
  const times = events.filter(({ name }) => name === election).length;
  const node = nodeText(leader.node);
  if (times === 0) return say("still_leads", { node });
  const often = times === 1 ? say("once", {}) : say("times", { times });
  return say("leads_now", { node, term: leader.term, often });
}
