/** Links with a bandwidth: a signal waits behind earlier ones and then takes its size over the rate. A full queue drops it. */

import { ORDER_FIELD, type Term } from "../kernel/index.ts";

/** The longest backlog that a link queues. */
export const QUEUE_MAX_US = 2_000_000;

/** Addresses and framing of a signal. */
const HEADER_BYTES = 40;
const SCALAR_BYTES = 8;
const LENGTH_BYTES = 2;

export interface Throughput {
  /** Accepted so far. Both fields stay 0 on a link without a bandwidth. */
  bytes: number;
  /** When the last of them has left. */
  busyUntilUs: number;
}

/** Queues a signal; the µs until its last byte has left, or undefined when it is dropped. */
export function enqueue(
  link: Throughput,
  bytesPerSecond: number,
  body: Term,
  nowUs: number,
): number | undefined {
  if (link.busyUntilUs - nowUs > QUEUE_MAX_US) return undefined;
  const bytes = HEADER_BYTES + wireBytes(body);
  link.bytes += bytes;
  link.busyUntilUs = Math.max(nowUs, link.busyUntilUs) + Math.ceil((bytes * 1_000_000) / bytesPerSecond);
  return link.busyUntilUs - nowUs;
}

/** The size of a term in a compact binary encoding, without compression. */
export function wireBytes(term: Term): number {
  if (term === undefined) return 0;
  if (typeof term === "string") return LENGTH_BYTES + term.length;
  if (typeof term !== "object" || term === null) return SCALAR_BYTES;
  if (ArrayBuffer.isView(term)) return LENGTH_BYTES + term.byteLength;
  const isContainer = Array.isArray(term) || Object.getPrototypeOf(term) === Object.prototype;
  if (!isContainer) return SCALAR_BYTES;
  const bytes = (Object.values(term) as Term[]).reduce<number>(
    (sum, item) => sum + wireBytes(item),
    LENGTH_BYTES,
  );
  return ORDER_FIELD in term ? bytes - wireBytes(term[ORDER_FIELD] as Term) : bytes;
}
