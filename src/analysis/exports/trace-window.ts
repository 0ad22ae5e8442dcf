/**
 * The trace records of all nodes in one order, and the names of the processes in them.
 *
 * Order: (time, node, sequence). A cause comes before its effect: within a node the sequence says so, and between nodes
 * a signal takes at least 1 µs.
 *
 * Invariants
 * - A window has every record from `fromUs` on; `leftOut` counts the older ones of the run.
 * - An event's cause may lie before the window; code that follows causes must handle that.
 */

import { nodeName } from "#beam/base/index.ts";
import type { Node, TraceRecord } from "#beam/kernel/index.ts";
import { EVENT_KIND, formatTerm } from "#beam/kernel/index.ts";
import { readTree } from "#beam/world/read-tree.ts";
import type { World } from "#beam/world/world.ts";
import type { Run } from "../run/run.ts";

export interface TraceWindow {
  readonly records: readonly TraceRecord[];
  /** Number of older events of this run that are not in the window. */
  readonly leftOut: number;
  readonly fromUs: number;
}

/** All that the run's archive has. Without one, it is at most the newest `recordsMax` of what every node still holds. */
export function readWindow({ world, archive }: Run, recordsMax: number): TraceWindow {
  const total = world.nodes.reduce((sum, { trace }) => sum + trace.seq, 0);
  const records = archive?.readRecords(world) ?? readNewest(world, recordsMax);
  const leftOut = total - records.length;
  return { records, leftOut, fromUs: archive?.fromUs ?? (leftOut > 0 ? (records[0]?.timeUs ?? 0) : 0) };
}

/** A busy node drops its records sooner than a quiet one, and would look idle beside it. So all begin at the same time. */
function readNewest(world: World, recordsMax: number): readonly TraceRecord[] {
  const byNode = world.nodes.map(readKeptRecords);
  const fromUs = Math.max(...byNode.map(([first]) => (first && first.seq > 1 ? first.timeUs : 0)));
  return byNode
    .flat()
    .filter(({ timeUs }) => timeUs >= fromUs)
    .sort(inTraceOrder)
    .slice(-recordsMax);
}

function readKeptRecords({ trace }: Node): readonly TraceRecord[] {
  const records: TraceRecord[] = [];
  for (let seq = trace.oldest(); seq <= trace.seq; seq++) {
    const record = trace.read(seq);
    if (record !== undefined) records.push(record);
  }
  return records;
}

export function inTraceOrder(a: TraceRecord, b: TraceRecord): number {
  return a.timeUs - b.timeUs || a.node - b.node || a.seq - b.seq;
}

/** Packs (node, sequence) into one unique, exact number. Sequences stay far below 2⁴⁰. */
export function eventKey(node: number, seq: number): number {
  return node * 2 ** 40 + seq;
}

/** Returns a process's display name followed by its pid, or the pid alone if it has no known name. */
export type ProcessNames = (node: number, serial: number) => string;

/**
 * Takes names from the supervision trees, then from live processes, then from spawns in the window. Reading the trees
 * visits every process, so build this once and reuse it.
 */
export function processNames(world: World, records: readonly TraceRecord[]): ProcessNames {
  const known = new Map<number, string>();
  for (const record of records) {
    if (record.kind !== EVENT_KIND.spawned || typeof record.payload !== "string") continue;
    known.set(eventKey(record.node, record.actor), record.payload);
  }
  for (const node of world.nodes) {
    for (const process of node.slots) {
      if (process !== undefined) known.set(eventKey(node.index, process.pid.serial), process.label);
    }
    for (const { process, label } of node.up ? readTree(node).rows : []) {
      if (process !== undefined) known.set(eventKey(node.index, process.pid.serial), label);
    }
  }
  return (node, serial) => {
    const pid = `<${nodeName(node)}.${serial}>`;
    const name = known.get(eventKey(node, serial));
    return name === undefined ? pid : `${name} ${pid}`;
  };
}

/** The message, reason or name an event is about, short enough for a label. */
export function payloadText(record: TraceRecord, lengthMax = 120): string {
  return formatTerm(record.payload, lengthMax).replace(/\s+/g, " ");
}
