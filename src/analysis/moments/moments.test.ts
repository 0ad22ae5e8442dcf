// What a named moment says is what one finds there. When a change of the platform moves a moment, the failing claim says so:
// look for the new instant with `npm run golden` in the trace of the scenario, and correct `atUs`.

import { expect, test } from "vitest";
import { optionsFor } from "../../dev/testkit/sim/open-run.ts";
import { readConsensus } from "../../dev/testkit/sim/read-consensus.ts";
import type { Node } from "../../engine/kernel/index.ts";
import { readSales } from "../../features/agreement/readings/box-offices.ts";
import { readLanes } from "../../features/load/readings/lanes.ts";
import { readEntryTerm } from "../../platform/foundation/consensus/readings/open-entries.ts";
import { Run } from "../run/run.ts";
import { MOMENTS, type NamedMoment } from "./moments.ts";

const ALL = Number.POSITIVE_INFINITY;

/** Events of this name shortly before the moment, by the numbers of their nodes. */
function justBefore(run: Run, name: string, withinUs: number): readonly number[] {
  const { nowUs } = run.world;
  return run.domain
    .since(0)
    .filter((event) => event.name === name && event.atUs > nowUs - withinUs)
    .map((event) => event.node + 1);
}

const CLAIMS: Readonly<Record<string, (run: Run) => void>> = {
  "two-leaders"(run) {
    const leaders = readConsensus(run.world).filter(({ up, role }) => up && role === "leader");
    expect(leaders.map(({ node, term }) => [node, term])).toEqual([
      [1, 1],
      [4, 2],
    ]);
  },
  "three-against-two"(run) {
    const commits = readConsensus(run.world).map(({ commitIndex }) => commitIndex);
    expect(Math.min(...commits.slice(2))).toBeGreaterThan(Math.max(...commits.slice(0, 2)));
    expect(run.notes.map(({ record }) => record.atUs)).toContain(run.world.nowUs - 2_000_000);
    expect(run.world.inputs.find(({ atUs }) => atUs === 14_000_000)?.action.kind).toMatch(/heal|rejoin/);
  },
  "deaf-leader"(run) {
    expect(justBefore(run, "raft.stepped_down", 1_000)).toEqual([1]);
    expect(readConsensus(run.world).some(({ role }) => role === "leader")).toBe(false);
  },
  "majority-and-lost"(run) {
    const holders = readConsensus(run.world).filter(({ lastIndex }) => lastIndex >= 2);
    expect(holders.map(({ node, commitIndex }) => [node, commitIndex])).toEqual([
      [1, 1],
      [2, 1],
      [3, 1],
    ]);
    run.advance(4_200_000, ALL);
    expect(readEntryTerm(run.world.nodes[1] as Node, 2)).not.toBe(1);
  },
  "one-failure-too-many"(run) {
    expect(justBefore(run, "otp.restart_intensity_reached", 1_000)).toEqual([1]);
  },
  "nobody-moves-alone"(run) {
    expect(justBefore(run, "variables.activated", 20_000)).toHaveLength(1);
    expect(justBefore(run, "agent.applied", 20_000)).toHaveLength(5);
    run.advance(run.world.nowUs + 50_000, ALL);
    expect(justBefore(run, "agent.applied", 70_000)).toHaveLength(10);
  },
  "doomed-call"(run) {
    const [lane] = readLanes(run.world.nodes);
    expect(lane?.waiting).toBeGreaterThan(2_450);
    expect(lane?.waiting).toBeLessThan(2_550);
    expect(justBefore(run, "load.call_timed_out", 25_000_000)).toEqual([]);
    run.advance(30_500_000, ALL);
    expect(justBefore(run, "load.call_timed_out", 5_500_000)).not.toEqual([]);
  },
  "sold-twice"(run) {
    const tickets = readSales(run.world.nodes).map(({ protocol, sold, late }) => [protocol, sold + late]);
    const { merged_counters: merged, two_phase_commit: agreed, paxos } = Object.fromEntries(tickets);
    expect(merged).toBeGreaterThan(200);
    expect(agreed).toBeLessThan(paxos);
    expect(paxos).toBeLessThan(200);
  },
  "mean-sleeps"(run) {
    const { slowest, mean } = run.samples.at(-1)?.charts ?? {};
    expect(slowest?.["p99"]).toBeGreaterThan(800);
    expect(mean?.["answer"]).toBeGreaterThan(35);
    expect(mean?.["answer"]).toBeLessThan(65);
    expect(justBefore(run, "alerts.raised", 40_000_000)).toHaveLength(2);
  },
  "nobody-noticed"(run) {
    const alive = run.samples.at(-1)?.charts["alive"];
    expect(alive?.["merely spawned"]).toBeLessThan(3);
    expect(alive?.["supervised"]).toBe(19);
  },
  "one-name-two-holders"(run) {
    expect(justBefore(run, "desk.taken", 5_500_000).length).toBeGreaterThan(0);
    expect(justBefore(run, "desk.handed_over", 5_500_000)).toEqual([]);
    run.advance(11_000_000, ALL);
    expect(justBefore(run, "desk.handed_over", 1_000_000)).not.toEqual([]);
  },
};

function openMoment({ scenario, seed, atUs }: NamedMoment): Run {
  const run = new Run(optionsFor(scenario, seed, {}));
  run.advance(atUs, ALL);
  return run;
}

test.each(MOMENTS.map((moment) => [moment.id, moment] as const))("%s", (id, moment) => {
  const claim = CLAIMS[id];
  if (claim === undefined) throw new Error(`${id} claims something: say here how to see it`);
  claim(openMoment(moment));
});
