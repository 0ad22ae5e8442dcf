/** The run's newest events as a sequence diagram, in which each row says how it is ordered against the selected event. */

import { CausalLog, NO_EVENT } from "#analysis/causality/causal-log.ts";
import { coneSizes, futureCut, messagePath, relationOf } from "#analysis/causality/relation.ts";
import { unwrap } from "#analysis/console/sequence.ts";
import { formatSeconds } from "#analysis/figures/numbers.ts";
import { describeRecord } from "#analysis/narration/describe-record.ts";
import { eventIdText, parseEventId } from "#analysis/narration/why.ts";
import type { Run } from "#analysis/run/run.ts";
import { readNewestEvents, SEQUENCE_EVENTS_MAX } from "#analysis/run/trace-tails.ts";
import { labelNode, SECOND_US } from "#beam/base/index.ts";
import { EVENT_KIND, type EventKind, INPUT_NODE, type Node, type TraceRecord } from "#beam/kernel/index.ts";
import { valueText } from "#beam/world/messages.ts";
import type { Participant, SelectedEvent, SequenceArrow, SequenceAssigns } from "#worker/assigns/sequence.ts";
import { type LiveView, numberParam, textParam, type ViewParams } from "#worker/live-view.ts";
import { findBySerial } from "#worker/views/find-by-serial.ts";
import { namesOf } from "#worker/views/names.ts";
import { factsOf } from "#worker/views/process-facts.ts";

const PAGE_ROWS = 100;
const TEXT_LENGTH_MAX = 72;
const [ROOM_USUAL, PROCESSES_MIN, PROCESSES_MAX] = [10, 4, 24];

/** The local events that always have a row. */
const NOTABLE: ReadonlySet<EventKind> = new Set(
  (["boot", "exited", "node_down", "node_up", "input", "limit", "dropped"] as const).map(
    (name) => EVENT_KIND[name],
  ),
);

/** An event's ordinal in `log` is its place in `events`. */
interface History extends Lifelines {
  readonly run: Run;
  readonly events: readonly TraceRecord[];
  readonly log: CausalLog;
  /** The ids of the sends whose messages were lost. */
  readonly lost: ReadonlySet<string>;
}

export function createSequenceView(): LiveView<"sequence"> {
  return { name: "sequence", render: (run, _driving, params) => readSequence(run, params) };
}

function readSequence(run: Run, params: ViewParams): SequenceAssigns {
  const { nodes, nowUs } = run.world;
  const mode =
    (params["mode"] ?? (nodes.length > 1 ? "nodes" : "processes")) === "nodes" ? "nodes" : "processes";
  const room = Math.floor(numberParam(params, "room", ROOM_USUAL)) - nodes.length;
  const processes = mode === "nodes" ? 0 : Math.min(PROCESSES_MAX, Math.max(PROCESSES_MIN, room));
  const events = readNewestEvents(nodes, SEQUENCE_EVENTS_MAX);
  const history = readHistory(
    run,
    events,
    chooseLifelines(run, events, processes, textParam(params, "with")),
  );
  const { log, participants } = history;
  const [first = NO_EVENT, second = NO_EVENT] = ["select", "other"].map((name) => {
    const event = parseEventId(textParam(params, name));
    return event === undefined || event.node >= nodes.length ? NO_EVENT : log.find(event.node, event.seq);
  });
  const path =
    first === NO_EVENT || second === NO_EVENT
      ? []
      : messagePath(log, Math.min(first, second), Math.max(first, second));
  const rows = params["local"] === true ? [...events.keys()] : listRows(history, [first, second]);
  const pages = Math.max(1, Math.ceil(rows.length / PAGE_ROWS));
  const usualPage = first === NO_EVENT ? 0 : (rows.length - 1 - rows.indexOf(first)) / PAGE_ROWS;
  const page = Math.min(pages - 1, Math.max(0, Math.floor(numberParam(params, "page", usualPage))));
  const end = rows.length - page * PAGE_ROWS;
  return {
    ...{ nowUs, mode, events: events.length, page, pages, participants },
    arrows: rows.slice(Math.max(0, end - PAGE_ROWS), end).map((at) => ({
      ...describeRow(history, at),
      ...(first !== NO_EVENT && { relation: relationOf(log, at, first) }),
      ...(path.includes(at) && { isOnPath: true }),
    })),
    selected: first === NO_EVENT ? null : describeSelected(history, first, second, path),
  };
}

function readHistory(run: Run, events: readonly TraceRecord[], lifelines: Lifelines): History {
  const { nodes, flights } = run.world;
  const log = new CausalLog({
    nodes: nodes.length,
    lines: lifelines.participants.length,
    capacity: events.length + 1,
  });
  // A timer belongs to no process. On its node's lifeline it would order all processes that have timers.
  const receivers = new Map(
    events.flatMap(({ node, actor, cause }) =>
      cause?.node === node ? [[eventIdText(node, cause.seq), actor]] : [],
    ),
  );
  for (const { node, actor, seq, kind, cause } of events) {
    const from =
      cause === undefined || cause.node === INPUT_NODE ? NO_EVENT : log.find(cause.node, cause.seq);
    const owner =
      kind === EVENT_KIND.timer_fired
        ? (receivers.get(eventIdText(node, seq)) ?? events[from]?.actor ?? actor)
        : actor;
    log.append(lifelines.placeOf(node, owner), node, seq, from);
  }
  const lost = [...flights.since(events[0]?.timeUs ?? 0)].flatMap(({ lost, signal }) =>
    lost ? eventIdText(signal.causeNode, signal.causeSeq) : [],
  );
  return { ...lifelines, run, events, log, lost: new Set(lost) };
}

