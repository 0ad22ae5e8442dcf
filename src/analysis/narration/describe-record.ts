/** Describes a trace record at the operator level, for the event log, chains of causes and exports. */

import { nodeName } from "#beam/base/index.ts";
import { EVENT_KIND, type EventKind, formatTerm, type Term, type TraceRecord } from "#beam/kernel/index.ts";
import { type Messages, valueText } from "#beam/world/messages.ts";

/** The name of a kind of event, as filters and columns show it. */
export const KIND_NAMES: Readonly<Record<EventKind, string>> = {
  [EVENT_KIND.boot]: "boot",
  [EVENT_KIND.spawned]: "spawn",
  [EVENT_KIND.message]: "message",
  [EVENT_KIND.resumed]: "start",
  [EVENT_KIND.timed_out]: "timeout",
  [EVENT_KIND.exited]: "exit",
  [EVENT_KIND.exit_signal]: "exit signal",
  [EVENT_KIND.link]: "link",
  [EVENT_KIND.unlink]: "unlink",
  [EVENT_KIND.monitor]: "monitor",
  [EVENT_KIND.demonitor]: "demonitor",
  [EVENT_KIND.down]: "down",
  [EVENT_KIND.dropped]: "dropped",
  [EVENT_KIND.timer_fired]: "timer",
  [EVENT_KIND.net_sent]: "send",
  [EVENT_KIND.net_lost]: "lost",
  [EVENT_KIND.node_down]: "node down",
  [EVENT_KIND.node_up]: "node up",
  [EVENT_KIND.limit]: "limit",
  [EVENT_KIND.input]: "input",
  [EVENT_KIND.emitted]: "domain",
  [EVENT_KIND.finished]: "work done",
};

/** Event kinds whose payload is a message or an exit reason. */
const WITH_VALUE: ReadonlySet<EventKind> = new Set(
  (["message", "exited", "down", "dropped", "timer_fired", "net_sent", "net_lost"] as const).map(
    (name) => EVENT_KIND[name],
  ),
);

/** A sentence fragment without the actor: the actor stands in its own column. */
export function describeRecord(record: TraceRecord, messages?: Messages): string {
  const value = (term: Term): string => valueText(term, 160, messages);
  const what = WITH_VALUE.has(record.kind) ? value(record.payload) : formatTerm(record.payload);
  switch (record.kind) {
    case EVENT_KIND.boot:
      return `node started for the ${ordinal(record.payload)} time`;
    case EVENT_KIND.spawned:
      return `was spawned as ${what}`;
    case EVENT_KIND.message:
      return `handled ${what}`;
    case EVENT_KIND.resumed:
      return "started running";
    case EVENT_KIND.timed_out:
      return "receive timed out";
    case EVENT_KIND.exited:
      return `exited with reason ${what}`;
    case EVENT_KIND.exit_signal:
      return `got an exit signal: ${value((record.payload as readonly Term[])[2])}`;
    case EVENT_KIND.down:
      return `got a DOWN message: ${what}`;
    case EVENT_KIND.dropped:
      return `dropped, no such process: ${what}`;
    case EVENT_KIND.timer_fired:
      return `timer fired: ${what}`;
    case EVENT_KIND.net_sent:
      return `sent to ${nodeName(record.peerNode)}: ${what}`;
    case EVENT_KIND.net_lost:
      return `lost in transit to ${nodeName(record.peerNode)}: ${what}`;
    case EVENT_KIND.node_down:
      return record.peerNode === record.node
        ? "node crashed"
        : `lost the connection to ${nodeName(record.peerNode)}`;
    case EVENT_KIND.node_up:
      return `connected to ${nodeName(record.peerNode)}`;
    case EVENT_KIND.limit:
      return `hit its ${what} limit`;
    case EVENT_KIND.input:
      return `external input: ${what}`;
    case EVENT_KIND.emitted: {
      const [event, data] = record.payload as readonly [string, Term];
      return `${event} ${formatTerm(data)}`;
    }
    case EVENT_KIND.finished:
      return "finished its computation";
    case EVENT_KIND.link:
    case EVENT_KIND.unlink:
    case EVENT_KIND.monitor:
    case EVENT_KIND.demonitor:
      return `got a ${KIND_NAMES[record.kind]} request`;
  }
}

function ordinal(count: Term): string {
  return count === 1 ? "first" : count === 2 ? "second" : count === 3 ? "third" : `${String(count)}th`;
}
