/** Measures what overbidding and shading under VCG do to a learning agent's accuracy and surplus. */

import type { Measured } from "../../../analysis/experiments/order.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { ensure } from "../../../engine/base/index.ts";
import { sum } from "../../../engine/numeric/index.ts";
import type { LessonMeasure, OpenRun } from "../../../teaching/lessons/model/lesson.ts";
import { readEconomy, type TraderReading } from "../readings/economy.ts";
import { summarizeEconomy } from "../readings/summary.ts";
import { biddingAt, OVERBID_PERCENT, SCENARIO, SHADE_PERCENT, UNTIL_US } from "./truthful-bidding-setup.ts";

/** Shorter than a round, so that each is seen. */
const STEP_US = 250_000;

interface Standing extends Pick<TraderReading, "surplus" | "misreportGain"> {
  /** In per cent. */
  readonly accuracy: number;
  readonly othersAccuracy: number;
}

/** Of the first agent. */
function standingIn(run: Run): Standing {
  const [first, ...others] = summarizeEconomy(run.world.nodes)?.agents ?? [];
  const { accuracy, surplus, misreportGain } = ensure(first, "the market has agents");
  const othersAccuracy = (100 * sum(others.map((other) => other.accuracy ?? 0))) / others.length;
  return { accuracy: 100 * (accuracy ?? 0), othersAccuracy, surplus, misreportGain };
}

function play(open: OpenRun, bidPercent: number): Standing & { readonly roundGains: readonly number[] } {
  const run = open({ scenario: SCENARIO, parameters: biddingAt(bidPercent) });
  const gains = new Map<number, number>();
  for (let atUs = STEP_US; atUs <= UNTIL_US; atUs += STEP_US) {
    run.advance(atUs, Number.POSITIVE_INFINITY);
    const economy = readEconomy(run.world.nodes);
    if (economy !== undefined)
      gains.set(economy.round, sum(economy.auction.results.map((result) => result.misreportGain)));
  }
  return { ...standingIn(run), roundGains: [...gains.values()] };
}

function compare(value: number, reference: number): string {
  return value > reference ? "higher" : value < reference ? "lower" : "same";
}

function measure(open: OpenRun): Measured {
  const [truthful, over, shaded] = [play(open, 100), play(open, OVERBID_PERCENT), play(open, SHADE_PERCENT)];
  const roundGains = [...over.roundGains, ...shaded.roundGains];
  return {
    accuracyChange: compare(over.accuracy, truthful.accuracy),
    surplusChange: compare(over.surplus, truthful.surplus),
    shadingChange: compare(shaded.surplus, truthful.surplus),
    truthfulAccuracy: truthful.accuracy,
    overAccuracy: over.accuracy,
    truthfulSurplus: truthful.surplus,
    overSurplus: over.surplus,
    shadedSurplus: shaded.surplus,
    betterRounds: roundGains.filter((gain) => gain > 0).length,
    worseRounds: roundGains.filter((gain) => gain < 0).length,
  };
}

export const truthfulBiddingMeasure: LessonMeasure = {
  id: "truthful-bidding",
  measure,
  counterExamples: {
    "bids-change-nothing": (run) => standingIn(run).accuracy > standingIn(run).othersAccuracy + 10,
    "winning-is-gaining": (run) => standingIn(run).misreportGain < 0,
    "shading-lowers-the-price": (run) => standingIn(run).misreportGain < 0,
  },
};
