/** Measures lesson 21: what the clients saw, judged by the linearizability checker. */

import type { Measured } from "../../../../analysis/experiments/order.ts";
import { historyOf } from "../../../../analysis/linearizability/history-of.ts";
import { judgeRegisters } from "../../../../analysis/linearizability/judge.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { assert } from "../../../../engine/base/index.ts";
import type { LessonMeasure, OpenRun } from "../../../../teaching/lessons/model/lesson.ts";
import { type ClientCall, clientCallsIn } from "../model/client-calls.ts";
import { CUT_US, END_US, HEAL_US, PARAMETERS, PARTITION } from "./cap-theorem-setup.ts";

/** The index of n4; n5 follows it. */
const MINORITY_FROM = 3;

function measureCap(open: OpenRun): Measured {
  const play = (inputs: typeof PARTITION, changed: { readonly staleReadsPercent?: number } = {}): Run => {
    const run = open({ scenario: "registers", parameters: { ...PARAMETERS, ...changed }, inputs });
    run.advance(END_US, Number.POSITIVE_INFINITY);
    return run;
  };
  const run = play(PARTITION);
  const [local, viaRaft] = [minorityCalls(run, true), minorityCalls(run, false)];
  const majority = duringPartition(run).filter(({ node, isLocal }) => node < MINORITY_FROM && !isLocal);
  return {
    minority: replyTo(viaRaft),
    refused: viaRaft.filter(({ outcome }) => outcome === "unanswered").length,
    majority: 100 - percentOf(majority, "unanswered"),
    available: 100 - percentOf(local, "unanswered"),
    stale: percentOf(local, "stale"),
    healthy: verdictOn(play([])),
    strict: verdictOn(play(PARTITION, { staleReadsPercent: 0 })),
  };
}

function duringPartition({ domain }: Run): readonly ClientCall[] {
  return clientCallsIn(domain.since(0)).filter(
    ({ callUs, returnUs }) => callUs > CUT_US && returnUs < HEAL_US,
  );
}

function minorityCalls(run: Run, isLocal: boolean): readonly ClientCall[] {
  return duringPartition(run).filter((call) => call.node >= MINORITY_FROM && call.isLocal === isLocal);
}

function percentOf(calls: readonly ClientCall[], wanted: ClientCall["outcome"]): number {
  return (100 * calls.filter(({ outcome }) => outcome === wanted).length) / calls.length;
}

function replyTo(calls: readonly ClientCall[]): string {
  if (percentOf(calls, "unanswered") === 100) return "nothing";
  return percentOf(calls, "stale") > 0 ? "old" : "current";
}

/** Local reads are held to the same promise as all others. */
function verdictOn({ domain }: Run): string {
  const events = domain.since(0);
  assert(events.length === domain.count, "the run still has all of its events");
  const history = historyOf(events).map((one) => (one.op === "read_stale" ? { ...one, op: "read" } : one));
  const { kind } = judgeRegisters(history);
  return kind === "violation" ? "not linearizable" : kind;
}

export const capTheoremMeasure: LessonMeasure = {
  id: "cap-theorem",
  measure: measureCap,
  counterExamples: {
    "reads-need-no-quorum": (run) =>
      replyTo(minorityCalls(run, false)) === "nothing" && verdictOn(run) === "linearizable",
    "raft-keeps-replicas-current": (run) => percentOf(minorityCalls(run, true), "stale") > 80,
    "only-partitions-matter": (run) =>
      run.world.applied === 0 &&
      clientCallsIn(run.domain.since(0)).some(({ outcome }) => outcome === "stale"),
  },
};
