/**
 * The state of a cluster in sentences: which servers reach each other and what they can do, why nothing can be
 * committed, and what happened last.
 */

import { narrate } from "../../analysis/narration/narrate.ts";
import { listed, nodeName, pluralize } from "../../engine/base/index.ts";
import type { Node } from "../../engine/kernel/index.ts";
import type { DomainEvent } from "../../engine/world/domain-log.ts";
import { isServerHung, type QuorumStatus } from "../../platform/foundation/consensus/index.ts";
import type { ConsensusConfiguration, ConsensusSide } from "../assigns/raft-log.ts";
import type { ConfigurationReading, Lane } from "./reading.ts";

const namesOrNobody = (names: readonly string[]): string => listed(names) || "nobody";

const majorityOf = (group: readonly number[]): number => Math.floor(group.length / 2) + 1;

/** The voter sets that each need a majority: two during joint consensus, otherwise one. */
function groupsOf({ voters, outgoing = [] }: ConfigurationReading): readonly (readonly number[])[] {
  return outgoing.length === 0 ? [voters] : [voters, outgoing];
}

function isQuorumOf(configuration: ConfigurationReading, holds: (id: number) => boolean): boolean {
  return groupsOf(configuration).every((group) => group.filter(holds).length >= majorityOf(group));
}

export function votersOf({ voters, outgoing = [] }: ConfigurationReading): number[] {
  return Array.from(new Set([...voters, ...outgoing])).sort((a, b) => a - b);
}

export function configurationAssigns(
  index: number,
  configuration: ConfigurationReading,
): ConsensusConfiguration {
  const { voters, outgoing = [], learners = [] } = configuration;
  return {
    index,
    voters: voters.map(nodeName),
    outgoing: outgoing.map(nodeName),
    learners: learners.map(nodeName),
    text: configurationText(configuration),
  };
}

export function configurationText({ voters, outgoing = [], learners = [] }: ConfigurationReading): string {
  const learning = learners.length === 0 ? "" : `; learners: ${namesOrNobody(learners.map(nodeName))}`;
  if (outgoing.length > 0)
    return `joint consensus of ${namesOrNobody(voters.map(nodeName))} (new) and ${namesOrNobody(outgoing.map(nodeName))} (old)${learning}`;
  return `quorum is ${majorityOf(voters)} of ${pluralize(voters.length, "voter")}: ${namesOrNobody(voters.map(nodeName))}${learning}`;
}

/** Describes the quorum, such as "3 of the 5 voters". */
function quorumText(configuration: ConfigurationReading): string {
  return groupsOf(configuration)
    .map((group, i) => {
      const which = groupsOf(configuration).length === 1 ? "" : i === 0 ? "new " : "old ";
      return `${majorityOf(group)} of the ${group.length} ${which}voters`;
    })
    .join(" and ");
}

export interface Situation {
  readonly lanes: readonly Lane[];
  readonly network: {
    isCut(a: number, b: number): boolean;
    isBlocked(a: number, b: number): boolean;
    islands(isUp: (node: number) => boolean): readonly number[];
  };
  readonly configuration: ConfigurationReading;
  /** The node index of the active leader. */
  readonly leader: number | null;
  readonly term: number;
  /** Undefined while no server runs. */
  readonly quorum: QuorumStatus | undefined;
  /** The voters that a server reaches over its own links, itself included. */
  readonly reachedFrom: (id: number) => readonly number[];
}

const acts = (node: Node | undefined): boolean => node?.up === true && !node.paused;

/** Whether this server, were it to lead, could commit. */
function canCommit({ configuration, reachedFrom }: Situation, id: number): boolean {
  const reached = reachedFrom(id);
  return isQuorumOf(configuration, (other) => reached.includes(other));
}

/** Raft does not relay messages, so the first side is the leader and its direct peers. The rest are grouped by connectivity. */
export function sidesOf(situation: Situation): ConsensusSide[] {
  const { lanes, network, quorum } = situation;
  const up = lanes.flatMap(({ node }) => (node.up ? node.index : []));
  const centre = quorum?.state === "lost" ? undefined : quorum?.centre;
  const main = up.filter((id) => centre !== undefined && !network.isBlocked(centre, id));
  const rest = up.filter((id) => !main.includes(id));
  const islands = network.islands((index) => rest.includes(index));
  const groups = new Map<number | undefined, number[]>();
  for (const id of rest) groups.set(islands[id], [...(groups.get(islands[id]) ?? []), id]);
  const others = Array.from(groups.values(), (group) => otherSide(situation, group, main));
  return quorum === undefined || centre === undefined
    ? others
    : [mainSide(situation, quorum, main), ...others];
}

