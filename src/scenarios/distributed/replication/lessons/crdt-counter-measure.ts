/** Measures lesson 24: what the replicas count after a partition, against the tickets that customers hold. */

import type { Measured } from "../../../../analysis/experiments/order.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { ensure } from "../../../../engine/base/index.ts";
import type { LessonMeasure, OpenRun } from "../../../../teaching/lessons/model/lesson.ts";
import type { ProtocolName } from "../model/index.ts";
import { readSales, soldBy } from "../readings/box-offices.ts";
import { END_US } from "./crdt-counter-setup.ts";

function resultOf({ world }: Run, protocol: ProtocolName) {
  const sales = readSales(world.nodes);
  const { known, stock, left } = ensure(
    sales.find((sale) => sale.protocol === protocol),
    "the scenario runs every protocol",
  );
  const sold = soldBy(sales, protocol);
  const counted = Math.max(...known.map(Number));
  const agreement = counted === sold ? "total" : "less";
  return {
    sold,
    counted,
    countedOnFirst: Number(known[0]),
    left,
    oversold: Math.max(0, sold - stock),
    count: new Set(known).size > 1 ? "differ" : agreement,
  };
}

function measureCounters(open: OpenRun): Measured {
  const run = open({ scenario: "last-seats" });
  run.advance(END_US, Number.POSITIVE_INFINITY);
  const [crdt, lastWrite, raft] = [
    resultOf(run, "merged_counters"),
    resultOf(run, "last_write_wins"),
    resultOf(run, "raft_log"),
  ];
  return {
    count: crdt.count,
    counted: crdt.counted,
    oversold: crdt.oversold,
    timedOut: crdt.left,
    lastWrite: lastWrite.counted < lastWrite.sold ? "fewer" : "all",
    soldByLastWrite: lastWrite.sold,
    countedByLastWrite: lastWrite.countedOnFirst,
    oversoldByRaft: raft.oversold,
    timedOutByRaft: raft.left,
  };
}

export const crdtCounterMeasure: LessonMeasure = {
  id: "crdt-counter",
  measure: measureCounters,
  counterExamples: {
    "conflict-free-means-correct": (run) =>
      resultOf(run, "merged_counters").oversold > 20 && resultOf(run, "raft_log").oversold === 0,
    "one-side-must-lose": (run) => resultOf(run, "merged_counters").count === "total",
    "timestamps-are-enough": (run) => {
      const { sold, counted } = resultOf(run, "last_write_wins");
      return run.world.applied === 0 && counted < 0.8 * sold;
    },
  },
};
