/**
 * Finds what a process does to the older processes of its node, directly or through a chain of messages, spawns and timers. As with
 * `seq_trace`, the trace follows each message, so what a receiver does for others in the meantime does not count.
 *
 * Invariant: a trace is immutable, so snapshots share it. It lasts until its reader exits or starts another.
 */

import type { Node } from "./node.ts";
import type { Process } from "./process.ts";
import type { Table } from "./table.ts";
import type { Pid, Term } from "./term.ts";

export interface EffectTrace {
  readonly reader: Pid;
  readonly source: Pid;
  /** The newest ranges of traced events. */
  readonly ranges: readonly (readonly [firstSeq: number, lastSeq: number])[];
  readonly visits: readonly Visit[];
  /** The processes whose tables were written in a traced turn. */
  readonly tableOwners: readonly Pid[];
}

/** A process with its state before traced turns and, once it has gone on to another message, after them. */
type Visit = readonly [pid: Pid, before: Term, after?: Term];

const RANGES_MAX = 256;
/** The last visit of a process stays open. */
const VISITS_PER_PROCESS_MAX = 16;

export function startEffectTrace(node: Node, reader: Pid, source: Pid): void {
  const others = node.effectTraces?.filter((trace) => trace.reader !== reader) ?? [];
  node.effectTraces = [...others, { reader, source, ranges: [], visits: [], tableOwners: [] }];
}

function isTraced(node: Node, { ranges }: EffectTrace, causeNode: number, causeSeq: number): boolean {
  return causeNode === node.index && ranges.some(([first, last]) => first <= causeSeq && causeSeq <= last);
}

/**
 * To be called after each event's record on a node that has `effectTraces`. An event is traced if its cause is, and so is all
 * that the source does.
 */
export function traceEvent(
  node: Node,
  process: Process | undefined,
  causeNode: number,
  causeSeq: number,
): void {
  const { seq } = node.trace;
  node.effectTraces = node.effectTraces?.map((trace) => {
    if (process?.pid !== trace.source && !isTraced(node, trace, causeNode, causeSeq)) return trace;
    const { ranges } = trace;
    const [first, last] = ranges.at(-1) ?? [];
    if (first !== undefined && last === seq - 1) return { ...trace, ranges: ranges.with(-1, [first, seq]) };
    return { ...trace, ranges: [...ranges.slice(1 - RANGES_MAX), [seq, seq]] };
  });
}

/** To be called before each turn on a node that has `effectTraces`, after `traceEvent`. */
export function traceTurn(node: Node, process: Process, seq: number): void {
  const traces = node.effectTraces?.filter(({ reader }) => node.find(reader) !== undefined) ?? [];
  const followed = traces.map((trace) => ({
    ...trace,
    visits: withTurn(trace, process, isTraced(node, trace, node.index, seq)),
  }));
  node.effectTraces = followed.length === 0 ? undefined : followed;
}

function withTurn({ source, visits }: EffectTrace, process: Process, isOwn: boolean): readonly Visit[] {
  const { pid, state, frame } = process;
  if (pid.serial >= source.serial) return visits;
  const earlier = visits.filter(([visited]) => visited === pid);
  const open = earlier.find(({ length }) => length === 2);
  if (open === undefined) return isOwn ? [...visits, [pid, state]] : visits;
  if (isOwn || frame !== undefined || earlier.length === VISITS_PER_PROCESS_MAX) return visits;
  return visits.with(visits.indexOf(open), [pid, open[1], state]);
}

/** Tables that outlive their owner are left out, because no restart empties them. */
export function traceTableWrite(node: Node, { name, owner }: Table): void {
  if (node.find(owner)?.rare?.tables?.includes(name) !== true) return;
  node.effectTraces = node.effectTraces?.map((trace) =>
    isTraced(node, trace, node.index, node.currentSeq) &&
    owner.serial < trace.source.serial &&
    !trace.tableOwners.includes(owner)
      ? { ...trace, tableOwners: [...trace.tableOwners, owner] }
      : trace,
  );
}

/**
 * `[pid, before, after]` for each state that traced turns may have changed. `[pid]` stands for a process that they have certainly
 * affected: its table was written, it is still blocked in such a turn, or it has yet to handle a traced message.
 */
export function listEffects(node: Node, reader: Pid): readonly (readonly Term[])[] {
  const trace = node.effectTraces?.find((one) => one.reader === reader);
  if (trace === undefined) return [];
  const hasTracedMail = ({ pid, mailbox }: Process): boolean =>
    mailbox !== undefined &&
    pid.serial < trace.source.serial &&
    Array.from({ length: mailbox.length }).some((_, at) =>
      isTraced(node, trace, mailbox.causeNode(at), mailbox.causeSeq(at)),
    );
  const waiting = node.processes().flatMap((process) => (hasTracedMail(process) ? process.pid : []));
  const visits = trace.visits.map((visit) => {
    const [pid, before] = visit;
    const process = node.find(pid);
    if (visit.length === 3) return visit;
    return process === undefined || process.frame !== undefined ? [pid] : [pid, before, process.state];
  });
  return [...visits, ...[...trace.tableOwners, ...waiting].map((pid) => [pid])];
}
