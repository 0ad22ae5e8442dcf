/** What the Raft picture says: the outcome, the verdict of each side, and the labels of each server. */

import { listed } from "#beam/base/index.ts";
import type { TopicOutcome } from "#dashboard/parts/picture/contract.ts";
import type { Verdict } from "#dashboard/parts/picture/panel.tsx";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { RaftData, RaftServer } from "../view/raft-assigns.ts";

export const namesOf = (servers: readonly RaftServer[]): string => listed(servers.map(({ name }) => name));
const entries = (count: number, kind = ""): string => counted(count, `${kind}entry`, `${kind}entries`);
const isVoter = ({ membership }: RaftServer): boolean => membership === "voter";
const isUp = ({ status }: RaftServer): boolean => status === "up";

const isOutsider = ({ membership }: RaftServer): boolean => membership === "none";

export const hasTrainers = ({ servers }: RaftData): boolean =>
  servers.some(({ batchSize }) => batchSize !== null);

/** Whether it is drawn on the side that does not commit. */
export const isAside = (server: RaftServer): boolean => server.isApart || isOutsider(server);

/** An entry that a majority had, and that a leader of a later term has replaced, as in figure 8 of the Raft paper. */
export function overwrittenOf({ servers, needed }: RaftData): RaftServer["dropped"][number] | undefined {
  return servers
    .flatMap(({ dropped }) => dropped)
    .find(({ copies, wasOfOldTerm }) => wasOfOldTerm && copies >= needed);
}

/** A leader whose oldest uncommitted entry has enough copies, but is of an earlier term. */
function isHeldBack({ needed }: RaftData, { role, term, waiting }: RaftServer): boolean {
  return role === "leader" && waiting !== null && waiting.copies >= needed && waiting.term < term;
}

/** Whether the newest outage led to an election that somebody has won. */
export function hasNewLeader({ leader, term, sinceOutage }: RaftData): boolean {
  return leader !== null && sinceOutage !== null && term > sinceOutage.term;
}

/** The links that are cut although their ends are connected through others. */
function innerCutsOf({ servers }: RaftData): readonly string[] {
  const main = servers.filter((server) => !server.isApart && isUp(server));
  return main.flatMap((a, i) =>
    main
      .slice(i + 1)
      .filter((b) => a.cannotReach.includes(b.name) || b.cannotReach.includes(a.name))
      .map((b) => `${a.name}–${b.name}`),
  );
}

/** How the voters differ from those at the start, such as "n6 joined, and n1 left"; "" if they do not. */
export function voterChangeOf({ servers }: RaftData): string {
  const joined = servers.filter((server) => isVoter(server) && !server.isFounder);
  const left = servers.filter((server) => !isVoter(server) && server.isFounder);
  return [joined.length > 0 && `${namesOf(joined)} joined`, left.length > 0 && `${namesOf(left)} left`]
    .filter((part) => part !== false)
    .join(", and ");
}

export function outcomeOf(data: RaftData, violated: string | undefined): TopicOutcome {
  const { servers, state, leader, needed, voters, unsafe, outages } = data;
  if (violated !== undefined) {
    const broken = `the invariant “${violated.split(":")[0]}”`;
    const text = unsafe
      ? `The leader committed entry ${unsafe.index} with ${counted(unsafe.holders.length, "copy", "copies")} instead of ${needed}, which violates ${broken}.`
      : `The run violates ${broken}.`;
    return { tone: "bad", text };
  }
  if (state === "lost")
    return {
      tone: "bad",
      text: `No server reaches a majority (${needed} of ${voters} needed), so nothing can be committed.`,
    };
  const apart = servers.filter((server) => server.isApart);
  const heldBack = servers.find((server) => isUp(server) && isHeldBack(data, server));
  if (heldBack?.waiting)
    return {
      tone: "pending",
      text: `An entry of term ${heldBack.waiting.term} has ${counted(heldBack.waiting.copies, "copy", "copies")}, but ${heldBack.name} leads term ${heldBack.term}, and may not commit it by counting them.`,
    };
  if (leader === null) {
    const waiting = `The first server whose election timeout ends asks for votes, and needs ${needed} of ${voters}.`;
    return {
      tone: outages.length === 0 ? "pending" : "warning",
      text: `${whyNoLeader(data)} ${waiting}`,
    };
  }
  const overwritten = overwrittenOf(data);
  if (overwritten !== undefined)
    return {
      tone: "warning",
      text: `An entry of term ${overwritten.term} had ${counted(overwritten.copies, "copy", "copies")}, but copies do not commit an entry of an old term. So ${leader} could overwrite it.`,
    };
  const sizes = new Set(servers.filter(isUp).map(({ batchSize }) => batchSize));
  const [size] = sizes;
  if (size && sizes.size === 1 && apart.length > 0 && !apart.some(isUp)) {
    const count = servers.length - apart.length;
    const text = `${namesOf(apart)} ${apart.length === 1 ? "is" : "are"} ${stoppedWordOf(apart)}, but the rest are a majority: all ${count} running trainers use batch size ${size}.`;
    return { tone: "warning", text };
  }
  if (apart.length === 0) return connectedOutcomeOf(data, leader);
  const majority = hasNewLeader(data)
    ? `The majority elected ${leader} and keeps committing`
    : `${leader} still reaches a majority and keeps committing`;
  return { tone: "warning", text: `${majority}; ${apartClauseOf(apart)}.` };
}

