// @module-tag slow
// A moment on a whole second has that second's sample, however it was reached.

import { expect, test } from "vitest";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import { readIncident } from "../incident/read-incident.ts";
import { Run } from "../run/run.ts";
import { momentOf } from "./checkpoint.ts";
import { regrow } from "./regrow.ts";
import { goTowards } from "./target.ts";
import { type Move, Timeline } from "./timeline.ts";

test("a replay to the moment at which a branch was left has all its samples", () => {
  // The input makes sure that something happens exactly on the second.
  const inputs = [{ atUs: 2_000_000, action: { kind: "slow_node", target: "n1", factor: 2 } }] as const;
  const [played, replayed] = [0, 1].map(() => openRun("consensus-five", 1, { inputs }));
  played.advance(2_000_000, Infinity);
  goTowards({ kind: "moment", moment: momentOf(played) }, replayed, Infinity);
  expect(replayed.samples.map(({ atUs }) => atUs)).toEqual([0, 1_000_000, 2_000_000]);
  expect(replayed.samples).toEqual(played.samples);
});

test("a surge has the same cost after a reload, although a branch left it on a whole second", {
  timeout: 120_000,
}, () => {
  const surge = { kind: "set_inference_load", target: "network", requests: 600 } as const;
  const small = { nodes: 3, agentsPerNode: 1, requestsPerSecond: 50, trafficPattern: "steady" };
  const options = optionsFor("platform", 4, { ...DEFAULT_SCENARIO.preset, ...small });
  const inputs = [{ atUs: 2_300_000, action: surge }];
  const open = (): Timeline => new Timeline({ run: new Run({ ...options, inputs, checks: false }) });
  const go = (timeline: Timeline, { target, onArrival }: Move): void => {
    while (!timeline.goTowards(target, Infinity));
    onArrival?.();
    timeline.rest();
  };
  const seek = (timeline: Timeline, us: number): void => {
    timeline.seek({ kind: "time", us });
    go(timeline, { target: { kind: "time", us } });
  };
  const readMain = (timeline: Timeline) => {
    go(timeline, { target: timeline.open(timeline.branches[0], 5_500_000) });
    const { run } = timeline;
    return {
      hash: run.world.hash(),
      seconds: run.samples.map(({ atUs }) => atUs),
      incident: readIncident(run),
    };
  };
  const before = open();
  seek(before, 5_500_000);
  seek(before, 4_000_000);
  before.act({ kind: "crash_node", target: "n1" });
  seek(before, 4_500_000);
  const plans = before.branches.map(({ parent, given, frontier, ...branch }) => ({
    ...{ id: branch.id, name: branch.name, fork: branch.fork, left: branch.left },
    ...{ parent: parent?.id ?? null, inputs: given, frontierUs: frontier.nowUs },
  }));
  expect(plans.map(({ fork }) => fork.nowUs)).toEqual([0, 4_000_000]);
  const reloaded = open();
  for (const move of regrow(reloaded, plans, before.branch.id)) go(reloaded, move);
  const expected = readMain(before);
  expect(expected.incident.impact.failed).toBeGreaterThan(0);
  expect(readMain(reloaded)).toEqual(expected);
});
