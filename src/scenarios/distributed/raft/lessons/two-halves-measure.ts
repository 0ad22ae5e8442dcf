/** Measures lesson 7: one cut, seen from both halves. */

import type { Measured } from "../../../../analysis/experiments/order.ts";
import { numberOf } from "../../../../analysis/narration/facts.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { assert, nodeName } from "../../../../engine/base/index.ts";
import { giveInput } from "../../../../engine/world/give-input.ts";
import {
  readLeader,
  readRaft,
  readServer,
  type ServerReading,
} from "../../../../platform/foundation/consensus/index.ts";
import type { LessonMeasure, OpenRun } from "../../../../teaching/lessons/model/lesson.ts";
import { CUT_US, HEAL_US } from "./two-halves-setup.ts";

const US_PER_MS = 1_000;

/** Nodes are counted from the old leader, which is n1 as in the lesson's own run; only what is written after the cut counts. */
function measureTwoHalves(open: OpenRun): Measured {
  const run = open({ scenario: "two-halves" });
  const { world } = run;
  run.advance(CUT_US - 1, Number.POSITIVE_INFINITY);
  const old = readLeader(world.nodes);
  assert(old !== undefined, "somebody leads when the network is cut");
  const names = world.nodes.map((_, i) => nodeName((old.node + i) % world.nodes.length));
  giveInput(world, { kind: "partition", target: "network", group: names.slice(0, 2) });
  const told = run.domain.count;
  run.advance(HEAL_US, Number.POSITIVE_INFINITY);
  const written = names.map((name) => (serverOf(run, name)?.commitIndex ?? 0) - old.lastIndex);
  const stranded = termsAfter(run, old);
  const elected = run.domain.since(told).find((event) => event.name === "raft.leader_elected");
  assert(elected !== undefined, "the larger half finds a new leader before the network heals");
  giveInput(world, { kind: "heal_all", target: "network" });
  run.advance(HEAL_US + 200_000, Number.POSITIVE_INFINITY);
  const healed = termsAfter(run, old);
  return {
    writers: written.flatMap((entries, i) => (entries > 0 ? [nodeName(i)] : [])),
    smaller: Math.max(0, ...written.slice(0, 2)),
    larger: Math.max(0, ...written.slice(2)),
    wait: numberOf(elected, "waitedUs") / US_PER_MS,
    stranded: stranded.length,
    fate: stranded.every((term, i) => healed[i] !== term) ? "dropped" : "kept",
  };
}

/** The consensus server of the node of this name. */
export function serverOf({ world }: Run, name: string): ServerReading | undefined {
  const node = world.nodes[Number(name.slice(1)) - 1];
  return node === undefined ? undefined : readServer(node);
}

/** The terms of the entries that this server has appended since the given reading. */
function termsAfter(run: Run, { node, lastIndex }: ServerReading): readonly number[] {
  const process = serverOf(run, nodeName(node))?.process;
  const raft = process === undefined ? undefined : readRaft(process);
  return raft === undefined ? [] : raft.logTerms.slice(lastIndex - raft.firstIndex + 1);
}

export const twoHalvesMeasure: LessonMeasure = {
  id: "two-halves",
  measure: measureTwoHalves,
  counterExamples: {
    "the-leader-decides": (run) =>
      (serverOf(run, "n1")?.lastIndex ?? 0) > (serverOf(run, "n1")?.commitIndex ?? 0),
    "a-cut-stops-everything": (run) =>
      serverOf(run, "n1")?.term === 1 &&
      (serverOf(run, "n1")?.commitIndex ?? 0) > (serverOf(run, "n4")?.commitIndex ?? 0) + 8,
    "the-dead-vote": (run) => serverOf(run, "n5")?.role === "leader" && run.world.nowUs < CUT_US + 300_000,
    "both-are-right": (run) =>
      (serverOf(run, "n1")?.commitIndex ?? 0) > 80 && serverOf(run, "n1")?.term === 2,
  },
};
