/** The stored events of the last rounds, each compared with a selected one by its stored clock and by the messages. */

import type { Node } from "#beam/kernel/index.ts";
import { type Causality, countOf } from "#foundation/shared-data/index.ts";
import { readStoredEvents } from "#mabeam/platform/index.ts";
import { textParam, type ViewExtension, type ViewParams } from "#worker/live-view.ts";
import { comparePairs, idOf, type ModelEvent, RECEIVED, SHARED } from "../model/causality.ts";
import { type History, readHistory, readMachines } from "../readings.ts";
import { countPairs, type PairCounts, recentEvents } from "../summary.ts";

interface EventRow {
  /** "lane:column", with two columns for each round: sharing the weights, and receiving the average. */
  readonly place: string;
  readonly agent: string;
  readonly round: number;
  readonly isReceipt: boolean;
  /** Its clock's entries for the agents that are shown. */
  readonly vector: readonly number[];
  /** How it is related to the selected event. */
  readonly byClocks: Causality;
  readonly inTruth: Causality;
}

export interface CausalOrder extends PairCounts {
  readonly rows: readonly EventRow[];
}

declare module "#worker/assigns/events.ts" {
  interface EventsAssigns {
    readonly causalOrder?: CausalOrder | null;
  }
}

const LANES_MAX = 5;
const OPPOSITE = { before: "after", after: "before", same: "same", concurrent: "concurrent" } as const;

/** Parameter `event`: "lane:column" of the selected event, which thus stays in place as the rounds go by. */
function createCausalOrderReading(): (
  nodes: readonly Node[],
  history: History,
  params: ViewParams,
) => CausalOrder {
  let last: { readonly key: string; readonly order: CausalOrder } | undefined;
  return (nodes, history, params) => {
    const events = recentEvents(history);
    const stored = storedCopies(nodes, events);
    const selection = textParam(params, "event");
    const key = [selection, events.length, ...stored.keys()].join();
    if (last?.key !== key) last = { key, order: causalOrderOf(events, stored, selection) };
    return last.order;
  };
}

type StoredCopy = Pick<ModelEvent, "agent" | "actor" | "serial" | "round" | "clock">;

function storedCopies(
  nodes: readonly Node[],
  events: readonly ModelEvent[],
): ReadonlyMap<string, StoredCopy> {
  if (events.length === 0) return new Map();
  // The open round has stored events too.
  const query = { order: "descending", limit: 2 * events.length } as const;
  const wanted = new Set(events.map(idOf));
  const copies = [SHARED, RECEIVED].flatMap((type) =>
    readStoredEvents(nodes, { ...query, type }).map(({ data }) => data as StoredCopy),
  );
  return new Map(copies.filter((copy) => wanted.has(idOf(copy))).map((copy) => [idOf(copy), copy]));
}

function causalOrderOf(
  all: readonly ModelEvent[],
  stored: ReadonlyMap<string, StoredCopy>,
  selection: string,
): CausalOrder {
  // An event that no store has is not shown, but others may be ordered through it.
  const events = all.map((event) => ({ ...event, clock: stored.get(idOf(event))?.clock ?? event.clock }));
  const isStored = (event: ModelEvent): boolean => stored.has(idOf(event));
  const pairs = comparePairs(events).filter(({ first, second }) => isStored(first) && isStored(second));
  const rounds = [...new Set(events.map(({ round }) => round))];
  const agents = [...new Set(events.map(({ agent }) => agent))].sort().slice(0, LANES_MAX);
  const actors = agents.map((agent) => events.findLast((event) => event.agent === agent)?.actor ?? "");
  const shown = events
    .filter((event) => isStored(event) && agents.includes(event.agent))
    .map((event) => ({
      event,
      lane: agents.indexOf(event.agent),
      column: 2 * rounds.indexOf(event.round) + Number(event.type === RECEIVED),
    }));
  const at = (place: string) => shown.find(({ lane, column }) => `${lane}:${column}` === place);
  const selected = (at(selection) ?? at(`${Math.floor(agents.length / 2)}:1`) ?? shown[0])?.event;
  const relationOf = (event: ModelEvent): Pick<EventRow, "byClocks" | "inTruth"> => {
    const pair = pairs.find(
      ({ first, second }) =>
        (first === event && second === selected) || (first === selected && second === event),
    );
    if (pair === undefined) return { byClocks: "same", inTruth: "same" };
    const { byClocks, inTruth } = pair;
    return pair.first === event
      ? { byClocks, inTruth }
      : { byClocks: OPPOSITE[byClocks], inTruth: OPPOSITE[inTruth] };
  };
  const rows = shown
    .toSorted((a, b) => a.column - b.column || a.lane - b.lane)
    .map(({ event, lane, column }) => ({
      place: `${lane}:${column}`,
      agent: event.agent,
      round: event.round,
      isReceipt: event.type === RECEIVED,
      vector: actors.map((actor) => countOf(event.clock, actor)),
      ...relationOf(event),
    }));
  return { ...countPairs(pairs), rows };
}

export function createEventsExtension(): ViewExtension<"events"> {
  const read = createCausalOrderReading();
  return ({ world: { nodes } }, params) => {
    const machines = params["tab"] === "store" ? readMachines(nodes) : undefined;
    return { causalOrder: machines ? read(nodes, readHistory(nodes, machines), params) : null };
  };
}
