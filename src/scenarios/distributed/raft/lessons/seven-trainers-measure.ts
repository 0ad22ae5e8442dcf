/** Measures lesson 9: the same change by broadcast and by consensus, and by consensus with more and more nodes down. */

import type { Measured } from "../../../../analysis/experiments/order.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { nodeName } from "../../../../engine/base/index.ts";
import { isTagged } from "../../../../engine/kernel/index.ts";
import { serverStateOf } from "../../../../engine/otp/index.ts";
import { findProcess } from "../../../../engine/world/find-process.ts";
import type { LessonMeasure, OpenRun } from "../../../../teaching/lessons/model/lesson.ts";
import type { Trainer } from "../scenarios/seven-trainers.ts";
import { CHANGE_US, DEAD_IN_RUN, END_US, inputsWith, NODES } from "./seven-trainers-setup.ts";

const scenario = "seven-trainers";
const US_PER_MS = 1_000;
const STEP_US = 20_000;

function measureSevenTrainers(open: OpenRun): Measured {
  const told = open({ scenario, parameters: { agreed: false }, inputs: inputsWith(0) });
  told.advance(END_US, Number.POSITIVE_INFINITY);
  const agreed = open({ scenario, inputs: inputsWith(0) });
  agreed.advance(CHANGE_US, Number.POSITIVE_INFINITY);
  while (!isAgreed(agreed)) agreed.advance(agreed.world.nowUs + US_PER_MS, Number.POSITIVE_INFINITY);
  const commit = (agreed.world.nowUs - CHANGE_US) / US_PER_MS;
  agreed.advance(END_US, Number.POSITIVE_INFINITY);
  let dead = 1;
  let run = agreed;
  let switchedAt: readonly number[] = [];
  for (; dead < NODES; dead++) {
    run = open({ scenario, inputs: inputsWith(dead) });
    run.advance(END_US, Number.POSITIVE_INFINITY);
    if (dead === DEAD_IN_RUN) switchedAt = trainersOf(run).map(firstChangedMs);
    if (!isChanged(run)) break;
  }
  return {
    told: mixedSteps(told),
    agreed: mixedSteps(agreed),
    commit,
    switchedAt,
    dead: dead - 1,
    leftOut: trainersOf(run).reduce(
      (sum, { steps }) => sum + steps.filter(([, size]) => size === 0).length,
      0,
    ),
  };
}

function firstChangedMs({ steps }: Trainer): number {
  const step = steps.find(([, size]) => size === 128)?.[0] ?? Number.POSITIVE_INFINITY;
  return (step * STEP_US) / US_PER_MS;
}

function trainersOf({ world }: Run): readonly Trainer[] {
  return world.nodes.flatMap((node) => {
    const process = findProcess(world, `${nodeName(node.index)}:variables`);
    const server = process === undefined ? undefined : serverStateOf(process);
    return server === undefined ? [] : [server.state as Trainer];
  });
}

/** Whether the proposer knows that a majority has the change. */
function isAgreed(run: Run): boolean {
  const answer = trainersOf(run)[0]?.answer;
  return isTagged(answer, "ok") && answer[1] === "agreed";
}

function isChanged(run: Run): boolean {
  return trainersOf(run).every(({ size }) => size === 128);
}

/** The number of steps since the change in which trainers used different batch sizes. */
function mixedSteps(run: Run): number {
  const sizes = new Map<number, Set<number>>();
  for (const { steps } of trainersOf(run))
    for (const [step, size] of steps) {
      if (step * STEP_US < CHANGE_US || size === 0) continue;
      sizes.set(step, (sizes.get(step) ?? new Set()).add(size));
    }
  return [...sizes.values()].filter((used) => used.size > 1).length;
}

export const sevenTrainersMeasure: LessonMeasure = {
  id: "seven-trainers",
  measure: measureSevenTrainers,
  counterExamples: {
    "telling-is-enough": (run) => mixedSteps(run) > 0,
    "all-must-agree": (run) => trainersOf(run).length === 4 && isChanged(run),
    "the-living-decide": (run) => trainersOf(run).length === 3 && !isChanged(run),
  },
};
