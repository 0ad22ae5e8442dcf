import { expect, test } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { createClusterView } from "./cluster-view.ts";

const DRIVING = { playing: false, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };

function clusterAt(scenario: string, seconds: number) {
  const run = openRun(scenario, 1);
  run.advance(seconds * SECOND_US, Number.POSITIVE_INFINITY);
  return createClusterView().render(run, DRIVING, {});
}

test("in a sound cluster all are alive to all, one leads, and each job runs where it was placed", () => {
  const { standing, jobs, nodes } = clusterAt("cluster-services", 3);
  expect(standing.alive).toBe("Every node sees all the others as alive.");
  expect(standing.leader).toMatch(/^n\d leads term 1\.$/);
  expect(standing.jobs).toBe("6 of 6 jobs are running.");
  for (const { node, copies } of jobs) expect(copies).toEqual({ [node as string]: "running" });
  expect(Object.keys(nodes["n1"]?.opinions ?? {})).toEqual(["n2", "n3", "n4", "n5"]);
});

test("under a cut each side doubts the other, and the smaller one runs nothing", () => {
  const { standing, nodes } = clusterAt("cluster-services", 12);
  expect(standing.alive).toBe(
    "n4 and n5 suspect n1, n2 and n3; n1, n2 and n3 suspect n4 and n5. All nodes are up.",
  );
  expect(nodes["n4"]?.opinions["n1"]).toEqual({ member: "dead", suspicion: 10 });
  expect(standing.leader).toMatch(/; n4 and n5 have no leader\.$/);
  expect(standing.jobs).toBe(
    "6 of 6 jobs are running; n4 and n5 cannot run any without a lease from a majority.",
  );
});

test("a scenario without such services says so", () => {
  expect(clusterAt("supervision-basics", 1)).toMatchObject({ hasServices: false, order: [], jobs: [] });
});
