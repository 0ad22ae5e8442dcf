/** Measures lesson 13: the three shops during the outage of the reviews service, and when the third one recovers. */

import type { Measured } from "../../../../analysis/experiments/order.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { ensure, SECOND_US } from "../../../../engine/base/index.ts";
import type { LessonMeasure, OpenRun } from "../../../../teaching/lessons/model/lesson.ts";
import { lineOf } from "../../../../teaching/lessons/model/measure.ts";
import { SILENT_FROM_US, SILENT_TO_US } from "./fail-fast-setup.ts";

/** The first ten seconds of the outage. */
const WATCHED_S = 10;

const SHOPS = ["waits", "tries again", "fails fast"] as const;

function measureFailFast(open: OpenRun): Measured {
  const run = open({ scenario: "fail-fast" });
  const at = (us: number) => {
    run.advance(us, Number.POSITIVE_INFINITY);
    return SHOPS.map((shop) => ({
      sold: lineOf(run, "stock", shop),
      asked: lineOf(run, "asked", shop),
      shown: lineOf(run, "reviews", shop),
    }));
  };
  const before = at(SILENT_FROM_US);
  const soon = at(SILENT_FROM_US + WATCHED_S * SECOND_US);
  const end = at(SILENT_TO_US);
  const age = lineOf(run, "age", "fails fast");
  at(SILENT_TO_US + 10 * SECOND_US);
  const sold = SHOPS.map((_, i) => ((soon[i]?.sold ?? 0) - (before[i]?.sold ?? 0)) / WATCHED_S);
  const since = (shop: number, what: "asked" | "shown") =>
    (end[shop]?.[what] ?? 0) - (soon[shop]?.[what] ?? 0);
  return {
    waits: ensure(sold[0], "there is a first shop"),
    again: ensure(sold[1], "there is a second shop"),
    fast: ensure(sold[2], "there is a third shop"),
    help: (sold[1] ?? 0) > (sold[0] ?? 0) ? "more" : "fewer",
    amplification: since(1, "asked") / since(0, "asked"),
    shown: (100 * since(2, "shown")) / since(0, "asked"),
    age,
    back: closedAfterUs(run) / SECOND_US,
  };
}

/** The time from the recovery of the reviews service until the breaker closed. */
function closedAfterUs({ domain }: Run): number {
  const closed = domain.since(0).find(({ name, atUs }) => name === "circuit.closed" && atUs > SILENT_TO_US);
  return ensure(closed, "the breaker closes once the reviews are back").atUs - SILENT_TO_US;
}

export const failFastMeasure: LessonMeasure = {
  id: "fail-fast",
  measure: measureFailFast,
  counterExamples: {
    "healthy-stays-healthy": (run) => lineOf(run, "connections", "waits") === 20,
    "trying-again-helps": (run) =>
      lineOf(run, "asked", "tries again") > 2 * lineOf(run, "asked", "waits") &&
      lineOf(run, "stock", "tries again") < lineOf(run, "stock", "waits"),
    "a-breaker-only-gives-up": (run) =>
      lineOf(run, "stock", "fails fast") > 990 && lineOf(run, "connections", "fails fast") <= 1,
  },
};
