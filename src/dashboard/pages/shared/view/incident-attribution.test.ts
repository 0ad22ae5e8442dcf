// Which action is charged with harm and with repairs, when actions come close together or lie far back.

import { beforeAll, beforeEach, expect, test } from "vitest";
import { readClusterPicture } from "#analysis/cluster/read-picture.ts";
import { readNewestSecond } from "#analysis/cluster/traffic.ts";
import { incidentText } from "#analysis/incident/cards.ts";
import { readIncident, readIncidents } from "#analysis/incident/read-incident.ts";
import { Run } from "#analysis/run/run.ts";
import type { RunCapture } from "#analysis/run/run-capture.ts";
import { giveInput } from "#beam/world/give-input.ts";
import type { Action } from "#beam/world/input.ts";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { featureSample } from "#mabeam/platform/index.ts";
import { describeIncident } from "#testing/testkit/incident-words.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";

const SMALL = {
  nodes: 3,
  agentsPerNode: 1,
  requestsPerSecond: 50,
  trafficPattern: "steady",
  networkVariables: "off",
};
const KILL = { kind: "kill_process", target: "n1:agent_01", reason: "kill" } as const;
const SURGE = { kind: "set_inference_load", target: "network", requests: 600 } as const;

let run: Run;
let start: RunCapture;

const text = () => describeIncident(run);

function inject(action: Action, ms: number): void {
  expect(giveInput(run.world, action).ok).toBe(true);
  run.advance(run.world.nowUs + 1_000 * ms, Number.POSITIVE_INFINITY);
}

beforeAll(() => {
  run = new Run({ ...optionsFor("platform", 4, { ...DEFAULT_SCENARIO.preset, ...SMALL }), checks: false });
  run.advance(4_100_000, Number.POSITIVE_INFINITY);
  start = run.capture();
}, 60_000);

beforeEach(() => run.restore(start));

test("a kill that is over before a surge in the same second shares its timeline", () => {
  inject(KILL, 300);
  inject(SURGE, 1_600);
  const [{ timeline }, ...others] = readIncidents(run);
  expect([timeline.bars.map(({ title }) => title), others]).toEqual([["Agent killed", "Traffic surge"], []]);
});

test("a kill is not charged with a failure, and does not say that none happened", () => {
  inject(KILL, 4_000);
  const told = text();
  const failOneIn = (atS: number) => {
    featureSample(run.samples[atS].telemetry, "serving").failed = 1;
    run.advance(run.world.nowUs + 1, Number.POSITIVE_INFINITY);
  };
  expect(told).toContain("No request failed.");
  failOneIn(7);
  expect(text()).toBe(told);
  failOneIn(5);
  expect(text()).toMatch(/ Back to normal at .* s\. In all, 1 request failed\.$/);
});

test("a command during a surge leaves the surge its response and its cost", () => {
  inject(SURGE, 500);
  inject({ kind: "freeze", target: "momentum" }, 4_000);
  expect(text()).toMatch(
    /Traffic rose .* You froze .* changed to a batch size of \d+\..* [\d\s]+ requests were late or failed/,
  );
});

test("the capacity before a surge leaves out the nodes that run a trial", () => {
  const capacities = () => readNewestSecond(run.world);
  const { agreedCapacity } = capacities();
  inject({ kind: "propose", target: "inference_batch_size", value: 1 }, 1);
  while (capacities().capacity === agreedCapacity && run.world.nowUs < 9_000_000)
    run.advance(run.world.nowUs + 100_000, Number.POSITIVE_INFINITY);
  expect(capacities().capacity).toBeLessThan(agreedCapacity);
  expect(capacities().agreedCapacity).toBe(agreedCapacity);
});

test("a forced value that ruins the models is not green", () => {
  inject({ kind: "force", target: "learning_rate", value: 1 }, 1);
  const { dip } = run.actionEffects[0];
  run.actionEffects = [{ ...run.actionEffects[0], dip: { ...dip, before: 2 } }];
  run.advance(7_000_000, Number.POSITIVE_INFINITY);
  expect(text()).toMatch(/accuracy fell from .* Not fixed yet\. The agents' accuracy is/);
});

test("a fall of the score is not charged to a variable that does not affect training", () => {
  inject({ kind: "propose", target: "learning_rate", value: 0.2 }, 1);
  inject({ kind: "force", target: "inference_batch_size", value: 4 }, 1);
  expect(run.actionEffects.map(({ dip }) => dip !== undefined)).toEqual([true, false]);
});

test("the restart of a whole cluster is told with its election", () => {
  for (const kind of ["crash_node", "restart_node"] as const)
    for (const target of ["n1", "n2", "n3"]) inject({ kind, target }, 1);
  run.advance(6_000_000, Number.POSITIVE_INFINITY);
  expect(text()).toMatch(/n\d elected at/);
});

test("a lost majority is still told when the samples of that time have been dropped", () => {
  inject({ kind: "crash_node", target: "n1" }, 1);
  inject({ kind: "crash_node", target: "n2" }, 3_000);
  run.restore({ ...run.capture(), samples: [run.samples[0], run.samples.at(-1)] });
  expect(readIncident(run)).toMatchObject({ status: "unresolved" });
  expect(text()).toContain("No majority is left");
});

test("a leader that is resumed before the failover counts its harm, and its election is no recovery", () => {
  const target = `n${readClusterPicture(run).leader + 1}`;
  inject({ kind: "pause_node", target }, 4_500);
  inject({ kind: "resume_node", target }, 3_000);
  const [pause, ...others] = readIncidents(run);
  expect(pause.impact.harmedSeconds).toBeGreaterThan(0);
  expect(incidentText(pause)).toMatch(/was elected leader after \d+ ms\. The trouble ended after \d s\./);
  expect(others).toEqual([]);
});

test("an agent that was asked to move or start is told as started, and overlaps no later surge", () => {
  inject({ kind: "migrate_agent", target: "agent_01", to: ["n2"] }, 600);
  expect(text()).toContain("agent_01 started on n2.");
  inject(SURGE, 1_400);
  expect(readIncident(run).timeline).toBeUndefined();
});
