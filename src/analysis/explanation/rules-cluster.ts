/** The causes of elections, suspicion and failover. */

import { nodeName, SECOND_US } from "#beam/base/index.ts";
import { type DomainEvent, type FieldValues, isNamed } from "#beam/world/domain-log.ts";
import { numberOf, textOf } from "../narration/facts.ts";
import {
  type Cause,
  hasFields,
  lastOf,
  type Past,
  type Rule,
  type RuleOn,
  type Rules,
  since,
} from "./past.ts";
import { cureBehind, faultAround, faultBehind } from "./silence.ts";

/** The event's node has heard nothing from the node in this field. */
function silenceOf<Field extends string>(name: Field, process?: string): RuleOn<NoInfer<Field>> {
  return (event, past) => {
    const silence = { silent: numberOf(event, name), observer: event.node, atUs: event.atUs };
    return faultBehind(past, { ...silence, ...(process && { process }) }) ?? "no_fault";
  };
}

function returnOf<Field extends string>(name: Field): RuleOn<NoInfer<Field>> {
  return (event, past) =>
    cureBehind(past, { silent: numberOf(event, name), observer: event.node, atUs: event.atUs });
}

/** The event's node has heard nothing from a Raft leader. */
export function leaderSilence({ node, atUs }: DomainEvent, past: Past): Cause {
  const elected = lastOf(past, "raft.leader_elected");
  if (elected === undefined) return faultAround(past, node, atUs) ?? "start";
  const silence = { silent: elected.node, observer: node, atUs, process: "consensus" };
  const resigned = since(elected.atUs, lastOf(past, "raft.stepped_down", { node: elected.node }));
  const restarted = lastOf(past, "otp.child_started", { node: elected.node, id: "consensus" });
  return faultBehind(past, silence) ?? resigned ?? since(elected.atUs, restarted) ?? "no_fault";
}

const electionStarted: Rule<"raft.election_started"> = (event, past) => {
  const { node, atUs } = event;
  const order = past.run.notes.findLast(
    ({ record }) =>
      ["campaign", "transfer_leadership"].includes(record.action.kind) &&
      record.action.target === nodeName(node) &&
      record.atUs <= atUs &&
      record.atUs > atUs - SECOND_US,
  );
  const preVote = lastOf(past, "raft.pre_vote_started", { node, term: numberOf(event, "term") - 1 });
  return order?.number ?? preVote ?? leaderSilence(event, past);
};

const steppedDown: Rule<"raft.stepped_down"> = (event, past) => {
  const reason = textOf(event, "reason");
  if (reason === "no_quorum_contact" || reason === "disk_refused")
    return faultAround(past, event.node, event.atUs) ?? "no_fault";
  if (reason === "removed") return undefined;
  const ledFromUs = lastOf(past, "raft.leader_elected", { node: event.node })?.atUs ?? 0;
  return (
    since(ledFromUs + 1, lastOf(past, "raft.leader_elected")) ??
    since(ledFromUs, lastOf(past, "raft.election_started"))
  );
};

/** Suspicion spreads by gossip, so it is traced to the node that raised it first. */
function firstSuspicion(
  event: DomainEvent<"membership.suspected" | "membership.died">,
  { events }: Past,
): DomainEvent | undefined {
  const fields = { member: numberOf(event, "member"), incarnation: numberOf(event, "incarnation") };
  return events.find((one) => one.name === "membership.suspected" && hasFields(one, fields));
}

/** A child starts anew because its node was lost, a user has moved it, its home is back, or it has crashed. */
const copyStarted: Rule<"placement.copy_started"> = (event, past) => {
  const [id, epoch] = [textOf(event, "id"), numberOf(event, "epoch")];
  const [before] = past.events
    .filter(isNamed("placement.copy_started"))
    .filter((one) => textOf(one, "id") === id && numberOf(one, "epoch") <= epoch)
    .sort((a, b) => numberOf(b, "epoch") - numberOf(a, "epoch") || b.atUs - a.atUs);
  const stopped = since(before?.atUs ?? 0, lastOf(past, "placement.copy_stopped", { id }));
  if (before !== undefined && numberOf(before, "epoch") === epoch) return stopped;
  const fromUs = before?.atUs ?? event.atUs - SECOND_US;
  const lost = since(fromUs, lastOf(past, "placement.node_lost", before && { member: before.node }));
  const request = since(fromUs, lastOf(past, "roster.changed", { agent: id }));
  const back = since(fromUs, lastOf(past, "placement.lease_gained", { node: event.node }));
  const hasReturned = back !== undefined && (before !== undefined || epoch > 0) && back.atUs > SECOND_US;
  return lost ?? request ?? (hasReturned ? back : (stopped ?? (epoch === 0 ? "start" : undefined)));
};

/** An agent reports its start just before its supervisor does. */
const agentStarted: Rule<"agent.started" | "agent.restored"> = (event, past) => {
  const fields: FieldValues<"placement.copy_started"> = { node: event.node, id: textOf(event, "agent") };
  const copy = past.run.domain
    .withArchive()
    .filter(isNamed("placement.copy_started"))
    .find((one) => one.atUs >= event.atUs && hasFields(one, fields));
  return copy !== undefined && copy.atUs < event.atUs + SECOND_US ? copyStarted(copy, past) : undefined;
};

const leaseGained: Rule = ({ node, atUs }, past) => {
  const cures = past.run.world.nodes.flatMap(
    ({ index }) => cureBehind(past, { silent: node, observer: index, atUs }) ?? [],
  );
  return cures.length === 0 ? undefined : Math.max(...cures);
};

const isolated: Rule = ({ node, atUs }, past) => faultAround(past, node, atUs) ?? "no_fault";

export const CLUSTER_RULES: Rules = {
  "raft.pre_vote_started": leaderSilence,
  "raft.election_started": electionStarted,
  "raft.leader_elected": (event, past) =>
    lastOf(past, "raft.election_started", { node: event.node, term: numberOf(event, "term") }) ?? "forgotten",
  "raft.stepped_down": steppedDown,
  "detector.suspected": silenceOf("peer"),
  "detector.trusted": returnOf("peer"),
  "membership.suspected": (event, past) => firstSuspicion(event, past) ?? silenceOf("member")(event, past),
  "membership.died": (event, past) => firstSuspicion(event, past) ?? silenceOf("member")(event, past),
  "membership.refuted": (event, past) =>
    lastOf(past, "membership.suspected", { member: numberOf(event, "member") }),
  "membership.joined": returnOf("member"),
  "election.leader_lost": silenceOf("leader"),
  "election.leader_elected": ({ node, atUs }, past) => {
    const fromUs = lastOf(past, "election.leader_elected")?.atUs;
    if (fromUs === undefined) return "start";
    const ended = (fields = {}) =>
      since(fromUs, lastOf(past, ["election.leader_lost", "election.resigned"], fields));
    return ended({ node }) ?? ended() ?? faultAround(past, node, atUs);
  },
  "placement.node_lost": silenceOf("member", "distributed_supervisor"),
  "placement.lease_lost": (event, past) =>
    textOf(event, "cause") === "fenced"
      ? lastOf(past, "placement.node_lost", { member: event.node })
      : isolated(event, past),
  "placement.lease_gained": leaseGained,
  "placement.copy_started": copyStarted,
  "agent.restored": agentStarted,
  "agent.started": agentStarted,
  "lock.lost": isolated,
};