function whyNoLeader({ servers, leaderships }: RaftData): string {
  const last = servers.find(({ name }) => name === leaderships.at(-1)?.leader);
  if (last !== undefined && !isUp(last)) return `The leader ${last.name} is ${stoppedWordOf([last])}.`;
  return last?.role === "leader"
    ? `The leader ${last.name} no longer reaches a majority.`
    : "There is no leader.";
}

function apartClauseOf(apart: readonly RaftServer[]): string {
  const stale = apart.find(({ role }) => role === "leader");
  if (stale !== undefined)
    return isUp(stale)
      ? `${stale.name} still takes writes, but cannot commit them`
      : `${stale.name} is paused, and does not know that it was replaced`;
  const are = apart.length === 1 ? "is" : "are";
  if (!apart.some(isUp)) return `${namesOf(apart)} ${are} ${stoppedWordOf(apart)}`;
  const running = apart.filter(isUp);
  const stuck = Math.max(...running.map(({ waiting }) => waiting?.count ?? 0));
  return `${namesOf(running)} cannot commit ${stuck > 0 ? entries(stuck, "waiting ") : "anything"} without a majority`;
}

function stoppedWordOf(stopped: readonly RaftServer[]): string {
  const statuses = new Set(stopped.map(({ status }) => status));
  return statuses.size > 1 ? "stopped" : statuses.has("down") ? "down" : "paused";
}

function connectedOutcomeOf(data: RaftData, leader: string): TopicOutcome {
  const { servers, term, needed, voters, outages } = data;
  const stale = servers.find(({ role, name }) => role === "leader" && name !== leader);
  if (stale !== undefined)
    return {
      tone: "warning",
      text: `${stale.name} still acts as the leader of term ${stale.term}, but ${leader} leads the newer term ${term}.`,
    };
  const dropping = servers.filter(({ dropped }) => dropped.length > 0);
  if (dropping.length > 0) {
    const most = Math.max(...dropping.map(({ dropped }) => dropped.length));
    const text = `${namesOf(dropping)} dropped ${entries(most, "uncommitted ")} for those of the leader ${leader}. No committed entry was lost.`;
    return { tone: "good", text };
  }
  const cuts = innerCutsOf(data);
  const flapping = outages.findLast(({ effect, toUs }) => effect === "flap" && toUs === null);
  if (flapping !== undefined && cuts.length <= 1)
    return {
      tone: "warning",
      text: hasNewLeader(data)
        ? `The ${flapping.label}, and ${leader} was elected for term ${term}.`
        : `The ${flapping.label}, but ${leader} reaches a majority, so it stays the leader of term ${term}.`,
    };
  if (cuts.length > 0)
    return {
      tone: "warning",
      text: `${cuts.length === 1 ? `The link ${cuts[0]} is` : `${cuts.length} links are`} cut, but ${leader} reaches a majority, so it stays the leader of term ${term}.`,
    };
  if (servers.some(({ membership }) => membership === "outgoing"))
    return {
      tone: "pending",
      text: "The members are changing: an entry now needs a majority of the old and of the new.",
    };
  const change = voterChangeOf(data);
  if (change !== "")
    return {
      tone: "good",
      text: `${change}. A majority of the old members and a majority of the new agreed to it.`,
    };
  if (data.hasSmallQuorum) {
    const bug = `Because of a seeded bug, ${leader} commits an entry with ${counted(needed - 1, "copy", "copies")} instead of ${needed}.`;
    return { tone: "warning", text: `${bug} No invariant has been violated so far.` };
  }
  if (outages.length === 0)
    return {
      tone: "neutral",
      text: `${leader} leads term ${term}, and commits an entry once ${needed} of the ${voters} servers have it.`,
    };
  const who = hasNewLeader(data) ? `${leader} was elected for term ${term}` : `${leader} stayed the leader`;
  return {
    tone: "good",
    text: `The fault is over, and ${who}. No committed entry was lost, because each was on the disks of a majority.`,
  };
}

