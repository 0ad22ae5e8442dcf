/**
 * The duration of one process activation (a turn), derived from the trace and the live processes.
 *
 * It is known in two cases. A turn that did work has a `finished` event that names it as its cause. A turn without work
 * takes its process's fixed cost per turn, if that process is still alive. For other turns only the start is known.
 */

import { EVENT_KIND, type EventKind, type Process, type TraceRecord } from "#beam/kernel/index.ts";
import type { World } from "#beam/world/world.ts";
import { eventKey } from "./trace-window.ts";

const TURN_KINDS: ReadonlySet<EventKind> = new Set<EventKind>([
  EVENT_KIND.message,
  EVENT_KIND.resumed,
  EVENT_KIND.timed_out,
  EVENT_KIND.finished,
]);

/** Whether the event is a turn of a process: code ran, for some virtual time. */
export function isTurn({ kind }: TraceRecord): boolean {
  return TURN_KINDS.has(kind);
}

/** Returns the turn's duration in virtual µs, or undefined if unknown. Call it only for turns. */
export type TurnTime = (record: TraceRecord) => number | undefined;

export function turnTimes(world: World, records: readonly TraceRecord[]): TurnTime {
  const finishedUs = new Map<number, number>();
  const newestTurn = new Map<number, number>();
  for (const record of records) {
    if (isTurn(record)) newestTurn.set(eventKey(record.node, record.actor), record.seq);
    const { cause } = record;
    if (record.kind === EVENT_KIND.finished && cause !== undefined)
      finishedUs.set(eventKey(cause.node, cause.seq), record.timeUs);
  }
  const living = livingProcesses(world);
  return (record) => {
    const untilUs = finishedUs.get(eventKey(record.node, record.seq));
    if (untilUs !== undefined) return untilUs - record.timeUs;
    const process = living.get(eventKey(record.node, record.actor));
    if (process === undefined) return undefined;
    const isUnderWay = process.busy && newestTurn.get(eventKey(record.node, record.actor)) === record.seq;
    const node = world.nodes[record.node];
    return isUnderWay ? undefined : (process.rare?.costUs ?? node?.handlerCostUs);
  };
}

function livingProcesses(world: World): ReadonlyMap<number, Process> {
  const living = new Map<number, Process>();
  for (const node of world.nodes) {
    for (const process of node.slots) {
      if (process !== undefined) living.set(eventKey(node.index, process.pid.serial), process);
    }
  }
  return living;
}
