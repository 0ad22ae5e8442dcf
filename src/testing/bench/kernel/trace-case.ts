/** Benchmark of the trace alone: what one record costs, its part of the running hash included. */

import { lanesToHex } from "#beam/base/index.ts";
import { createCode, EVENT_KIND, Node } from "#beam/kernel/index.ts";
import type { BenchCase, PreparedCase } from "./case.ts";

/** Number of distinct peers and payloads that the records cycle through. */
const PEERS = 1_000;

function preparedTrace(size: number): PreparedCase {
  const node = new Node({ index: 0, seed: 1, code: createCode([]) });
  const { trace } = node;
  const record = (count: number): number => {
    const last = Math.min(trace.seq + count, size);
    const first = trace.seq;
    let actor = first % PEERS;
    for (let seq = first; seq < last; seq++) {
      const peer = actor + 1 === PEERS ? 0 : actor + 1;
      node.nowUs = seq;
      trace.record(EVENT_KIND.message, actor + 1, 0, peer + 1, 0, seq, seq);
      actor = peer;
    }
    return last - first;
  };
  return {
    run: () => record(size),
    runSlice: record,
    events: () => trace.seq,
    hash: () => lanesToHex(Int32Array.from(trace.hash())),
  };
}

export const traceRecord: BenchCase = {
  id: "trace_record",
  title: "Records written to the trace and folded into its hash",
  unit: "records",
  size: 5_000_000,
  quickSize: 500_000,
  prepare: preparedTrace,
};
