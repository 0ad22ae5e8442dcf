/** Measures the lesson on Byzantine faults: how many colluders split seven replicas, and what a decision costs. */

import type { Measured } from "../../../../analysis/experiments/order.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import type { Parameters } from "../../../../engine/world/scenario.ts";
import type { LessonMeasure, OpenRun } from "../../../../teaching/lessons/model/lesson.ts";
import { type PbftSummary, readReplicas, summarize } from "../readings.ts";

const UNTIL_US = 2_000_000;

function summaryOf({ world }: Run): PbftSummary {
  return summarize(world.nodes);
}

/** Two requests are prepared for the first sequence number. That is one message delay before agreement breaks. */
function hasTwoQuorums({ world }: Run): boolean {
  const correct = readReplicas(world.nodes).filter(({ fault }) => fault === null);
  const proposals = correct.flatMap(({ replica }) => replica.log[0]?.prepared?.proposal ?? []);
  return proposals.some((a) => proposals.some((b) => a.view === b.view && a.digest !== b.digest));
}

function colludersNeeded(open: OpenRun, replicas: number): number {
  for (let faulty = 1; faulty < replicas; faulty++) {
    const run = open({ scenario: "pbft", parameters: { replicas, faulty, behaviour: "colluding" } });
    while (run.world.nowUs < UNTIL_US / 4 && run.step()) if (hasTwoQuorums(run)) return faulty;
  }
  return replicas;
}

function measure(open: OpenRun): Measured {
  const after = (parameters: Parameters): PbftSummary => {
    const run = open({ scenario: "pbft", parameters });
    run.advance(UNTIL_US, Number.POSITIVE_INFINITY);
    return summaryOf(run);
  };
  const faultFree = after({ faulty: 0 });
  return {
    colluders: colludersNeeded(open, 7),
    colludersOfSix: colludersNeeded(open, 6),
    silence: after({ faulty: 3, behaviour: "silent" }).decisions === 0 ? "stops" : "continues",
    quorum: faultFree.quorum ?? 0,
    messages: faultFree.messagesPerDecision ?? 0,
  };
}

export const byzantineFaultsMeasure: LessonMeasure = {
  id: "byzantine-faults",
  measure,
  counterExamples: {
    "a-majority-is-enough": (run) => run.checks.firstViolation?.checker === "pbft_agreement",
    "one-liar-is-enough": (run) => !run.stopped && summaryOf(run).decisions > 0,
    "four-can-go-on": (run) => summaryOf(run).decisions === 0,
    "only-the-primary-sends": (run) => summaryOf(run).messagesPerDecision === 2 * 14 * 13,
  },
};
