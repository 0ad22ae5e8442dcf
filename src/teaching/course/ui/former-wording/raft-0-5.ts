/** What the Raft picture of 0.5.0 said in every scenario, and the line under each log. */

import { listed } from "../../../../engine/base/index.ts";
import { counted } from "../../../../web/widgets/words.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

type RaftData = NonNullable<FormerInput<"raft">["assigns"]["data"]>;
type RaftServer = RaftData["servers"][number];

export function formerWords({ assigns: { data }, run }: FormerInput<"raft">): FormerWords {
  if (data === null) return {};
  const violated = Object.values(run.invariants).find(({ violation }) => violation !== null)?.title;
  const shows = data.servers.flatMap((server) =>
    server.dropped.some(({ index }) => data.columns.includes(index))
      ? droppedTextOf(data, server)
      : (remarkOf(data, server) ?? []),
  );
  const { servers, sinceOutage, leader, needed, voters } = data;
  if (servers.some(({ batchSize }) => batchSize !== null) && !servers.some(({ isApart }) => isApart))
    shows.push(`${voters} servers and their logs`);
  const isUsual = violated === undefined && !data.hasSmallQuorum && voterChangeOf(data) === "";
  if (isUsual && sinceOutage === null && leader !== null)
    shows.push(`an entry is committed with ${needed} of ${counted(voters, "copy", "copies")}`);
  return { outcome: outcomeOf(data, violated), shows };
}

const namesOf = (servers: readonly RaftServer[]): string => listed(servers.map(({ name }) => name));
const entries = (count: number, kind = ""): string => counted(count, `${kind}entry`, `${kind}entries`);
const isVoter = ({ membership }: RaftServer): boolean => membership === "voter";
const isUp = ({ status }: RaftServer): boolean => status === "up";

/** An entry that a majority had, and that a leader of a later term has replaced, as in figure 8 of the Raft paper. */
function overwrittenOf({ servers, needed }: RaftData): RaftServer["dropped"][number] | undefined {
  return servers
    .flatMap(({ dropped }) => dropped)
    .find(({ copies, wasOfOldTerm }) => wasOfOldTerm && copies >= needed);
}

/** A leader whose oldest uncommitted entry has enough copies, but is of an earlier term. */
function isHeldBack({ needed }: RaftData, { role, term, waiting }: RaftServer): boolean {
  return role === "leader" && waiting !== null && waiting.copies >= needed && waiting.term < term;
}

