/**
 * The trace as OTLP spans (TracesData as JSON; what a collector takes at /v1/traces): every event is a span, its cause is
 * its parent.
 *
 * A timer begins a trace of its own, linked to the event that set it: otherwise a process that rearms its timer would
 * make one trace as deep as the run is long. A cause before the window leaves a span without a parent.
 *
 * Invariants: a span's trace is that of its parent; events of a node stand in the resource of that node.
 */

import { EVENT_KIND, INPUT_NODE, type TraceRecord } from "#beam/kernel/index.ts";
import { ENGINE_VERSION } from "#beam/world/engine.ts";
import { eventIdText } from "../narration/why.ts";
import type { Run } from "../run/run.ts";
import { eventName } from "./event-name.ts";
import { runIdOf, spanId, traceId } from "./otlp-ids.ts";
import { attribute, nanosText, resourceOf } from "./otlp-time.ts";
import { chooseDescription } from "./private-values.ts";
import { eventKey, type ProcessNames, payloadText, processNames, readWindow } from "./trace-window.ts";
import { isTurn, turnTimes } from "./turn-time.ts";

/** Of a run without an archive. A span takes some 700 bytes as JSON, and collectors refuse bodies of more than some tens of megabytes. */
const RECORDS_MAX = 20_000;

/** SpanKind of the protocol. */
const KIND = { internal: 1, producer: 4, consumer: 5 } as const;
/** StatusCode of the protocol. */
const STATUS_ERROR = 2;
const CALM_REASONS: ReadonlySet<string> = new Set(["normal", "shutdown"]);

export function writeOtlpTraces(run: Run, hidesValues = false): string {
  const { world } = run;
  const { records, leftOut } = readWindow(run, RECORDS_MAX);
  const names = processNames(world, records);
  const timeOf = turnTimes(world, records);
  const runId = runIdOf(world);
  const written = new Map<number, SpanContext>();
  const spans = world.nodes.map((): unknown[] => []);
  for (const record of records) {
    const durationUs = isTurn(record) ? timeOf(record) : 0;
    const cause = record.cause && written.get(eventKey(record.cause.node, record.cause.seq));
    const parent = record.kind === EVENT_KIND.timer_fired ? undefined : cause;
    const own = spanId(runId, record.node, record.seq);
    const trace = parent?.traceId ?? traceId(runId, own);
    written.set(eventKey(record.node, record.seq), { traceId: trace, spanId: own });
    const origin = parent === undefined ? cause && { links: [cause] } : { parentSpanId: parent.spanId };
    (spans[record.node] as unknown[]).push({
      traceId: trace,
      spanId: own,
      ...origin,
      name: eventName(record),
      kind: spanKindOf(record),
      startTimeUnixNano: nanosText(record.timeUs),
      endTimeUnixNano: nanosText(record.timeUs + (durationUs ?? 0)),
      attributes: attributesOf(record, names, chooseDescription(hidesValues)(record), durationUs),
      ...statusOf(record, hidesValues),
    });
  }
  const scope = { name: "mabeam.trace", version: ENGINE_VERSION };
  const resourceSpans = world.nodes.map(({ name, index }) => {
    const resource = resourceOf(run, name);
    const attributes = [...resource.attributes, attribute("mabeam.older_events_left_out", leftOut)];
    return { resource: { attributes }, scopeSpans: [{ scope, spans: spans[index] }] };
  });
  return `${JSON.stringify({ resourceSpans })}\n`;
}

interface SpanContext {
  readonly traceId: string;
  readonly spanId: string;
}

function spanKindOf({ kind, node, cause }: TraceRecord): number {
  if (kind === EVENT_KIND.net_sent) return KIND.producer;
  const isForeign = cause !== undefined && cause.node !== INPUT_NODE && cause.node !== node;
  return isForeign ? KIND.consumer : KIND.internal;
}

function attributesOf(
  record: TraceRecord,
  names: ProcessNames,
  text: string,
  durationUs: number | undefined,
): unknown[] {
  const { node, seq, actor, peer, peerNode, cause } = record;
  return [
    attribute("mabeam.event", eventIdText(node, seq)),
    attribute("mabeam.text", text),
    ...(actor === 0 ? [] : [attribute("mabeam.process", names(node, actor))]),
    ...(peer === 0 ? [] : [attribute("mabeam.peer", names(peerNode, peer))]),
    ...(cause?.node === INPUT_NODE && cause.seq > 0 ? [attribute("mabeam.input", cause.seq)] : []),
    ...(durationUs === undefined ? [attribute("mabeam.duration_unknown", true)] : []),
  ];
}

/** An abnormal exit gives the span an error status. */
function statusOf(record: TraceRecord, hidesValues: boolean): { readonly status?: unknown } {
  if (record.kind !== EVENT_KIND.exited) return {};
  const reason = payloadText(record);
  return CALM_REASONS.has(reason)
    ? {}
    : { status: { code: STATUS_ERROR, ...(!hidesValues && { message: reason }) } };
}
