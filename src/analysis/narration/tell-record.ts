/** Describes a trace record at any narration level, for the event log, chains of causes and screen readers. */

import {
  EVENT_KIND,
  type EventKind,
  formatTerm,
  type Term,
  type TraceRecord,
} from "../../engine/kernel/index.ts";
import type { Messages } from "../../engine/world/messages.ts";
import { describeRecord, KIND_NAMES } from "./describe-record.ts";
import { nodeText } from "./facts.ts";
import { isNovice, type Level, languageOf } from "./language.ts";
import { tellEvent } from "./narrate.ts";
import { subjectOf } from "./subjects.ts";
import type { NameOf } from "./template.ts";
import { germanText } from "./translations.ts";
import { eventIdText } from "./why.ts";

const RAW_TERM = 400;

export function tellRecord(record: TraceRecord, nameOf: NameOf, level: Level, messages?: Messages): string {
  if (level === "raw") return rawText(record);
  if (record.kind === EVENT_KIND.emitted) return tellEvent(domainEventOf(record), nameOf, level, messages);
  const german = languageOf(level) === "de" ? germanText() : undefined;
  if (german !== undefined) return german.tellRecord(record, isNovice(level));
  return isNovice(level) ? NOVICE[record.kind](record) : describeRecord(record);
}

function domainEventOf(record: TraceRecord) {
  const [name, data] = record.payload as readonly [string, Term];
  return { atUs: record.timeUs, node: record.node, seq: record.seq, name, data };
}

function rawText(record: TraceRecord): string {
  const { node, seq, actor, peer, peerNode, cause, payload } = record;
  const kind = KIND_NAMES[record.kind].replaceAll(" ", "_");
  const parts = [eventIdText(node, seq), kind];
  if (actor !== 0) parts.push(`<n${node + 1}.${actor}>`);
  if (peer !== 0) parts.push(`peer <n${peerNode + 1}.${peer}>`);
  if (cause !== undefined && cause.seq > 0)
    parts.push(`cause ${cause.node === 0xffff ? `input#${cause.seq}` : eventIdText(cause.node, cause.seq)}`);
  return `${parts.join(" ")} ${formatTerm(payload, RAW_TERM)}`;
}

type Tell = (record: TraceRecord) => string;

const to = ({ peerNode }: TraceRecord): string => nodeText(peerNode);

const NOVICE: Readonly<Record<EventKind, Tell>> = {
  [EVENT_KIND.boot]: ({ node }) => `the computer ${nodeText(node)} was switched on`,
  [EVENT_KIND.spawned]: () => "was started, as a small program of its own",
  [EVENT_KIND.message]: (record) => `read ${subjectOf(record.payload, "en")} and dealt with it`,
  [EVENT_KIND.resumed]: () => "began to work",
  [EVENT_KIND.timed_out]: () => "stopped waiting: no answer came in time",
  [EVENT_KIND.exited]: ({ payload }) => `ended ${manner(payload)}`,
  [EVENT_KIND.exit_signal]: () =>
    "was told that a process it depends on has ended, or that it must end itself",
  [EVENT_KIND.link]: () => "tied its fate to another process: if one fails, the other is told",
  [EVENT_KIND.unlink]: () => "untied its fate from another process",
  [EVENT_KIND.monitor]: () => "another process asked to be told when this one ends",
  [EVENT_KIND.demonitor]: () => "another process no longer wants to be told when this one ends",
  [EVENT_KIND.down]: () => "heard that a process it watched has ended",
  [EVENT_KIND.dropped]: () => "a message came too late: the process it was for no longer exists",
  [EVENT_KIND.timer_fired]: () => "an alarm it had set went off",
  [EVENT_KIND.net_sent]: (record) => `sent ${subjectOf(record.payload, "en")} to ${to(record)}`,
  [EVENT_KIND.net_lost]: (record) =>
    `${subjectOf(record.payload, "en")} got lost on the way to ${to(record)}`,
  [EVENT_KIND.node_down]: (record) =>
    record.peerNode === record.node ? "the computer failed" : `can no longer reach ${to(record)}`,
  [EVENT_KIND.node_up]: (record) => `can reach ${to(record)}`,
  [EVENT_KIND.limit]: () => "used more than it is allowed to",
  [EVENT_KIND.input]: () => "somebody outside changed something",
  [EVENT_KIND.emitted]: () => "told the observers something",
  [EVENT_KIND.finished]: () => "finished what it was busy with",
};

function manner(reason: Term): string {
  if (reason === "normal") return "by itself; its work was done";
  if (reason === "killed" || reason === "kill") return "because it was killed";
  const first = Array.isArray(reason) ? reason[0] : reason;
  if (first === "shutdown") return "in good order, because it was asked to";
  return "because something in it, or in what it depends on, went wrong";
}