export interface SideWords {
  readonly title: string;
  readonly verdict: Verdict;
}

/** The server that the picture draws the cut links from: the last leader of the side that is cut off. */
export function hubOf({ servers, sinceOutage }: RaftData): RaftServer | undefined {
  const apart = servers.filter((server) => server.isApart && isUp(server));
  return apart.find(({ name, role }) => role === "leader" || name === sinceOutage?.leader) ?? apart[0];
}

/** In which direction messages still pass between the hub and the main side. */
export function openWayOf({ servers }: RaftData, hub: RaftServer): "out" | "in" | undefined {
  const main = servers.filter((server) => !server.isApart && isUp(server));
  if (main.some(({ name }) => !hub.cannotReach.includes(name))) return "out";
  return main.some(({ cannotReach }) => !cannotReach.includes(hub.name)) ? "in" : undefined;
}

const hasUnsafeApart = ({ servers, unsafe }: RaftData): boolean =>
  servers.some(({ name, isApart }) => isApart && unsafe?.holders.includes(name));

export function asideWordsOf(data: RaftData): SideWords {
  const { servers, voters, groups } = data;
  const apart = servers.filter(({ isApart }) => isApart);
  if (apart.length === 0) {
    const outsiders = servers.filter(isOutsider);
    const title = `${outsiders.every(({ isFounder }) => isFounder) ? "Removed" : "Not members"}: ${namesOf(outsiders)}`;
    return { title, verdict: { tone: "neutral", text: "no vote, and no new entries" } };
  }
  const running = apart.filter(isUp);
  const share = `${apart.filter(isVoter).length} of ${voters}`;
  if (running.length === 0) {
    const word = stoppedWordOf(apart);
    const title = `${word.charAt(0).toUpperCase()}${word.slice(1)}: ${share}`;
    const stale = apart.find(
      ({ role, status, term }) => role === "leader" && status === "paused" && term < data.term,
    );
    const text = stale ? `${stale.name} still believes that it leads` : "no heartbeats, votes or new entries";
    return { title, verdict: { tone: "warning", text } };
  }
  const isOneGroup = groups === 2 && running.length === apart.length;
  return { title: `${isOneGroup ? "Minority" : "Cut off"}: ${share}`, verdict: cutVerdictOf(data, running) };
}

function cutVerdictOf(data: RaftData, running: readonly RaftServer[]): Verdict {
  if (hasUnsafeApart(data)) return { tone: "bad", text: "bug: committed without a majority" };
  const hub = hubOf(data);
  const way = hub && openWayOf(data, hub);
  if (hub && way)
    return {
      tone: "warning",
      text: `${hub.name} ${way === "out" ? "sends, but hears no answer" : "hears, but cannot answer"}`,
    };
  const stuck = Math.max(...running.map(({ waiting }) => waiting?.count ?? 0));
  return {
    tone: "warning",
    text: stuck > 0 ? `${entries(stuck)} cannot be committed` : "too few to commit or to elect",
  };
}

export function mainWordsOf(data: RaftData, isViolated: boolean): SideWords {
  const { servers, state, voters } = data;
  const share = `${servers.filter((one) => !one.isApart && isUp(one) && isVoter(one)).length} of ${voters}`;
  const isDivided = servers.some(({ isApart }) => isApart);
  const whole = servers.every(isVoter)
    ? `${voters} ${hasTrainers(data) ? "trainers" : "servers and their logs"}`
    : `Members: ${counted(voters, "voter")}`;
  const title = state === "lost" ? `No majority: ${share}` : isDivided ? `Majority: ${share}` : whole;
  if (!isViolated) return { title, verdict: mainVerdictOf(data) };
  if (hasUnsafeApart(data))
    return { title, verdict: { tone: "warning", text: "lacks that entry, and could overwrite it" } };
  return { title, verdict: { tone: "bad", text: "an invariant is violated" } };
}

