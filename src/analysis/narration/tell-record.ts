/** Describes a trace record at any narration level, for the event log, chains of causes and screen readers. */

import { nodeName } from "#beam/base/index.ts";
import { EVENT_KIND, type EventKind, formatTerm, type Term, type TraceRecord } from "#beam/kernel/index.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import type { Messages } from "#beam/world/messages.ts";
import { describeRecord, KIND_NAMES } from "./describe-record.ts";
import type { Level } from "./level.ts";
import { tellEvent } from "./narrate.ts";
import type { NameOf } from "./template.ts";
import { eventIdText } from "./why.ts";

const RAW_TERM = 400;

export function tellRecord(record: TraceRecord, nameOf: NameOf, level: Level, messages?: Messages): string {
  if (level === "raw") return rawText(record);
  if (record.kind === EVENT_KIND.emitted)
    return tellEvent(domainEventOf(record) as DomainEvent, nameOf, level, messages);
  return level === "novice" ? NOVICE[record.kind](record) : describeRecord(record, messages);
}

function domainEventOf(record: TraceRecord) {
  const [name, data] = record.payload as readonly [string, Term];
  return { atUs: record.timeUs, node: record.node, seq: record.seq, name, data };
}

function rawText(record: TraceRecord): string {
  const { node, seq, actor, peer, peerNode, cause, payload } = record;
  const kind = KIND_NAMES[record.kind].replaceAll(" ", "_");
  const parts = [eventIdText(node, seq), kind];
  if (actor !== 0) parts.push(`<${nodeName(node)}.${actor}>`);
  if (peer !== 0) parts.push(`peer <${nodeName(peerNode)}.${peer}>`);
  if (cause !== undefined && cause.seq > 0)
    parts.push(`cause ${cause.node === 0xffff ? `input#${cause.seq}` : eventIdText(cause.node, cause.seq)}`);
  return `${parts.join(" ")} ${formatTerm(payload, RAW_TERM)}`;
}

type Tell = (record: TraceRecord) => string;

const to = ({ peerNode }: TraceRecord): string => nodeName(peerNode);

const NOVICE: Readonly<Record<EventKind, Tell>> = {
  [EVENT_KIND.boot]: ({ node }) => `node ${nodeName(node)} was started`,
  [EVENT_KIND.spawned]: () => "was started as a new process",
  [EVENT_KIND.message]: (record) => `processed ${subjectOf(record.payload)}`,
  [EVENT_KIND.resumed]: () => "began its work",
  [EVENT_KIND.timed_out]: () => "timed out: no reply came in time",
  [EVENT_KIND.exited]: ({ payload }) => `exited ${manner(payload)}`,
  [EVENT_KIND.exit_signal]: () =>
    "got an exit signal: a linked process has exited, or it is being told to stop",
  [EVENT_KIND.link]: () => "was linked to another process: if one fails, the other gets an exit signal",
  [EVENT_KIND.unlink]: () => "was unlinked from another process",
  [EVENT_KIND.monitor]: () => "is now monitored by another process",
  [EVENT_KIND.demonitor]: () => "is no longer monitored by another process",
  [EVENT_KIND.down]: () => "was notified that a process it monitors has exited",
  [EVENT_KIND.dropped]: () => "a message was dropped: its recipient no longer exists",
  [EVENT_KIND.timer_fired]: () => "a timer it had set expired",
  [EVENT_KIND.net_sent]: (record) => `sent ${subjectOf(record.payload)} to ${to(record)}`,
  [EVENT_KIND.net_lost]: (record) => `${subjectOf(record.payload)} was lost on the way to ${to(record)}`,
  [EVENT_KIND.node_down]: (record) =>
    record.peerNode === record.node ? "the node went down" : `can no longer reach ${to(record)}`,
  [EVENT_KIND.node_up]: (record) => `can reach ${to(record)}`,
  [EVENT_KIND.limit]: () => "exceeded a resource limit",
  [EVENT_KIND.input]: () => "a user or script intervened",
  [EVENT_KIND.emitted]: () => "reported an event",
  [EVENT_KIND.finished]: () => "finished the work it was doing",
};

function manner(reason: Term): string {
  if (reason === "normal") return "normally; its work was done";
  if (reason === "killed" || reason === "kill") return "because it was killed";
  const first = Array.isArray(reason) ? reason[0] : reason;
  if (first === "shutdown") return "because it was asked to shut down";
  return "because of an error in it or in a linked process";
}

// Names the subject of a message in plain language, from its tag or kind.

/** In lookup order: a wrapped message is more informative than its envelope. */
const SUBJECTS: Readonly<Record<string, string>> = {
  timeout: "a timer message",
  EXIT: "a notice that a process has exited",
  DOWN: "a notice that a process has exited",
  append: "new log entries from the leader",
  heartbeat: "a heartbeat from the leader",
  append_reply: "a reply to the leader",
  request_vote: "a vote request",
  pre_vote: "a pre-vote request",
  vote_reply: "a reply to a vote request",
  $gen_call: "a call (a request that expects a reply)",
  $gen_cast: "a cast (a one-way message)",
};

function subjectOf(payload: Term): string {
  const words = wordsIn(payload, 0);
  return Object.entries(SUBJECTS).find(([word]) => words.includes(word))?.[1] ?? "a message";
}

const DEPTH_MAX = 3;

function wordsIn(term: Term, depth: number): readonly string[] {
  if (typeof term === "string") return [term];
  if (depth > DEPTH_MAX || typeof term !== "object" || term === null || ArrayBuffer.isView(term)) return [];
  if (Array.isArray(term))
    return (term as readonly Term[]).slice(0, 3).flatMap((item) => wordsIn(item, depth + 1));
  const { kind } = term as { readonly kind?: Term };
  return typeof kind === "string" ? [kind] : [];
}