function mainSide(
  { lanes, network }: Situation,
  quorum: QuorumStatus,
  group: readonly number[],
): ConsensusSide {
  const { members, voters, centre, leader } = quorum;
  const isApart = lanes.some(({ node }) => node.up && !group.includes(node.index));
  const hasCut = group.some((a) => group.some((b) => a < b && network.isBlocked(a, b)));
  const isWhole = lanes.every(({ node }) => acts(node) && !isServerHung(node)) && !hasCut;
  const count = `${members.length} of ${pluralize(voters.length, "voter")}, a quorum`;
  return {
    nodes: group.filter((id) => acts(lanes[id]?.node)).map(nodeName),
    hasQuorum: true,
    title: isApart ? "Majority side" : isWhole ? "All connected" : "Quorum",
    text:
      leader === null
        ? `${nodeName(centre)} reaches ${count}: it can be elected and then commit.`
        : `The leader ${nodeName(leader)} reaches ${count}: it can commit.`,
  };
}

function otherSide(situation: Situation, group: readonly number[], main: readonly number[]): ConsensusSide {
  const { configuration, lanes, network, quorum } = situation;
  const side = { nodes: group.map(nodeName), hasQuorum: false };
  const bridges = main.filter(
    (id) => acts(lanes[id]?.node) && group.some((other) => !network.isBlocked(id, other)),
  );
  if (quorum !== undefined && bridges.length > 0) {
    const centre = nodeName(quorum.centre);
    const text = `No link to ${centre}. The link to ${namesOrNobody(bridges.map(nodeName))} does not help, because Raft does not relay: no new entry arrives here.`;
    return { ...side, title: `Cut off from ${centre}`, text };
  }
  const reach = Math.max(...group.map((id) => situation.reachedFrom(id).length));
  const leaders = group.filter((id) => lanes[id]?.raft?.role.kind === "leader");
  const isAlone = lanes.every(({ node }) => !node.up || group.includes(node.index));
  return {
    ...side,
    title: isAlone ? "No quorum" : "Minority side",
    text: `${reach} of ${pluralize(votersOf(configuration).length, "voter")}: ${minorityText(situation, group, leaders)}`,
  };
}

function minorityText(
  { lanes, configuration }: Situation,
  group: readonly number[],
  leaders: readonly number[],
): string {
  const [leader] = leaders;
  const needed = quorumText(configuration);
  const verb = group.length === 1 ? "it" : "they";
  if (leader !== undefined) {
    const { term, raft } = lanes[leader] ?? {};
    const end =
      raft?.config.checkQuorum === false
        ? "It stays leader until it sees a higher term."
        : "It steps down when it notices.";
    return `${nodeName(leader)} still considers itself the leader of term ${term}. It can append but not commit: ${needed} are needed. ${end}`;
  }
  return `no quorum, ${needed} are needed. Stale reads are possible, but ${verb} cannot elect a leader or commit.`;
}

/** Why nothing can be committed; null when something can. */
export function whyOf(situation: Situation): string | null {
  const { lanes, configuration, leader, term } = situation;
  const voters = votersOf(configuration);
  const able = voters.filter((id) => canCommit(situation, id));
  if (able.length === 0)
    return `Nothing can be committed: ${quorumText(configuration)} must agree, and no server can reach that many. ${lackText(situation, voters)}`;
  if (leader === null) {
    const standing = voters.filter((id) => isStanding(lanes[id]));
    const doing =
      standing.length === 0
        ? "waiting for an election timeout"
        : `${namesOrNobody(standing.map(nodeName))} ${standing.length === 1 ? "asks" : "ask"} for votes`;
    return `Nothing can be committed until there is a leader: ${doing}.`;
  }
  if (!able.includes(leader))
    return `${nodeName(leader)} leads term ${term} but can no longer reach a quorum. ${namesOrNobody(able.map(nodeName))} will elect a new leader after an election timeout.`;
  return null;
}

function isStanding(lane: Lane | undefined): boolean {
  const kind = lane?.raft?.role.kind;
  return kind === "candidate" || kind === "pre_candidate";
}

