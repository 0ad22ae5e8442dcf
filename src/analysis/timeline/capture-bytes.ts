/**
 * Estimates the memory that a capture keeps alive beyond what the capture before it does. The checkpoint budget bounds a
 * tab's memory only if this covers everything, including what the run itself has long dropped: models in trace records,
 * old domain events, samples and checker memory.
 */

import { snapshotBytes } from "../../engine/kernel/index.ts";
import type { RunCapture } from "../run/run-capture.ts";

/** The capture's own objects and lists. */
const FIXED_BYTES = 4_096;
const WORD_BYTES = 8;
const OBJECT_BYTES = 32;
const MAP_ENTRY_BYTES = 40;
const TYPED_ARRAY_BYTES = 100;
/** An average: walking thousands of events would cost more than taking the checkpoint. */
const EVENT_BYTES = 160;

/** Samples and domain events. Evicting a checkpoint seldom frees them, because the next one holds them too. */
export function historyBytes({ domain, samples }: RunCapture, previous: RunCapture | undefined): number {
  const events = domain.chunks.reduce((sum, chunk) => sum + chunk.length, domain.tail.length);
  const newEvents = Math.min(events, domain.count - (previous?.domain.count ?? 0));
  const newSamples =
    samples.length - 1 - samples.findLastIndex(({ atUs }) => atUs <= (previous?.world.nowUs ?? -1));
  const newest = samples.at(-1);
  // Scrapes share their list of metrics.
  const sampleBytes = reachableBytes([newest], new Set([newest?.scrape?.metrics ?? []]));
  const listed = domain.chunks.length + domain.tail.length + samples.length;
  return EVENT_BYTES * newEvents + sampleBytes * newSamples + WORD_BYTES * listed;
}

/** Everything but the history. */
export function captureBytes(capture: RunCapture, previous: RunCapture | undefined): number {
  const { world } = capture;
  let bytes = FIXED_BYTES;
  // Messages carry models by reference, so nodes and trace records share them.
  const seen = new Set<object>();
  for (const [i, node] of world.nodes.entries()) bytes += snapshotBytes(node, previous?.world.nodes[i], seen);

  if (capture.inputEffects !== previous?.inputEffects) bytes += WORD_BYTES * capture.inputEffects.length;

  // A trace record often holds the present state of a process, which the snapshot has counted.
  for (const node of world.nodes) for (const process of node.slots) markFields(process?.state, seen);
  if (previous !== undefined) reachableBytes(observersOf(previous), seen);
  return bytes + reachableBytes([capture.traces, capture.flights, observersOf(capture)], seen);
}

function observersOf({ scoreboard, checks, owners, crashes, world }: RunCapture): object {
  return [scoreboard, checks, owners, crashes, world.nodes.map(({ observations }) => observations)];
}

function markFields(value: unknown, seen: Set<object>): void {
  if (!isObject(value) || ArrayBuffer.isView(value)) return;
  for (const field of [value, ...Object.values(value)]) if (isObject(field)) seen.add(field);
}

/** Bytes of the objects that can be reached from `root` and are not in `seen`; adds them to it. */
export function reachableBytes(root: object, seen: Set<object>): number {
  let bytes = 0;
  const pending = [root];
  const visit = (value: unknown): void => {
    if (!isObject(value) || seen.has(value)) return;
    seen.add(value);
    pending.push(value);
  };
  for (let value = pending.pop(); value !== undefined; value = pending.pop()) {
    if (ArrayBuffer.isView(value)) bytes += TYPED_ARRAY_BYTES + value.byteLength;
    else if (value instanceof Map || value instanceof Set) {
      bytes += OBJECT_BYTES + MAP_ENTRY_BYTES * value.size;
      for (const item of value.values()) visit(item);
    } else {
      const fields: readonly unknown[] = Array.isArray(value) ? value : Object.values(value);
      bytes += OBJECT_BYTES + WORD_BYTES * fields.length;
      for (const field of fields) visit(field);
    }
  }
  return bytes;
}

function isObject(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}
