/** What L9 measures: the same change told and agreed upon, and agreed upon with ever more nodes dead. */

import type { Measured, OpenRun } from "../../../analysis/lessons/lesson.ts";
import type { Run } from "../../../analysis/run/run.ts";
import { isTagged } from "../../../engine/kernel/index.ts";
import { serverStateOf } from "../../../engine/otp/index.ts";
import { findProcess } from "../../../engine/world/find-process.ts";
import type { InputRecord } from "../../../engine/world/input.ts";
import type { Trainer } from "../scenarios/seven-trainers.ts";

const scenario = "seven-trainers";
export const CHANGE_US = 1_600_000;
export const END_US = 3_200_000;
export const DEAD_IN_RUN = 3;
const NODES = 7;
const US_PER_MS = 1_000;
const STEP_US = 20_000;

/** n7 hears everything 60 ms late. */
const slow: readonly InputRecord[] = Array.from({ length: NODES - 1 }, (_, i) => ({
  atUs: 900_000 + i,
  action: { kind: "link_quality", target: `n${i + 1}-n7`, delayMs: 60 },
}));

/** A slow node, some dead ones, and the wish for another batch size. */
export function inputsWith(dead: number): readonly InputRecord[] {
  const crashes = Array.from(
    { length: dead },
    (_, i): InputRecord => ({
      atUs: 1_000_000 + i,
      action: { kind: "crash_node", target: `n${NODES - 1 - i}` },
    }),
  );
  const change: InputRecord = {
    atUs: CHANGE_US,
    action: { kind: "propose", target: "batch_size", value: 128 },
  };
  return [...slow, ...crashes, change];
}

export function measureSevenTrainers(open: OpenRun): Measured {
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

export function trainersOf({ world }: Run): readonly Trainer[] {
  return world.nodes.flatMap((node) => {
    const process = findProcess(world, `n${node.index + 1}:variables`);
    const server = process === undefined ? undefined : serverStateOf(process);
    return server === undefined ? [] : [server.state as Trainer];
  });
}

/** Whether who proposed the change knows that a majority has it. */
function isAgreed(run: Run): boolean {
  const answer = trainersOf(run)[0]?.answer;
  return isTagged(answer, "ok") && answer[1] === "agreed";
}

export function isChanged(run: Run): boolean {
  return trainersOf(run).every(({ size }) => size === 128);
}

/** Steps since the change in which not all have trained with the same batch size. */
export function mixedSteps(run: Run): number {
  const sizes = new Map<number, Set<number>>();
  for (const { steps } of trainersOf(run))
    for (const [step, size] of steps) {
      if (step * STEP_US < CHANGE_US || size === 0) continue;
      sizes.set(step, (sizes.get(step) ?? new Set()).add(size));
    }
  return [...sizes.values()].filter((used) => used.size > 1).length;
}