/** Whether the newest outage led to an election that somebody has won. */
function hasNewLeader({ leader, term, sinceOutage }: RaftData): boolean {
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
function voterChangeOf({ servers }: RaftData): string {
  const joined = servers.filter((server) => isVoter(server) && !server.isFounder);
  const left = servers.filter((server) => !isVoter(server) && server.isFounder);
  return [joined.length > 0 && `${namesOf(joined)} joined`, left.length > 0 && `${namesOf(left)} left`]
    .filter((part) => part !== false)
    .join(", and ");
}

function outcomeOf(data: RaftData, violated: string | undefined): string {
  const { servers, state, leader, needed, voters, unsafe } = data;
  if (violated !== undefined) {
    const broken = `the invariant “${violated.split(":")[0]}”`;
    return unsafe
      ? `The leader committed entry ${unsafe.index} with ${counted(unsafe.holders.length, "copy", "copies")} instead of ${needed}, which violates ${broken}.`
      : `The run violates ${broken}.`;
  }
  if (state === "lost")
    return `No server reaches a majority (${needed} of ${voters} needed), so nothing can be committed.`;
  const apart = servers.filter((server) => server.isApart);
  const heldBack = servers.find((server) => isUp(server) && isHeldBack(data, server));
  if (heldBack?.waiting)
    return `An entry of term ${heldBack.waiting.term} has ${counted(heldBack.waiting.copies, "copy", "copies")}, but ${heldBack.name} leads term ${heldBack.term}, and may not commit it by counting them.`;
  if (leader === null) {
    const waiting = `The first server whose election timeout ends asks for votes, and needs ${needed} of ${voters}.`;
    return `${whyNoLeader(data)} ${waiting}`;
  }
  const overwritten = overwrittenOf(data);
  if (overwritten !== undefined)
    return `An entry of term ${overwritten.term} had ${counted(overwritten.copies, "copy", "copies")}, but copies do not commit an entry of an old term. So ${leader} could overwrite it.`;
  const sizes = new Set(servers.filter(isUp).map(({ batchSize }) => batchSize));
  const [size] = sizes;
  if (size && sizes.size === 1 && apart.length > 0 && !apart.some(isUp)) {
    const count = servers.length - apart.length;
    return `${namesOf(apart)} ${apart.length === 1 ? "is" : "are"} ${stoppedWordOf(apart)}, but the rest are a majority: all ${count} running trainers use batch size ${size}.`;
  }
  if (apart.length === 0) return connectedOutcomeOf(data, leader);
  const majority = hasNewLeader(data)
    ? `The majority elected ${leader} and keeps committing`
    : `${leader} still reaches a majority and keeps committing`;
  return `${majority}; ${apartClauseOf(apart)}.`;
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

function connectedOutcomeOf(data: RaftData, leader: string): string {
  const { servers, term, needed, voters, outages } = data;
  const stale = servers.find(({ role, name }) => role === "leader" && name !== leader);
  if (stale !== undefined)
    return `${stale.name} still acts as the leader of term ${stale.term}, but ${leader} leads the newer term ${term}.`;
  const dropping = servers.filter(({ dropped }) => dropped.length > 0);
  if (dropping.length > 0) {
    const most = Math.max(...dropping.map(({ dropped }) => dropped.length));
    return `${namesOf(dropping)} dropped ${entries(most, "uncommitted ")} for those of the leader ${leader}. No committed entry was lost.`;
  }
  const cuts = innerCutsOf(data);
  if (cuts.length > 0)
    return `${cuts.length === 1 ? `The link ${cuts[0]} is` : `${cuts.length} links are`} cut, but ${leader} reaches a majority, so it stays the leader of term ${term}.`;
  if (servers.some(({ membership }) => membership === "outgoing"))
    return "The members are changing: an entry now needs a majority of the old and of the new.";
  const change = voterChangeOf(data);
  if (change !== "")
    return `${change}. A majority of the old members and a majority of the new agreed to it.`;
  if (data.hasSmallQuorum) {
    const bug = `Because of a seeded bug, ${leader} commits an entry with ${counted(needed - 1, "copy", "copies")} instead of ${needed}.`;
    return `${bug} No invariant has been violated so far.`;
  }
  if (outages.length === 0)
    return `${leader} leads term ${term}, and commits an entry once ${needed} of the ${voters} servers have it.`;
  const who = hasNewLeader(data) ? `${leader} was elected for term ${term}` : `${leader} stayed the leader`;
  return `The fault is over, and ${who}. No committed entry was lost, because each was on the disks of a majority.`;
}

/** The words beside the entries that a log has lost. */
function droppedTextOf({ needed }: RaftData, { dropped }: RaftServer): string {
  const overwritten = dropped.find(({ copies, wasOfOldTerm }) => wasOfOldTerm && copies >= needed);
  return overwritten && dropped.length < 3
    ? `dropped; ${counted(overwritten.copies, "copy", "copies")} of term ${overwritten.term}`
    : `${dropped.length} dropped`;
}

/** The line under a server's log: why its newest entries are not committed. */
function remarkOf(data: RaftData, server: RaftServer): string | undefined {
  const { name, role, waiting, isApart } = server;
  const copies = (count: number): string => counted(count, "copy", "copies");
  if (data.unsafe?.holders.includes(name))
    return `committed with ${copies(data.unsafe.holders.length)}, ${data.needed} needed`;
  if (waiting === null || !(role === "leader" || (isApart && isUp(server)))) return undefined;
  if (isHeldBack(data, server)) return `${copies(waiting.copies)}, but of an old term`;
  if (waiting.copies >= data.needed) return undefined;
  return name === data.leader
    ? `under way: ${waiting.copies} of ${counted(data.needed, "copy", "copies")}`
    : `${copies(waiting.copies)}, ${data.needed} needed`;
}
