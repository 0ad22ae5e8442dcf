/** Describes a trace record in German. The operator level appends the payload. */

import {
  EVENT_KIND,
  type EventKind,
  formatTerm,
  type Term,
  type TraceRecord,
} from "../../../engine/kernel/index.ts";
import { nodeText } from "../facts.ts";
import { subjectOf } from "../subjects.ts";

/** A sentence fragment without the actor: the actor stands in its own column. */
export function tellRecordInGerman(record: TraceRecord, isPlain: boolean): string {
  const tell = PLAIN[record.kind];
  const plain = typeof tell === "string" ? tell : tell(record);
  const { payload } = record;
  if (record.kind === EVENT_KIND.boot && !isPlain) return `Knoten zum ${String(payload)}. Mal gestartet`;
  return isPlain || payload === undefined || payload === null ? plain : `${plain}: ${formatTerm(payload)}`;
}

type Tell = string | ((record: TraceRecord) => string);

const peer = ({ peerNode }: TraceRecord): string => nodeText(peerNode);

const PLAIN: Readonly<Record<EventKind, Tell>> = {
  [EVENT_KIND.boot]: ({ node }) => `der Rechner ${nodeText(node)} wurde eingeschaltet`,
  [EVENT_KIND.spawned]: "wurde gestartet, als eigenes kleines Programm",
  [EVENT_KIND.message]: ({ payload }) => `hat ${subjectOf(payload, "de")} gelesen und bearbeitet`,
  [EVENT_KIND.resumed]: "hat zu arbeiten begonnen",
  [EVENT_KIND.timed_out]: "hat vergeblich gewartet: Es kam keine Antwort",
  [EVENT_KIND.exited]: ({ payload }) => `ist zu Ende${manner(payload)}`,
  [EVENT_KIND.exit_signal]:
    "hat ein Exit-Signal bekommen: Ein verbundener Prozess ist zu Ende, oder er soll selbst enden",
  [EVENT_KIND.link]: "hat sein Schicksal mit einem anderen Prozess verbunden",
  [EVENT_KIND.unlink]: "hat sich von einem anderen Prozess gelöst",
  [EVENT_KIND.monitor]: "ein anderer Prozess will erfahren, wann dieser endet",
  [EVENT_KIND.demonitor]: "ein anderer Prozess will nicht mehr erfahren, wann dieser endet",
  [EVENT_KIND.down]: "hat gehört, dass ein beobachteter Prozess zu Ende ist",
  [EVENT_KIND.dropped]: "eine Nachricht kam zu spät: Ihren Empfänger gibt es nicht mehr",
  [EVENT_KIND.timer_fired]: "ein gestellter Wecker hat geklingelt",
  [EVENT_KIND.net_sent]: (record) => `hat ${subjectOf(record.payload, "de")} an ${peer(record)} geschickt`,
  [EVENT_KIND.net_lost]: (record) =>
    `${subjectOf(record.payload, "de")} ging auf dem Weg zu ${peer(record)} verloren`,
  [EVENT_KIND.node_down]: (record) =>
    record.peerNode === record.node ? "der Rechner ist ausgefallen" : `erreicht ${peer(record)} nicht mehr`,
  [EVENT_KIND.node_up]: (record) => `erreicht ${peer(record)}`,
  [EVENT_KIND.limit]: "hat mehr verbraucht, als er darf",
  [EVENT_KIND.input]: "jemand hat von außen eingegriffen",
  [EVENT_KIND.emitted]: "hat den Beobachtern etwas gemeldet",
  [EVENT_KIND.finished]: "ist mit seiner Arbeit fertig",
};

function manner(reason: Term): string {
  if (reason === "normal") return ", seine Arbeit war getan";
  if (reason === "killed" || reason === "kill") return ", weil er getötet wurde";
  const first = Array.isArray(reason) ? reason[0] : reason;
  return first === "shutdown" ? ", weil er darum gebeten wurde" : ", weil etwas schiefging";
}
