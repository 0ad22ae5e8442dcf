/** Measures lesson 26: the wrong answers that the gateways gave during three releases of one bad model. */

import type { Measured } from "../../../analysis/experiments/order.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { ensure } from "../../../engine/base/index.ts";
import { sumBy } from "../../../engine/numeric/index.ts";
import { featureSample } from "../../../platform/cluster/index.ts";
import type { LessonMeasure, OpenRun } from "../../../teaching/lessons/model/lesson.ts";
import { manifest } from "../manifest.ts";
import type { Track } from "../model/names.ts";
import type { ServingSample } from "../readings.ts";
import {
  DIRECT_US,
  END_US,
  LARGE_US,
  PARAMETERS,
  RELEASES,
  SMALL_US,
  WITHDRAW_US,
} from "./canary-release-setup.ts";

/** The gateways' seconds between two whole seconds of the run. */
function secondsOf({ samples }: Run, fromUs: number, untilUs = END_US): readonly ServingSample[] {
  const all = samples.map(({ custom }) => featureSample<ServingSample>(custom, manifest.id));
  return all.filter(({ windowEndS }) => {
    const endUs = Math.round(windowEndS ?? 0) * 1e6;
    return endUs > fromUs && endUs <= untilUs;
  });
}

function wrongIn(seconds: readonly ServingSample[], track: Track): number {
  return Math.round(sumBy(seconds, (second) => second[track].scored * (second[track].error ?? 0)));
}

function secondsToRollback({ domain }: Run, fromUs: number, untilUs = END_US): number | undefined {
  const rollback = domain
    .withArchive()
    .find(({ name, atUs }) => name === "serving.rolled_back" && atUs > fromUs && atUs < untilUs);
  return rollback && (rollback.atUs - fromUs) / 1e6;
}

/** Which of a fifth, the same and five times a ratio is nearest to, on a logarithmic scale. */
function nearestTo(ratio: number): string {
  if (ratio < Math.sqrt(1 / 5)) return "fifth";
  return ratio > Math.sqrt(5) ? "more" : "same";
}

function measureCanaries(open: OpenRun): Measured {
  const run = open({ scenario: "serving", parameters: PARAMETERS, inputs: RELEASES });
  run.advance(END_US, Number.POSITIVE_INFINITY);
  const canaryOf = (fromUs: number, untilUs: number) => ({
    wrong: wrongIn(secondsOf(run, fromUs, untilUs), "canary"),
    seconds: ensure(
      secondsToRollback(run, fromUs, untilUs),
      "a canary is rolled back before the next release",
    ),
  });
  const [large, small] = [canaryOf(LARGE_US, SMALL_US), canaryOf(SMALL_US, DIRECT_US)];
  const direct = secondsOf(run, DIRECT_US, WITHDRAW_US);
  return {
    harm: nearestTo(small.wrong / large.wrong),
    delay: nearestTo(small.seconds / large.seconds),
    wrongAtLarge: large.wrong,
    wrongAtSmall: small.wrong,
    timeAtLarge: large.seconds,
    timeAtSmall: small.seconds,
    wrongWithout: wrongIn(direct, "stable"),
    failed:
      (100 * sumBy(direct, ({ failed }) => failed)) /
      sumBy(direct, ({ failed, succeeded }) => failed + succeeded),
  };
}

export const canaryReleaseMeasure: LessonMeasure = {
  id: "canary-release",
  measure: measureCanaries,
  counterExamples: {
    "a-smaller-canary-harms-fewer": (run) => wrongIn(secondsOf(run, SMALL_US), "canary") >= 10,
    "the-verdict-takes-a-fixed-time": (run) => (secondsToRollback(run, LARGE_US) ?? Number.NaN) < 1.5,
    "a-bad-release-shows-as-errors": (run) => {
      const seconds = secondsOf(run, LARGE_US);
      return wrongIn(seconds, "stable") > 100 && seconds.every(({ failed }) => failed === 0);
    },
  },
};
