/** Measures lesson 4: the server's remaining load when reads bypass it, and how stale those reads are. */

import type { Measured } from "../../../../analysis/experiments/order.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { ensure, SECOND_US } from "../../../../engine/base/index.ts";
import { type Histogram, quantileOfHistogram } from "../../../../engine/numeric/index.ts";
import type { LessonMeasure, OpenRun } from "../../../../teaching/lessons/model/lesson.ts";
import type { PriceFigures } from "../model/price-figures.ts";
import { readPriceFigures } from "../readings/prices.ts";
import { laneOf } from "./bottleneck-measure.ts";

const US_PER_MS = 1_000;
const WATCHED_US = 20 * SECOND_US;

function measureReadElsewhere(open: OpenRun): Measured {
  const after = (parameters = {}): Run => {
    const run = open({ scenario: "read-elsewhere", parameters });
    run.advance(WATCHED_US, Number.POSITIVE_INFINITY);
    return run;
  };
  const run = after();
  const [asked, table, versions] = ["ask_server", "read_table", "read_versions"].map((build) =>
    figuresOf(run, build),
  ) as [PriceFigures, PriceFigures, PriceFigures];
  const late = figuresOf(after({ lookAfterMs: 3 }), "read_table");
  return {
    asked: workOf(run, "ask_server"),
    busy: workOf(run, "read_table"),
    wait: p99Us(asked.took) / SECOND_US,
    age: p99Us(table.ages) / US_PER_MS,
    own: seenBy(table),
    late: percent(late.misled, late.changers),
    safe: workOf(run, "read_versions"),
    calls: percent(versions.waited, versions.took.count),
  };
}

/** The figures that this build's readers have recorded so far. */
function figuresOf({ world }: Run, build: string): PriceFigures {
  return ensure(readPriceFigures(world.nodes).get(build), `somebody has seen the price of ${build}`);
}

/** The offered load: the total service time of all calls, as a percentage of the elapsed time. */
function workOf(run: Run, build: string): number {
  const { sent, plan } = laneOf(run, build);
  return percent(sent * plan.serviceUs, run.world.nowUs);
}

function seenBy({ changers, misled }: PriceFigures): string {
  if (misled === 0) return "new";
  return misled === changers ? "old" : "mixed";
}

function p99Us(histogram: Histogram): number {
  return quantileOfHistogram(histogram, 0.99);
}

function percent(part: number, whole: number): number {
  return (100 * part) / whole;
}

export const readElsewhereMeasure: LessonMeasure = {
  id: "read-elsewhere",
  measure: measureReadElsewhere,
  counterExamples: {
    "half-the-work": (run) => workOf(run, "read_table") < 25 && workOf(run, "ask_server") > 380,
    "tables-are-always-right": (run) => {
      const { changers, misled } = figuresOf(run, "read_table");
      return changers > 30 && misled === changers;
    },
    "copies-are-old": (run) =>
      figuresOf(run, "ask_server").ages.max > 100 * figuresOf(run, "read_table").ages.max,
  },
};
