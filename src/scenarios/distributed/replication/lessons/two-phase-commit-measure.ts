/** Measures lesson 22: the coordinator crashes between the votes and its decision. */

import type { Measured } from "../../../../analysis/experiments/order.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { assert, ensure, nodeName } from "../../../../engine/base/index.ts";
import { giveInput } from "../../../../engine/world/give-input.ts";
import type { LessonMeasure, OpenRun } from "../../../../teaching/lessons/model/lesson.ts";
import { readSales, soldBy } from "../readings/box-offices.ts";
import { type CommitReading, readCommit } from "../readings/replicas.ts";
import { END_US, RESTART_US, WATCH_FROM_US } from "./two-phase-commit-setup.ts";

const STEP_US = 1_000;

const replicasOf = ({ world }: Run): readonly CommitReading[] => world.nodes.map(readCommit);
const preparedIn = (run: Run): readonly CommitReading[] =>
  replicasOf(run).filter(({ phase }) => phase === "prepared");

function advanceUntil(run: Run, isReached: () => boolean): void {
  while (!isReached()) {
    assert(run.world.nowUs < END_US && !run.stopped, "the transaction gets there within the lesson's run");
    run.advance(run.world.nowUs + STEP_US, Number.POSITIVE_INFINITY);
  }
}

function measureBlocking(open: OpenRun): Measured {
  const run = open({ scenario: "last-seats" });
  const { world } = run;
  run.advance(WATCH_FROM_US, Number.POSITIVE_INFINITY);
  const coordinatorOf = (): number => replicasOf(run).findIndex(({ phase }) => phase === "collecting");
  advanceUntil(run, () => preparedIn(run).filter((one) => one.coordinator === coordinatorOf()).length === 4);
  const [target, crashUs] = [nodeName(coordinatorOf()), world.nowUs];
  const customer = ensure(preparedIn(run)[0]?.requests[0], "a transaction has a customer");
  const locked = (): number => preparedIn(run).filter(({ requests }) => requests.includes(customer)).length;
  const fate = (): string =>
    replicasOf(run).some(({ book }) => book.includes(customer)) ? "commit" : "abort";
  const before = readSales(world.nodes);
  giveInput(world, { kind: "crash_node", target });
  run.advance(RESTART_US - 1, Number.POSITIVE_INFINITY);
  const meanwhile = locked() === 4 ? "wait" : fate();
  const during = readSales(world.nodes);
  giveInput(world, { kind: "restart_node", target });
  advanceUntil(run, () => locked() === 0);
  return {
    meanwhile,
    outcome: fate(),
    lockedFor: (world.nowUs - crashUs) / 1e6,
    sold: soldBy(during, "two_phase_commit") - soldBy(before, "two_phase_commit"),
    soldByRaft: soldBy(during, "raft_log") - soldBy(before, "raft_log"),
  };
}

/** The tickets that a protocol has sold since the sample at this whole second. */
function soldSince({ samples }: Run, second: number, protocol: string): number {
  const at = (index: number): number => samples.at(index)?.charts["sold"]?.[protocol] ?? Number.NaN;
  return at(-1) - at(second);
}

export const twoPhaseCommitMeasure: LessonMeasure = {
  id: "two-phase-commit",
  measure: measureBlocking,
  counterExamples: {
    "a-timeout-can-abort": (run) => replicasOf(run)[1]?.phase === "committed" && preparedIn(run).length === 4,
    "all-yes-means-commit": (run) =>
      replicasOf(run).every(({ phase }) => phase !== "down") &&
      replicasOf(run).every(
        ({ book }) => book.length === run.samples[4]?.charts["sold"]?.["two_phase_commit"],
      ) &&
      preparedIn(run).every(({ coordinator }) => coordinator !== 1),
    "a-majority-is-enough": (run) =>
      soldSince(run, 4, "two_phase_commit") === 0 && soldSince(run, 4, "raft_log") > 10,
  },
};
