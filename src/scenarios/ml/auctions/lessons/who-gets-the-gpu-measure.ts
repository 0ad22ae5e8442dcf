/** Measures lesson 11: the same jobs under five rules, and what the first agent gains by shading its bids. */

import type { Measured } from "../../../../analysis/experiments/order.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { SECOND_US } from "../../../../engine/base/index.ts";
import type { Parameters } from "../../../../engine/world/scenario.ts";
import type { LessonMeasure, OpenRun } from "../../../../teaching/lessons/model/lesson.ts";
import { lineOf } from "../../../../teaching/lessons/model/measure.ts";

const ROUNDS = 40;
/** Per cent by which the liar bids below the truth. */
const LIE = 20;
const LIAR = "agent_1";

/** Mean of a chart with one line over the rounds so far, in per cent. */
function meanPercent(run: Run, chart: "welfare" | "fairness"): number {
  const shares = run.samples.flatMap(({ charts }) => Object.values(charts[chart] ?? {}));
  return (100 * shares.reduce((sum, share) => sum + share, 0)) / shares.length;
}

function gainedBy(run: Run, agent: string): number {
  return lineOf(run, "surplus", agent);
}

function measureWhoGetsTheGpu(open: OpenRun): Measured {
  const play = (parameters: Parameters): Run => {
    const run = open({ scenario: "who-gets-the-gpu", parameters });
    // The last round is reported in the second after it began.
    run.advance((ROUNDS + 1) * SECOND_US, Number.POSITIVE_INFINITY);
    return run;
  };
  const [equal, first, bid, uniform, vcg] = [
    play({ mechanism: "equal_share" }),
    play({ mechanism: "first_come" }),
    play({ mechanism: "pay_as_bid" }),
    play({ mechanism: "uniform_price" }),
    play({ mechanism: "vcg" }),
  ];
  /** The other agents' jobs and bids are the same in both runs, so any difference is due to the shading. */
  const gain = (mechanism: string, honest: Run): number =>
    (gainedBy(play({ mechanism, lie: LIE }), LIAR) - gainedBy(honest, LIAR)) / ROUNDS;
  const gains = {
    "pay-as-bid": gain("pay_as_bid", bid),
    "uniform-price": gain("uniform_price", uniform),
    vcg: gain("vcg", vcg),
  };
  const losers = Object.entries(gains).filter(([, credits]) => credits < 0);
  return {
    equal: meanPercent(equal, "welfare"),
    first: meanPercent(first, "welfare"),
    sold: Math.min(...[bid, uniform, vcg].map((run) => meanPercent(run, "welfare"))),
    equalFair: meanPercent(equal, "fairness"),
    firstFair: meanPercent(first, "fairness"),
    soldFair: meanPercent(uniform, "fairness"),
    gainBid: gains["pay-as-bid"],
    gainUniform: gains["uniform-price"],
    gainVcg: gains.vcg,
    loser: losers.length === 1 ? (losers[0]?.[0] ?? "") : "several-or-none",
  };
}

export const whoGetsTheGpuMeasure: LessonMeasure = {
  id: "who-gets-the-gpu",
  measure: measureWhoGetsTheGpu,
  counterExamples: {
    "fair-is-efficient": (run) => meanPercent(run, "welfare") < 97 && meanPercent(run, "fairness") > 99,
    "all-units-are-used-anyway": (run) =>
      meanPercent(run, "welfare") < 80 && meanPercent(run, "fairness") < 70,
    "honesty-is-free": (run) => gainedBy(run, "agent_1") > 0 && gainedBy(run, "agent_2") === 0,
    "one-price-cannot-be-gamed": (run) => meanPercent(run, "welfare") < 99.5,
  },
};
