// Which action is charged with harm and with repairs, when actions come close together or lie far back.

import { beforeAll, beforeEach, expect, test } from "vitest";
import { incidentText } from "../../../analysis/incident/cards.ts";
import { readIncident, readIncidents } from "../../../analysis/incident/read-incident.ts";
import { Run } from "../../../analysis/run/run.ts";
import type { RunCapture } from "../../../analysis/run/run-capture.ts";
import { DEFAULT_SCENARIO } from "../../../catalog/provided.ts";
import { optionsFor } from "../../../dev/testkit/sim/open-run.ts";
import { giveInput } from "../../../engine/world/give-input.ts";
import type { Action } from "../../../engine/world/input.ts";
import { featureSample } from "../../../platform/cluster/index.ts";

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

const text = () => incidentText(readIncident(run));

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

test("a surge in the same second as a kill is charged with the harm, and the kill is over", () => {
  inject(KILL, 300);
  inject(SURGE, 600);
  const [kill, surge] = readIncidents(run);
  expect(surge.impact).toMatchObject({ sinceUs: surge.atUs, harmedSeconds: 1 });
  expect(text()).not.toContain("The trouble began");
  expect(kill.status).toBe("fixed");
  expect(incidentText(kill)).not.toMatch(/next action|No request/);
});

test("a kill is charged with a failure that follows at once, but not with a later one", () => {
  inject(KILL, 4_000);
  const told = text();
  const failOneIn = (atS: number) => {
    featureSample(run.samples[atS].telemetry, "serving").failed = 1;
  };
  expect(told).toContain("No request failed.");
  failOneIn(7);
  expect(text()).toBe(told);
  failOneIn(5);
  expect(text()).toContain("2 requests failed.");
});

test("a restart that follows another response names its process", () => {
  inject(SURGE, 1_100);
  inject(KILL, 200);
  expect(text()).toMatch(/batch sizes.* supervisor restarted agent_01\./);
});

test("the restart of a whole cluster is told with its election", () => {
  for (const kind of ["crash_node", "restart_node"] as const)
    for (const target of ["n1", "n2", "n3"]) inject({ kind, target }, 1);
  run.advance(6_000_000, Number.POSITIVE_INFINITY);
  expect(text()).toContain("was elected leader");
});

test("a lost majority is still told when the samples of that time have been dropped", () => {
  inject({ kind: "crash_node", target: "n1" }, 1);
  inject({ kind: "crash_node", target: "n2" }, 3_000);
  run.restore({ ...run.capture(), samples: [run.samples[0], run.samples.at(-1)] });
  expect(readIncident(run)).toMatchObject({ status: "unresolved", impact: null });
  expect(text()).toContain("No majority is left");
});
