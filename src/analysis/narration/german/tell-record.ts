/** Describes a trace record in German. The operator level appends the payload. */

import { nodeName } from "../../../engine/base/index.ts";
import {
  EVENT_KIND,
  type EventKind,
  formatTerm,
  type Term,
  type TraceRecord,
} from "../../../engine/kernel/index.ts";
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

const peer = ({ peerNode }: TraceRecord): string => nodeName(peerNode);

const PLAIN: Readonly<Record<EventKind, Tell>> = {
  [EVENT_KIND.boot]: ({ node }) => `der Knoten ${nodeName(node)} wurde gestartet`,
  [EVENT_KIND.spawned]: "wurde als neuer Prozess gestartet",
  [EVENT_KIND.message]: ({ payload }) => `hat ${subjectOf(payload, "de")} verarbeitet`,
  [EVENT_KIND.resumed]: "hat zu arbeiten begonnen",
  [EVENT_KIND.timed_out]: "hat ein Timeout erreicht: Es kam keine Antwort",
  [EVENT_KIND.exited]: ({ payload }) => `wurde beendet${manner(payload)}`,
  [EVENT_KIND.exit_signal]:
    "hat ein Exit-Signal erhalten: Ein gelinkter Prozess wurde beendet, oder er soll selbst enden",
  [EVENT_KIND.link]: "wurde mit einem anderen Prozess gelinkt",
  [EVENT_KIND.unlink]: "hat den Link zu einem anderen Prozess gelöst",
  [EVENT_KIND.monitor]: "wird jetzt von einem anderen Prozess überwacht",
  [EVENT_KIND.demonitor]: "wird von einem anderen Prozess nicht mehr überwacht",
  [EVENT_KIND.down]: "hat erfahren, dass ein überwachter Prozess beendet wurde",
  [EVENT_KIND.dropped]: "eine Nachricht wurde verworfen: Ihren Empfänger gibt es nicht mehr",
  [EVENT_KIND.timer_fired]: "ein Timer ist abgelaufen",
  [EVENT_KIND.net_sent]: (record) => `hat ${subjectOf(record.payload, "de")} an ${peer(record)} geschickt`,
  [EVENT_KIND.net_lost]: (record) =>
    `${subjectOf(record.payload, "de")} ging auf dem Weg zu ${peer(record)} verloren`,
  [EVENT_KIND.node_down]: (record) =>
    record.peerNode === record.node ? "der Knoten ist abgestürzt" : `erreicht ${peer(record)} nicht mehr`,
  [EVENT_KIND.node_up]: (record) => `erreicht ${peer(record)}`,
  [EVENT_KIND.limit]: "hat ein Ressourcenlimit überschritten",
  [EVENT_KIND.input]: "jemand hat von außen eingegriffen",
  [EVENT_KIND.emitted]: "hat ein Ereignis gemeldet",
  [EVENT_KIND.finished]: "ist mit seiner Arbeit fertig",
};

function manner(reason: Term): string {
  if (reason === "normal") return ", seine Arbeit war getan";
  if (reason === "killed" || reason === "kill") return ", durch ein Kill-Signal";
  const first = Array.isArray(reason) ? reason[0] : reason;
  return first === "shutdown" ? ", auf Anforderung" : ", durch einen Fehler";
}