function lackText({ lanes, network }: Situation, voters: readonly number[]): string {
  const down = voters.filter((id) => lanes[id]?.node.up !== true);
  const paused = voters.filter((id) => lanes[id]?.node.paused === true);
  const hung = lanes.flatMap(({ node }) =>
    voters.includes(node.index) && isServerHung(node) ? node.index : [],
  );
  const isPartitioned = voters.some((a) => voters.some((b) => a < b && network.isCut(a, b)));
  const isBlocked = voters.some((a) => voters.some((b) => a < b && network.isBlocked(a, b)));
  const parts = [
    ...(down.length > 0
      ? [`${namesOrNobody(down.map(nodeName))} ${down.length === 1 ? "is" : "are"} down`]
      : []),
    ...(paused.length > 0
      ? [`${namesOrNobody(paused.map(nodeName))} ${paused.length === 1 ? "is" : "are"} paused`]
      : []),
    ...(hung.length > 0 ? [`Raft hangs on ${namesOrNobody(hung.map(nodeName))}`] : []),
    ...(isBlocked ? [isPartitioned ? "links are cut" : "links deliver nothing"] : []),
  ];
  const text = parts.length === 0 ? "they are still starting" : parts.join(", ");
  return /^n\d/.test(text) ? `${text}.` : `${text[0]?.toUpperCase()}${text.slice(1)}.`;
}

/**
 * Whether a follower is lagging. Entries in flight do not count: lag begins when an entry has been missing, or the follower
 * silent, for longer than a heartbeat interval plus a round trip.
 */
function lagsBehind(leader: Lane, other: Lane): boolean {
  if (other.raft === undefined) return true;
  if (leader.raft === undefined || other.lastIndex >= leader.lastIndex) return false;
  const { config, role } = leader.raft;
  const nowUs = leader.node.localUs(0);
  const { heardUs = nowUs, followedUs = -1 } =
    role.progress?.find(({ peer }) => peer === other.node.index) ?? {};
  const tripUs = followedUs < 0 ? 0 : Math.max(0, heardUs - followedUs);
  const sinceUs = Math.min(heardUs, takenUs(leader, other.lastIndex + 1) ?? heardUs);
  return nowUs - sinceUs > config.heartbeatUs + tripUs;
}

/** When the leader took the first command from `index` on. */
function takenUs({ entryAt, lastIndex }: Lane, index: number): number | undefined {
  for (let at = index; at <= lastIndex; at++) {
    const timeUs = entryAt(at)?.timeUs;
    if (timeUs !== undefined) return timeUs;
  }
  return undefined;
}

/** The cluster's status in one sentence. */
export function standingOf({ lanes, leader, term }: Situation): string {
  const running = lanes.filter(({ raft }) => raft !== undefined).length;
  if (leader === null) return `No leader. ${running} of ${lanes.length} servers are running.`;
  const lane = lanes[leader];
  const down = lanes.filter(({ node }) => !node.up);
  const behind = lanes.filter((other) => other.node.up && lane !== undefined && lagsBehind(lane, other));
  const clause = (some: readonly Lane[], one: string, many: string): string =>
    `${namesOrNobody(some.map(({ node }) => node.name))} ${some.length === 1 ? one : many}`;
  const followers =
    behind.length > 0
      ? clause(behind, "lags behind", "lag behind")
      : `all ${down.length > 0 ? "running " : ""}followers are up to date`;
  const lost = down.length > 0 ? ` ${clause(down, "is down", "are down")}.` : "";
  return `${nodeName(leader)} leads term ${term}; entries up to ${lane?.commitIndex ?? 0} are committed, ${followers}.${lost}`;
}

/** Describes an event, in this page's own wording if it has one and otherwise as the narration does. */
export function newsText(event: DomainEvent): string {
  const deed = deedOf(event);
  if (deed !== undefined) return `${nodeName(event.node)} ${deed}.`;
  return (
    narrate(event, (pid) => pid.toString())?.text ??
    `${nodeName(event.node)}: ${event.name.slice("raft.".length).replaceAll("_", " ")}.`
  );
}

function deedOf({ name, data }: DomainEvent): string | undefined {
  switch (name) {
    case "raft.pre_vote_started":
      return `timed out and started a PreVote for term ${data.term + 1}`;
    case "raft.stepped_down":
      return `stepped down: ${STEP_DOWN[data.reason] ?? String(data.reason).replaceAll("_", " ")}`;
    case "raft.snapshot_taken":
      return `took a snapshot and compacted its log up to entry ${data.index}`;
    case "raft.snapshot_installed":
      return `installed a snapshot up to entry ${data.index}`;
    default:
      return undefined;
  }
}

const STEP_DOWN: Readonly<Record<string, string>> = {
  no_quorum_contact: "it did not hear from a quorum within an election timeout",
  higher_term: "it saw a higher term",
  newer_leader: "it heard from a newer leader",
  removed: "it is no longer a voter",
  disk_refused: "its disk refused a write",
};
