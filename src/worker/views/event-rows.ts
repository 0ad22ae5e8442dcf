/** Trace records as log rows. A row's text is formatted on first use and cached with the record. */

import { describeRecord, KIND_NAMES } from "#analysis/narration/describe-record.ts";
import { eventIdText } from "#analysis/narration/why.ts";
import { nodeName } from "#beam/base/index.ts";
import { EVENT_KIND, INPUT_NODE, type Node, type TraceRecord } from "#beam/kernel/index.ts";
import type { EventRow } from "../assigns/views.ts";
import { findBySerial } from "./find-by-serial.ts";
import { factsOf } from "./process-facts.ts";

const rows = new WeakMap<TraceRecord, EventRow>();

/** The row has the raw trace text; `toldRow` gives a narrated sentence. */
export function eventRow(nodes: readonly Node[], record: TraceRecord): EventRow {
  const known = rows.get(record);
  if (known !== undefined) return known;
  const row: EventRow = {
    id: eventIdText(record.node, record.seq),
    atUs: record.timeUs,
    node: nodeName(record.node),
    kind: KIND_NAMES[record.kind],
    actor: record.actor === 0 ? null : processName(nodes, record.node, record.actor),
    peer: peerName(nodes, record),
    text: describeRecord(record),
    cause: record.cause === undefined ? null : causeName(record.cause.node, record.cause.seq),
  };
  rows.set(record, row);
  return row;
}

/** A live process's name in the supervision tree, with its pid. A dead process has only its pid. */
function processName(nodes: readonly Node[], node: number, serial: number): string {
  const pid = `<${nodeName(node)}.${serial}>`;
  const home = nodes[node];
  const process = home === undefined ? undefined : findBySerial(home, serial);
  return home === undefined || process === undefined ? pid : `${factsOf(home, process).label} ${pid}`;
}

function peerName(nodes: readonly Node[], record: TraceRecord): string | null {
  if (record.peer !== 0) return processName(nodes, record.peerNode, record.peer);
  return record.kind === EVENT_KIND.net_sent ? nodeName(record.peerNode) : null;
}

function causeName(node: number, seq: number): string {
  if (node === INPUT_NODE) return seq === 0 ? "start" : `input ${seq}`;
  return eventIdText(node, seq);
}
