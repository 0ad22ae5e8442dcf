/** Measures lesson 5: four servers after a minute of the same overload. */

import type { Measured } from "../../../../analysis/experiments/order.ts";
import { SECOND_US } from "../../../../engine/base/index.ts";
import { quantileOfHistogram } from "../../../../engine/numeric/index.ts";
import type { LessonMeasure, OpenRun } from "../../../../teaching/lessons/model/lesson.ts";
import { laneOf } from "./bottleneck-measure.ts";
import { SERVERS } from "./overload-setup.ts";

const MINUTE_US = 60_000_000;
const US_PER_MS = 1_000;

function measureOverload(open: OpenRun): Measured {
  const run = open({ scenario: "overload" });
  run.advance(MINUTE_US, Number.POSITIVE_INFINITY);
  const lanes = SERVERS.map((name) => laneOf(run, name));
  const [keepAll, dropNewest, , holdSource] = lanes as [
    (typeof lanes)[number],
    (typeof lanes)[number],
    (typeof lanes)[number],
    (typeof lanes)[number],
  ];
  return {
    losers: lanes.flatMap(({ plan, lost }) => (lost > 0 ? [plan.name] : [])),
    loss: (100 * dropNewest.lost) / (dropNewest.lost + dropNewest.served),
    backlog: (keepAll.waiting * keepAll.plan.serviceUs) / SECOND_US,
    bounded: quantileOfHistogram(dropNewest.waits, 0.99) / US_PER_MS,
    held: (holdSource.sent * SECOND_US) / MINUTE_US,
  };
}

export const overloadMeasure: LessonMeasure = {
  id: "overload",
  measure: measureOverload,
  counterExamples: {
    "a-bigger-mailbox": (run) => {
      const { lost, waits } = laneOf(run, "drop_newest");
      return lost > 500 && waits.max > 1_900_000;
    },
    "nothing-lost-nothing-wrong": (run) => laneOf(run, "keep_all").oldestUs > 4_500_000,
    "a-bound-always-loses": (run) => {
      const { lost, sent } = laneOf(run, "hold_source");
      return lost === 0 && sent < 3_200;
    },
  },
};
