/** What the picture of Raft's messages says: the label of each message, and the sentences of a step. */

import { listed } from "#beam/base/index.ts";
import { counted } from "#dashboard/parts/widgets/words.ts";
import type { Position, ProtocolData, ProtocolMessage, ServerStep } from "../view/protocol-assigns.ts";

type Append = Extract<ProtocolMessage, { kind: "AppendEntries" }>;
type Reply = Extract<ProtocolMessage, { isYes: boolean }>;

const isReply = (message: ProtocolMessage): message is Reply => "isYes" in message;
const entryAt = ({ index, term }: Position): string => `entry ${index} of term ${term}`;
const namesOf = (names: readonly string[]): string => listed([...new Set(names)]);

function entriesOf({ previous: { index }, entries }: Append): string {
  if (entries === 0) return "heartbeat";
  return entries === 1 ? `entry ${index + 1}` : `entries ${index + 1}–${index + entries}`;
}

/** The name of a message, and its fields, which a narrow picture leaves out. */
export function labelOf(message: ProtocolMessage): readonly [string, string] {
  const term = `term ${message.term}`;
  switch (message.kind) {
    case "AppendEntries":
      return [message.kind, `${term}, ${entriesOf(message)}`];
    case "append reply":
      return [message.isYes ? `matches up to ${message.index}` : "refused", term];
    case "vote reply":
    case "pre-vote reply":
      return [message.kind.replace("reply", message.isYes ? "granted" : "refused"), term];
    default:
      return [message.kind, term];
  }
}

/** The state of an election that is under way; undefined if there is none. */
export function electionTextOf({ raft, rows }: ProtocolData): string | undefined {
  const tallies = raft.servers.flatMap(({ name, role, term, status }, row) =>
    role === "candidate" && status === "up"
      ? `${name} has ${counted(rows[row]?.votes ?? 0, "vote")} in term ${term}`
      : [],
  );
  if (raft.state !== "electing" || tallies.length === 0) return undefined;
  return `A candidate needs ${raft.needed} of ${counted(raft.voters, "vote")}, and ${listed(tallies)}.`;
}

/** The caption of the present step. Empty between two steps. Servers that do the same at one instant share a sentence. */
export function stepTextOf(data: ProtocolData): string {
  const deeds = [...Map.groupBy(data.steps, (step) => deedsOf(data, step).join()).values()].map((steps) => {
    const [names, parts] = [listed(steps.map(({ server }) => server)), deedsOf(data, steps[0] as ServerStep)];
    return steps.length > 1
      ? `Each of ${names} ${parts.join(". Each ")}.`
      : `${names} ${parts.join(". It ")}.`;
  });
  return [...data.faults, ...deeds].join(" ");
}

/** What a server does, without its name. */
function deedsOf(data: ProtocolData, step: ServerStep): string[] {
  const request = step.received.find((one) => !isReply(one));
  const reply = step.sent.find(isReply);
  return [
    request && `gets ${requestText(request)} from ${request.from}`,
    ...repliesText(step.received.filter(isReply)),
    step.hasSteppedDown && "becomes a follower",
    reply && answerText(data, request, reply),
    tallyText(data, step),
    step.committed !== null &&
      `${request ? "learns that the log is committed" : "commits its log"} up to entry ${step.committed}`,
    sendingText(step),
  ].filter((part) => typeof part === "string");
}

function requestText(request: ProtocolMessage): string {
  if (request.kind !== "AppendEntries") return `${request.kind} for term ${request.term}`;
  return request.entries === 0
    ? `a heartbeat of term ${request.term}`
    : `AppendEntries with ${entriesOf(request)}`;
}

function repliesText(replies: readonly Reply[]): readonly string[] {
  const nounOf = (reply: Reply): string => {
    if (!reply.isYes) return `a refusal with term ${reply.term}`;
    if (reply.kind === "append reply") return `an acknowledgement up to entry ${reply.index}`;
    return reply.kind === "vote reply" ? "a vote" : "a pre-vote";
  };
  const parts = [...new Set(replies.map(nounOf))].map(
    (noun) =>
      `${noun} from ${namesOf(replies.filter((one) => nounOf(one) === noun).map(({ from }) => from))}`,
  );
  return parts.length === 0 ? [] : [`gets ${parts.join(", and ")}`];
}

/** A server's reply in words. With a slow disk, the reply leaves later than the request came. */
function answerText(
  data: ProtocolData,
  request: ProtocolMessage | undefined,
  reply: Reply,
): string | undefined {
  if (request === undefined) return `replies “${labelOf(reply)[0]}” to ${reply.to}`;
  if (!reply.isYes) return `refuses${reasonOf(data, request, reply)}`;
  if (reply.kind !== "append reply")
    return reply.kind === "vote reply" ? "grants its vote" : "would grant its vote";
  if (request.kind === "AppendEntries" && request.entries === 0) return undefined;
  const dropped = data.raft.servers
    .find(({ name }) => name === reply.from)
    ?.dropped.find(
      ({ index }) => "previous" in request && index > request.previous.index && index <= reply.index,
    );
  if (dropped !== undefined) return `has deleted its conflicting ${entryAt(dropped)}, and acknowledges`;
  return `acknowledges that its log now matches up to entry ${reply.index}`;
}

function reasonOf({ raft, rows }: ProtocolData, request: ProtocolMessage, reply: Reply): string {
  if (reply.term > request.term) return `, because it is already in term ${reply.term}`;
  if (request.kind === "AppendEntries") return `, because it has no ${entryAt(request.previous)}`;
  if (request.kind !== "RequestVote") return "";
  const row = raft.servers.findIndex(({ name }) => name === reply.from);
  const votedFor = raft.servers[row]?.votedFor ?? null;
  if (votedFor !== null) return `, because it has voted for ${votedFor} in this term`;
  const own = rows[row]?.last ?? request.last;
  const isBehind = (request.last.term - own.term || request.last.index - own.index) < 0;
  return isBehind ? `, because the log of ${request.from} is behind its own` : "";
}

function tallyText(
  { raft, rows }: ProtocolData,
  { server, received, electedWith }: ServerStep,
): string | undefined {
  if (electedWith !== null)
    return `has ${electedWith} of ${counted(raft.voters, "vote")}, and becomes the leader`;
  if (!received.some(({ kind }) => kind === "vote reply")) return undefined;
  const row = raft.servers.findIndex(({ name }) => name === server);
  const votes = rows[row]?.votes ?? null;
  if (votes !== null) return `has ${counted(votes, "vote")}, and needs ${raft.needed}`;
  return raft.servers[row]?.role === "leader" ? "has already won" : undefined;
}

function sendingText({ sent }: ServerStep): string | undefined {
  const requests = sent.filter((one) => !isReply(one));
  const first = requests.find((one) => one.kind === "AppendEntries" && one.entries > 0) ?? requests[0];
  if (first === undefined) return undefined;
  const same = requests.filter((one) => requestText(one) === requestText(first));
  const reached = same.filter(({ fate }) => fate !== "lost").map(({ to }) => to);
  const whom =
    reached.length === same.length
      ? ` to ${namesOf(reached)}`
      : reached.length === 0
        ? ", which is lost"
        : `, which can reach only ${namesOf(reached)}`;
  const stands = first.kind === "RequestVote" ? "becomes a candidate, votes for itself and " : "";
  return `${stands}sends ${requestText(first)}${whom}`;
}