/** The lifeline from which the cause of an event came. */
function findSource({ events, log, placeOf }: History, at: number): number {
  const { node, cause, peer } = events[at] as TraceRecord;
  if (log.causeOf(at) !== NO_EVENT) return log.lineOf(log.causeOf(at));
  const isFromOtherNode = cause !== undefined && cause.node !== INPUT_NODE && cause.node !== node;
  return isFromOtherNode ? placeOf(cause.node, peer) : log.lineOf(at);
}

/**
 * The events that get a row: the receipts from another lifeline, notable local events, and those that are `wanted`. An arrow is level
 * with its receipt, so a send has a row only if its message has not arrived, or the sender received something in between.
 */
function listRows(history: History, wanted: readonly number[]): readonly number[] {
  const { events, log } = history;
  const rows = new Set(wanted.filter((at) => at !== NO_EVENT));
  const sends = new Set<number>();
  const lastReceipt = new Map<number, number>();
  for (const [at, { kind }] of events.entries()) {
    const source = findSource(history, at);
    if (kind === EVENT_KIND.net_sent) sends.add(at);
    if (NOTABLE.has(kind)) rows.add(at);
    if (source === log.lineOf(at)) continue;
    const cause = log.causeOf(at);
    if (cause > (lastReceipt.get(source) ?? NO_EVENT)) sends.delete(cause);
    rows.add(at);
    lastReceipt.set(log.lineOf(at), at);
  }
  return [...new Set([...rows, ...sends])].sort((a, b) => a - b);
}

function describeRow(history: History, at: number): SequenceArrow {
  const { run, events, log, lost, placeOf } = history;
  const record = events[at] as TraceRecord;
  const { messages } = run.world.scenario;
  const [from, to] = [findSource(history, at), log.lineOf(at)];
  const row = {
    event: eventIdText(record.node, record.seq),
    time: formatSeconds(record.timeUs / SECOND_US, 6),
    from,
    to,
  };
  const isLost = record.kind === EVENT_KIND.net_sent && lost.has(row.event);
  if (isLost || (record.kind === EVENT_KIND.message && from !== to)) {
    const [kind, content] = unwrap(record.payload);
    const message = { ...row, kind, text: valueText(content, TEXT_LENGTH_MAX, messages) };
    return isLost
      ? { ...message, from: to, to: placeOf(record.peerNode, record.peer), trouble: "lost" }
      : message;
  }
  const text = describeRecord(record, messages);
  const kind = from === to ? "note" : "message";
  return { ...row, kind, text: text.length > TEXT_LENGTH_MAX ? `${text.slice(0, TEXT_LENGTH_MAX)}…` : text };
}

function describeSelected(
  history: History,
  at: number,
  other: number,
  path: readonly number[],
): SelectedEvent {
  const { events, log, participants } = history;
  const idOf = (one: number): string => eventIdText(log.nodeOf(one), log.seqOf(one));
  const nameOf = (line: number): string => participants[line]?.pid ?? participants[line]?.name ?? "";
  const messages = path.filter(
    (one, place) => place > 0 && log.lineOf(one) !== log.lineOf(path[place - 1] ?? one),
  ).length;
  return {
    id: idOf(at),
    atUs: events[at]?.timeUs ?? 0,
    ...coneSizes(log, at, futureCut(log, at)),
    clock: [...log.clockOf(at)].flatMap((seq, line) => (seq === 0 ? [] : [[nameOf(line), seq] as const])),
    other: other === NO_EVENT || other === at ? null : { relation: relationOf(log, at, other), messages },
  };
}

// The lifelines that the events are drawn on.

interface Lifelines {
  readonly participants: readonly Participant[];
  /** The place in `participants` of a process. One without a lifeline is on that of its node, as is the serial 0. */
  readonly placeOf: (node: number, serial: number) => number;
}

const pidOf = (node: Node | undefined, serial: number): string => `<${node?.name}.${serial}>`;

/** Each node has a lifeline, and so have the `count` busiest processes, of which `wantedPid` is the first. */
function chooseLifelines(
  run: Run,
  events: readonly TraceRecord[],
  count: number,
  wantedPid: string,
): Lifelines {
  const { nodes, scenario } = run.world;
  const activity = new Map<string, { readonly first: TraceRecord; count: number }>();
  for (const event of count === 0 ? [] : events) {
    const pid = pidOf(nodes[event.node], event.actor);
    const known = activity.get(pid) ?? { first: event, count: pid === wantedPid ? Infinity : 0 };
    known.count++;
    if (event.actor !== 0) activity.set(pid, known);
  }
  const busiest = [...activity.values()]
    .sort((a, b) => b.count - a.count)
    .slice(0, count)
    .map(({ first }) => first)
    .sort((a, b) => a.actor - b.actor);
  const participants = nodes.flatMap((node): Participant[] => [
    {
      id: node.name,
      name: labelNode(node.index, scenario.outsideNode),
      ...(count > 0 && { note: "others" }),
    },
    ...busiest.filter((first) => first.node === node.index).map((first) => describeProcess(run, node, first)),
  ]);
  const places = new Map(participants.map(({ id }, place) => [id, place]));
  return {
    participants,
    placeOf: (node, serial) =>
      places.get(pidOf(nodes[node], serial)) ?? places.get(nodes[node]?.name ?? "") ?? 0,
  };
}

/** `first` is the oldest of the process's events. */
function describeProcess(run: Run, node: Node, first: TraceRecord): Participant {
  const id = pidOf(node, first.actor);
  const process = findBySerial(node, first.actor);
  const spawnedAs =
    first.kind === EVENT_KIND.spawned && typeof first.payload === "string" ? first.payload : undefined;
  const name = process ? factsOf(node, process).label : (namesOf(run).childName(id) ?? spawnedAs);
  return name === undefined ? { id, name: id } : { id, name, pid: id };
}
