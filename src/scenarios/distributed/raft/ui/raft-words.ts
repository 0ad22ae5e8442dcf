/** What the Raft picture says: the outcome, the verdict of each side, and the labels of each server. */

import type { TopicOutcome } from "../../../../web/picture/contract.ts";
import type { Verdict } from "../../../../web/picture/panel.tsx";
import { counted, listed } from "../../../../web/widgets/words.ts";
import type { RaftData, RaftServer } from "../view/raft-assigns.ts";

const namesOf = (servers: readonly RaftServer[]): string => listed(servers.map(({ name }) => name));
const entries = (count: number, kind = ""): string => counted(count, `${kind}entry`, `${kind}entries`);
const isVoter = ({ membership }: RaftServer): boolean => membership === "voter";
const isUp = ({ status }: RaftServer): boolean => status === "up";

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

/** How the voters differ from those at the start, such as "n6 joined, n1 left"; "" if they do not. */
function voterChangeOf({ servers }: RaftData): string {
  const joined = servers.filter((server) => isVoter(server) && !server.isFounder);
  const left = servers.filter((server) => !isVoter(server) && server.isFounder);
  return [joined.length > 0 && `${namesOf(joined)} joined`, left.length > 0 && `${namesOf(left)} left`]
    .filter((part) => part !== false)
    .join(", ");
}

export function outcomeOf(data: RaftData, violated: string | undefined): TopicOutcome {
  const { servers, state, leader, needed, voters, unsafe, outages } = data;
  if (violated !== undefined) {
    const cause =
      unsafe &&
      `Entry ${unsafe.index} was committed with ${unsafe.holders.length} copies instead of ${needed}. `;
    return { tone: "bad", text: `${cause ?? ""}An invariant is violated: ${violated}` };
  }
  if (state === "lost")
    return {
      tone: "bad",
      text: `No server reaches ${needed} of the ${voters} voters, so nothing can be committed.`,
    };
  const apart = servers.filter((server) => server.isApart);
  if (leader === null) {
    const waiting = `The first server whose election timeout ends asks for votes, and needs ${needed} of ${voters}.`;
    return {
      tone: outages.length === 0 ? "pending" : "warning",
      text: `No leader reaches a majority. ${waiting}`,
    };
  }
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
    const text = `${namesOf(dropping)} dropped ${entries(most, "uncommitted ")}, and the log of the leader ${leader} counts. No committed entry was lost.`;
    return { tone: "good", text };
  }
  const cuts = innerCutsOf(data);
  if (cuts.length > 0)
    return {
      tone: "warning",
      text: `${cuts.length === 1 ? `The link ${cuts[0]} is` : `${cuts.length} links are`} cut, but ${leader} reaches a majority, so it stays the leader of term ${term}.`,
    };
  if (servers.some(({ membership }) => membership === "outgoing"))
    return {
      tone: "pending",
      text: "The voters are changing: an entry now needs a majority of the old and of the new.",
    };
  const change = voterChangeOf(data);
  if (change !== "")
    return { tone: "good", text: `${change}, by entries in the log. ${leader} commits with the new voters.` };
  if (outages.length === 0)
    return {
      tone: "neutral",
      text: `${leader} leads term ${term}, and commits an entry once ${needed} of the ${voters} servers have it.`,
    };
  const who = hasNewLeader(data) ? `${leader} was elected for term ${term}` : `${leader} stayed the leader`;
  return { tone: "good", text: `${who} (fault: ${outages.at(-1)?.label}). No committed entry was lost.` };
}

export interface SideWords {
  readonly title: string;
  readonly verdict: Verdict;
}

export function apartWordsOf({ servers, voters, needed, groups }: RaftData): SideWords {
  const apart = servers.filter(({ isApart }) => isApart);
  const running = apart.filter(isUp);
  const share = `${apart.filter(isVoter).length} of ${voters}`;
  if (running.length === 0) {
    const word = stoppedWordOf(apart);
    const title = `${word.charAt(0).toUpperCase()}${word.slice(1)}: ${share}`;
    return { title, verdict: { tone: "warning", text: "no heartbeats, votes or new entries" } };
  }
  const stuck = Math.max(...running.map(({ waiting }) => waiting?.count ?? 0));
  const text =
    stuck > 0 ? `${entries(stuck)} cannot be committed` : `no commit and no leader without ${needed}`;
  const isOneGroup = groups === 2 && running.length === apart.length;
  return { title: `${isOneGroup ? "Minority" : "Cut off"}: ${share}`, verdict: { tone: "warning", text } };
}