function mainVerdictOf(data: RaftData): Verdict {
  const { servers, state, leader, needed, voters, sinceOutage, outages } = data;
  if (state === "lost") return { tone: "bad", text: `${needed} needed: nothing is committed` };
  if (servers.some((server) => !server.isApart && isHeldBack(data, server)))
    return { tone: "vote", text: "only copies of this term's entries count" };
  if (leader === null) return { tone: "vote", text: `electing a leader: ${counted(needed, "vote")} needed` };
  if (overwrittenOf(data)) return { tone: "good", text: "the old entry was never committed" };
  if (servers.some(({ membership }) => membership === "outgoing"))
    return { tone: "vote", text: "the old and the new majority must agree" };
  if (data.hasSmallQuorum && !servers.some(({ isApart }) => isApart))
    return { tone: "warning", text: `bug, unnoticed: commits with ${counted(needed - 1, "copy", "copies")}` };
  if (sinceOutage === null && hasTrainers(data))
    return { tone: "neutral", text: `a new batch size needs ${needed} of the ${voters}` };
  if (sinceOutage === null)
    return voterChangeOf(data) === ""
      ? {
          tone: "neutral",
          text: `an entry of this term commits with ${needed} of ${counted(voters, "copy", "copies")}`,
        }
      : { tone: "good", text: "the old and the new majority agreed" };
  const { committedSince, committedBefore } = sinceOutage;
  if (servers.some(({ isApart }) => isApart))
    return { tone: "good", text: `${entries(committedSince, "new ")} committed` };
  if (!hasNewLeader(data) && outages.at(-1)?.nodes.length === 0)
    return { tone: "good", text: `a majority still hears ${leader}: no election` };
  const kept = outages.at(-1)?.effect === "crash" ? "survived on disk" : "were kept";
  return { tone: "good", text: `all ${entries(committedBefore, "committed ")} ${kept}` };
}

/** The line above a server's log. */
export function captionOf(data: RaftData, server: RaftServer): string {
  const { batchSize, status } = server;
  const role = roleOf(data, server);
  if (batchSize === null || status !== "up") return role;
  return `${role}; ${batchSize === 0 ? "not training" : `batch size ${batchSize}`}`;
}

export function roleOf(data: RaftData, server: RaftServer): string {
  const { name, status, role, term, membership, follows, isApart, isFounder, batchSize } = server;
  if (status === "down") return "crashed; its log is on disk";
  if (role === "leader") {
    if (name === data.leader) return `${hasNewLeader(data) ? "new " : ""}leader, term ${term}`;
    return `${status === "paused" ? "paused, " : ""}${term < data.term ? "old " : ""}leader, term ${term}`;
  }
  if (status === "paused") return "paused";
  if (role === "unknown") return "starting";
  if (membership === "none") return isFounder ? "old member, removed" : "not a member";
  if (membership === "learner") return "learner: copies, does not vote";
  if (membership === "outgoing") return "old member, leaving";
  if (role === "candidate") return `candidate, term ${term}`;
  if (batchSize !== null) return follows === null ? "no leader" : "follower";
  if (isApart && name === data.sinceOutage?.leader) return "old leader, stepped down";
  if (role === "pre_candidate")
    return isApart || data.leader === null ? "timed out, asks for votes" : "asks for votes, is refused";
  if (data.servers.some((other) => other.name === follows && other.cannotReach.includes(name)))
    return `hears nothing from ${follows}`;
  return follows === null ? "has no leader" : `${isFounder ? "" : "new member, "}follows ${follows}`;
}

/** The words beside the entries that a log has lost. */
export function droppedTextOf({ needed }: RaftData, { dropped }: RaftServer): string {
  const isOverwritten = dropped.some(({ copies, wasOfOldTerm }) => wasOfOldTerm && copies >= needed);
  return isOverwritten && dropped.length < 3 ? "overwritten" : `${dropped.length} dropped`;
}

/** The line under a server's log: what is wrong with its disk, or why its newest entries are not committed. */
export function remarkOf(data: RaftData, server: RaftServer): Verdict | undefined {
  const { name, role, waiting, isApart } = server;
  const copies = (count: number): string => counted(count, "copy", "copies");
  if (data.unsafe?.holders.includes(name))
    return {
      tone: "bad",
      text: `committed with ${copies(data.unsafe.holders.length)}, ${data.needed} needed`,
    };
  if (server.hasTornWrite)
    return {
      tone: "bad",
      text: `torn write, ${server.status === "down" ? "half on its disk" : "found and discarded"}`,
    };
  if (waiting === null || !(role === "leader" || (isApart && isUp(server)))) return undefined;
  if (isHeldBack(data, server))
    return { tone: "warning", text: `${copies(waiting.copies)}, but of an old term` };
  if (waiting.copies >= data.needed) return undefined;
  return name === data.leader
    ? { tone: "neutral", text: `under way: ${waiting.copies} of ${counted(data.needed, "copy", "copies")}` }
    : { tone: "warning", text: `${copies(waiting.copies)}, ${data.needed} needed` };
}
