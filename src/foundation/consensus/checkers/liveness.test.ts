// @module-tag slow
/** The liveness checker in whole runs: it objects to a majority that is stuck, and to nothing that a fault explains. */

import { describe, expect, it } from "vitest";
import type { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import type { Action, InputRecord } from "#beam/world/input.ts";
import { SCENARIOS } from "#catalog/scenarios.ts";
import { openRun, optionsFor, scenarioNamed } from "#testing/testkit/sim/open-run.ts";
import { readLeader } from "../readings/cluster.ts";

const BUG = ["raft_leaving_server_never_campaigns"];

function at(ms: number, ...actions: readonly Action[]): readonly InputRecord[] {
  return actions.map((action) => ({ atUs: ms * 1_000, action }));
}

function advance(run: Run, seconds: number): Run {
  run.advance(seconds * SECOND_US, Number.POSITIVE_INFINITY);
  return run;
}

it("watches every scenario that runs Raft", () => {
  for (const { id, checkers } of SCENARIOS) {
    const ids = checkers.map((checker) => checker.id);
    const runsRaft = ids.includes("raft_election_safety") || ids.includes("raft_log_one_book");
    expect([id, ids.includes("raft_liveness")]).toEqual([id, runsRaft]);
  }
});

describe("when only the leaving servers have the end of a joint configuration", { timeout: 60_000 }, () => {
  const inputs = [
    ...at(1_000, { kind: "crash_node", target: "n5" }),
    ...at(3_079, { kind: "partition", target: "network", group: ["n1", "n2"] }),
    ...at(4_079, { kind: "rejoin", target: "network", groups: [["n1", "n2"]] }),
  ];
  const open = (defects: readonly string[], more: readonly InputRecord[] = []): Run => {
    const { parameters } = optionsFor("joint-consensus", 42, {});
    return openRun("joint-consensus", 42, { parameters, defects, inputs: [...inputs, ...more] });
  };

  it("the cluster commits again soon after the cut heals", () => {
    const run = advance(open([]), 4.079);
    expect(readLeader(run.world.nodes)).toBeUndefined();
    expect(readLeader(advance(run, 5).world.nodes)?.configuration.voters).toEqual([2, 3, 4, 5, 6]);
    expect(advance(run, 9).checks.firstViolation).toBeUndefined();
  });

  it("the seeded bug is found after the limit, and again after a restore in the middle of the stall", () => {
    const run = advance(open(BUG), 6);
    const capture = run.capture();
    const found = advance(run, 9).checks.firstViolation;
    expect(found).toMatchObject({
      checker: "raft_liveness",
      text: "n1, n2, n3, n4, n6, n7 have been a running, connected majority for 3540 ms, but they have no leader",
    });
    expect(found?.atUs).toBeGreaterThan(4_079_000 + 3_540_000);
    run.restore(capture);
    expect(run.checks.firstViolation).toBeUndefined();
    expect(advance(run, 9).checks.firstViolation).toEqual(found);
  });

  it("faults outside the majority do not hide the seeded bug", () => {
    const flap = at(4_500, { kind: "flap_link", target: "n5-n1", periodMs: 200, count: 30 });
    expect(advance(open(BUG, flap), 9).checks.firstViolation?.checker).toBe("raft_liveness");
  });
});

describe("no false alarm", { timeout: 60_000 }, () => {
  const NODES = ["n1", "n2", "n3", "n4", "n5"];
  const LINKS = NODES.flatMap((a, i) => NODES.slice(i + 1).map((b) => `${a}-${b}`));
  const majority = (action: (target: string) => Action): readonly Action[] => NODES.slice(0, 3).map(action);
  const links = (action: (target: string) => Action): readonly Action[] => LINKS.map(action);
  const noLeader = at(900, { kind: "crash_node", target: "n1" });

  const FAULTS: Readonly<Record<string, readonly InputRecord[]>> = {
    crashed: at(1_000, ...majority((target) => ({ kind: "crash_node", target }))),
    paused: at(1_000, ...majority((target) => ({ kind: "pause_node", target }))),
    slow: at(1_000, ...majority((target) => ({ kind: "slow_node", target, factor: 100_000 }))),
    "slow, then cured": [
      ...at(1_000, ...majority((target) => ({ kind: "slow_node", target, factor: 1_000_000 }))),
      ...at(1_200, ...majority((target) => ({ kind: "slow_node", target, factor: 1 }))),
    ],
    suspended: at(1_000, ...majority((node) => ({ kind: "suspend_process", target: `${node}:consensus` }))),
    hung: at(1_000, ...majority((node) => ({ kind: "hang_process", target: `${node}:consensus` }))),
    "stuck disks": at(1_000, ...majority((target) => ({ kind: "storage", target, state: "stuck" }))),
    "full disks": at(1_000, ...majority((target) => ({ kind: "storage", target, state: "full" }))),
    "slow disks": at(
      1_000,
      ...majority((target) => ({ kind: "storage", target, state: "slow", syncMs: 5_000 })),
    ),
    "slow clocks": [
      ...noLeader,
      ...at(800, ...NODES.map((target): Action => ({ kind: "clock", target, driftPpm: -950_000 }))),
    ],
    delayed: at(1_000, ...links((target) => ({ kind: "link_quality", target, delayMs: 400 }))),
    "delayed, then calmed": [
      ...at(1_000, ...links((target) => ({ kind: "link_quality", target, delayMs: 10_000 }))),
      ...at(1_500, { kind: "calm_all", target: "network" }),
    ],
    lossy: at(1_000, ...links((target) => ({ kind: "loss", target, percent: 90 }))),
    clogged: at(1_000, ...links((target) => ({ kind: "clog_link", target }))),
    "late copies of a dead leader's heartbeats": [
      ...at(
        300,
        ...links((target) => ({ kind: "link_quality", target, duplicatePercent: 100, replayMs: 6_000 })),
      ),
      ...at(2_000, { kind: "crash_node", target: "n1" }),
    ],
    "election timers reset by hand": [
      ...noLeader,
      ...Array.from({ length: 70 }, (_, i) =>
        at(900 + 100 * i, { kind: "align_timers", target: "world" }),
      ).flat(),
    ],
  };

  it.each(Object.keys(FAULTS))("%s", (name) => {
    const { parameters } = optionsFor("asymmetric-cut", 1, { clientsPerNode: 1, thinkMs: 500 });
    const scenario = { ...scenarioNamed("asymmetric-cut"), script: [] };
    const run = advance(
      openRun("asymmetric-cut", 1, { scenario, parameters, inputs: FAULTS[name] ?? [] }),
      8,
    );
    expect(run.checks.firstViolation).toBeUndefined();
  });
});
