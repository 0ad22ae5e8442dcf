/**
 * Events: a filterable log over all nodes, newest first, and why the selected event happened. It lists domain events, or on
 * request the raw trace.
 *
 * For the trace the view reads new records at every render and keeps a window of the newest ones. At full speed a
 * frame may bring more records than the window holds; the older ones are then only counted.
 */

import { KIND_NAMES } from "#analysis/narration/describe-record.ts";
import { parseEventId } from "#analysis/narration/why.ts";
import { RAW_TRACE_RECORDS_MAX } from "#analysis/run/trace-tails.ts";
import { labelNode } from "#beam/base/index.ts";
import { INPUT_NODE, type Node, type TraceRecord } from "#beam/kernel/index.ts";
import type { EventRow, EventsAssigns } from "#worker/assigns/views.ts";
import { type LiveView, numberParam, textParam } from "#worker/live-view.ts";
import { createDomainRows } from "#worker/views/domain-log-rows.ts";
import { levelOf, namesOf } from "#worker/views/names.ts";
import { withSessionPids } from "#worker/views/session-pids.ts";
import { toldRow } from "#worker/views/told-rows.ts";
import { type WhyContext, whyOf } from "#worker/views/why-rows.ts";

const LIMIT_MAX = 1_000;

export function createEventsView(): LiveView<"events"> {
  const seen: number[] = [];
  let window: TraceRecord[] = [];
  const domainRows = createDomainRows();
  return {
    name: "events",
    render(run, driving, params, timeline) {
      const level = levelOf(params["level"]);
      const context = { run, driving, params, timeline };
      if (params["tab"] !== "trace") {
        const rows = domainRows(run, level, params["routine"] === true);
        const log = { items: rows, kindOf: ({ kind }: EventRow) => kind, rowOf: (row: EventRow) => row };
        return { ...listed(context, log), source: "events", total: rows.length };
      }
      window = refill(run.world.nodes, seen, window);
      const { nameOf } = namesOf(run);
      const log: Log<TraceRecord> = {
        items: window,
        kindOf: ({ kind }) => KIND_NAMES[kind],
        rowOf: (record) => toldRow(run, record, level, nameOf),
      };
      const total = run.world.nodes.reduce((sum, { trace }) => sum + trace.seq, 0);
      return { ...listed(context, log), source: "trace", total };
    },
  };
}

/** A row is made only for an item that is shown or searched. */
interface Log<Item> {
  readonly items: readonly Item[];
  readonly kindOf: (item: Item) => string;
  readonly rowOf: (item: Item) => EventRow;
}

function refill(nodes: readonly Node[], seen: number[], window: TraceRecord[]): TraceRecord[] {
  const fresh: TraceRecord[] = [];
  const share = Math.ceil(RAW_TRACE_RECORDS_MAX / nodes.length);
  for (const node of nodes) {
    const { trace } = node;
    const from = Math.max((seen[node.index] ?? 0) + 1, trace.oldest(), trace.seq - share + 1);
    for (let seq = from; seq <= trace.seq; seq++) {
      const record = trace.read(seq);
      if (record !== undefined) fresh.push(record);
    }
    seen[node.index] = trace.seq;
  }
  if (fresh.length === 0) return window;
  fresh.sort((a, b) => b.timeUs - a.timeUs || b.node - a.node || b.seq - a.seq);
  return [...fresh, ...window].slice(0, RAW_TRACE_RECORDS_MAX);
}

function listed<Item>(
  context: WhyContext,
  { items, kindOf, rowOf }: Log<Item>,
): Omit<EventsAssigns, "source" | "total"> {
  const { run, params } = context;
  const kinds = Array.isArray(params["kinds"]) ? params["kinds"] : [];
  const node = textParam(params, "node");
  const filter = textParam(params, "filter").toLowerCase();
  const limit = Math.min(LIMIT_MAX, Math.max(1, numberParam(params, "limit", 200)));
  const matching = items.filter((item) => {
    if (kinds.length > 0 && !kinds.includes(kindOf(item))) return false;
    if (filter === "" && node === "") return true;
    const row = withSessionPids(run, rowOf(item));
    const text = `${row.id} ${row.kind} ${row.actor ?? ""} ${row.peer ?? ""} ${row.text}`;
    return (node === "" || node === row.node) && text.toLowerCase().includes(filter);
  });
  const selected = parseEventId(textParam(params, "select"));
  const nodeLabels = Object.fromEntries(
    run.world.nodes.map(({ name, index }) => [name, labelNode(index, run.world.scenario.outsideNode)]),
  );
  const labelled = (row: EventRow): EventRow => ({ ...row, node: nodeLabels[row.node] ?? row.node });
  return withSessionPids(run, {
    matching: matching.length,
    rows: matching.slice(0, limit).map(rowOf).map(labelled),
    kinds: countKinds(items.map(kindOf)),
    nodes: run.world.nodes.map(({ name }) => name),
    nodeLabels,
    kept: items.length,
    why: selected === undefined || selected.node === INPUT_NODE ? null : whyOf(context, selected),
  });
}

/** Kinds in the order of their names, so that the filters do not move about. */
function countKinds(kinds: readonly string[]): Record<string, number> {
  const counts = new Map<string, number>();
  for (const kind of kinds) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  return Object.fromEntries([...counts].sort(([a], [b]) => (a < b ? -1 : 1)));
}