export function mainWordsOf(data: RaftData, isViolated: boolean): SideWords {
  const { servers, state, voters } = data;
  const share = `${servers.filter((one) => !one.isApart && isUp(one) && isVoter(one)).length} of ${voters}`;
  const isDivided = servers.some(({ isApart }) => isApart);
  const change = voterChangeOf(data);
  const whole = change === "" ? `Voters: ${share}` : `Voters: ${change}`;
  const title = state === "lost" ? `No majority: ${share}` : isDivided ? `Majority: ${share}` : whole;
  return {
    title,
    verdict: isViolated ? { tone: "bad", text: "an invariant is violated" } : mainVerdictOf(data),
  };
}

function mainVerdictOf(data: RaftData): Verdict {
  const { servers, state, leader, needed, voters, sinceOutage, outages } = data;
  if (state === "lost") return { tone: "bad", text: `${needed} needed: nothing is committed` };
  if (leader === null) return { tone: "vote", text: `electing a leader: ${needed} votes needed` };
  if (sinceOutage === null)
    return { tone: "neutral", text: `an entry is committed with ${needed} of ${voters} copies` };
  const { committedSince, committedBefore } = sinceOutage;
  if (servers.some(({ isApart }) => isApart))
    return { tone: "good", text: `${entries(committedSince, "new ")} committed` };
  if (!hasNewLeader(data) && outages.at(-1)?.nodes.length === 0)
    return { tone: "good", text: `${leader} keeps its majority: no new term` };
  return { tone: "good", text: `${entries(committedBefore, "committed ")} kept, ${committedSince} new` };
}

/** The line above a server's log. */
export function captionOf(data: RaftData, server: RaftServer): string {
  const { batchSize, status } = server;
  const role = roleOf(data, server);
  if (batchSize === null || status !== "up") return role;
  return `${role}; ${batchSize === 0 ? "not training" : `batch size ${batchSize}`}`;
}

function roleOf(data: RaftData, server: RaftServer): string {
  const { name, status, role, term, membership, follows, isApart, isFounder, batchSize } = server;
  if (status === "down") return "crashed; its log is on disk";
  if (role === "leader") {
    if (name === data.leader) return `${hasNewLeader(data) ? "new " : ""}leader, term ${term}`;
    return `${status === "paused" ? "paused, " : ""}${term < data.term ? "old " : ""}leader, term ${term}`;
  }
  if (status === "paused") return "paused";
  if (role === "unknown") return "starting";
  if (membership === "none") return isFounder ? "removed from the cluster" : "not a member";
  if (membership === "learner") return "learner: copies, does not vote";
  if (membership === "outgoing") return "old voter, leaving";
  if (role === "candidate") return `candidate, term ${term}`;
  if (batchSize !== null) return follows === null ? "no leader" : "follower";
  if (isApart && name === data.sinceOutage?.leader) return "old leader, stepped down";
  if (role === "pre_candidate")
    return isApart || data.leader === null ? "timed out, asks for votes" : "asks for votes, is refused";
  return follows === null ? "has no leader" : `${isFounder ? "" : "new voter, "}follows ${follows}`;
}

/** The line under a server's log: why its newest entries are not committed. */
export function remarkOf(data: RaftData, server: RaftServer): Verdict | undefined {
  const { name, role, term, waiting, isApart } = server;
  const copies = (count: number): string => counted(count, "copy", "copies");
  if (data.unsafe?.holders[0] === name)
    return {
      tone: "bad",
      text: `committed with ${copies(data.unsafe.holders.length)}, ${data.needed} needed`,
    };
  if (waiting === null || !(role === "leader" || (isApart && isUp(server)))) return undefined;
  if (waiting.copies < data.needed)
    return {
      tone: name === data.leader ? "neutral" : "warning",
      text: `${copies(waiting.copies)}, ${data.needed} needed`,
    };
  return role === "leader" && waiting.term < term
    ? { tone: "warning", text: `${copies(waiting.copies)}, but of an old term` }
    : undefined;
}
