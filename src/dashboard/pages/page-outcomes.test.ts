// @module-tag slow
// The sentences and pictures of Agents, Cluster, Processes and Services, from one real run.

import { beforeAll, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { inspectNode } from "#worker/views/inspect-node.ts";
import { LANDING_RUN } from "../state/session-address.ts";
import { agentsOutcome } from "./agents/ui/agent-details.tsx";
import { createAgentsView } from "./agents/view/agents-view.ts";
import { createTopologyView } from "./cluster/view/topology-view.ts";
import { restartToDraw } from "./supervisors/ui/last-restart.tsx";
import { createProcessesView } from "./supervisors/view/processes/processes-view.ts";
import { createSupervisionView } from "./supervisors/view/supervision-view.ts";
import { healthOutcome } from "./telemetry/ui/health-outcome.ts";
import { createServicesView } from "./telemetry/view/services-view.ts";

const DRIVING = { playing: false, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };

let run: Run;
const show = (create, params = {}) => create().render(run, DRIVING, params);

function after(seconds: number, action?): void {
  if (action !== undefined) giveInput(run.world, action);
  run.advance(run.world.nowUs + seconds * 1e6, Number.POSITIVE_INFINITY);
}

beforeAll(() => {
  run = new Run(optionsFor("platform", 7, { nodes: 3, agentsPerNode: 1, taskEveryMs: 1_000 }));
  after(2);
});

test("the inspector says what a node is, and which one has the clients", () => {
  const served = new Run(
    optionsFor("platform", 7, { ...LANDING_RUN.parameters, nodes: 3, agentsPerNode: 1 }),
  );
  served.advance(300_000, Number.POSITIVE_INFINITY);
  const inspect = (node: number) => inspectNode({ run: served, driving: DRIVING, params: {} }, node);
  expect(inspect(0).about).toMatch(/^A simulated machine\./);
  expect(inspect(0).facts.find(({ name }) => name === "Connected to").value).toBe("n2, n3, clients");
  expect(inspect(3).about).toContain("outside the cluster");
});

test("Agents gives the chosen agent's score, and one row of its predictions", () => {
  const { data } = show(createAgentsView, { agent: "agent_02" });
  const [, percent] = /^agent_02 gets ([\d.]+)%/.exec(agentsOutcome(data).text) ?? [];
  expect(Number(percent)).toBeCloseTo(100 * data.team.rows[1].score, 0);
  expect(data.detail.predictions).toMatchObject({ agent: "agent_02", samples: { length: 15 } });
});

test("the process table opens on the busiest, and can list the registry's names alone", () => {
  const busy = show(createProcessesView).rows.map(({ busyPercent }) => busyPercent);
  expect(busy).toEqual(busy.toSorted((a, b) => b - a));
  expect(busy[0]).toBeGreaterThan(0);
  const { rows, matching, total } = show(createProcessesView, { registered: true });
  expect(rows.map(({ label }) => label)).toEqual(expect.arrayContaining(["agent_01", "config_server"]));
  expect(matching).toBeLessThan(0.6 * total);
  const supervisors = (registered) =>
    show(createProcessesView, { registered, filter: "registry_sup" }).matching;
  expect([supervisors(false) > 0, supervisors(true)]).toEqual([true, 0]);
});

test("Topology draws a node's agents before its many services", () => {
  expect(show(createTopologyView).nodes.n1.processes[0]).toMatchObject({ kind: "agent" });
});

test("Supervisors, opened after a crash, tells it and draws that part of the tree", () => {
  const lastRestart = () => restartToDraw(show(createSupervisionView));
  expect(lastRestart().lines).toEqual(["No recent crash."]);
  after(1, { kind: "kill_process", target: "n1:process_registry", reason: "kill" });
  const { lanes, lines } = lastRestart();
  expect(lines.at(-1)).toMatch(/^Restart of process_registry and backend_monitor: by registry_sup/);
  expect(lanes.length).toBeLessThan(10);
  after(1, { kind: "kill_process", target: "n2:agent_02", reason: "kill" });
  expect(lastRestart().lines.at(-1)).toBe("Restart of agent_02: by distributed_supervisor.");
});

test("Processes counts the restart of that agent, and sorts by it", () => {
  const { rows } = show(createProcessesView, { filter: "agent_0", sort: "restarts", descending: true });
  const agents = rows.filter(({ kind }) => kind === "agent");
  expect(agents.map(({ restarts }) => restarts)).toEqual([1, 0, 0]);
  expect(agents[0].label).toBe("agent_02");
});

test("Services tells a hang at once, then its effect, then the recovery", () => {
  const outcome = () => healthOutcome(show(createServicesView).data);
  after(0.01, { kind: "suspend_process", target: "n3:config_server" });
  expect(outcome()).toEqual({
    tone: "pending",
    text: "Config server on n3 hangs. No health check has failed yet.",
  });
  after(4);
  expect(outcome().text).toMatch(
    /^Degraded: config server on n3 hangs\. 5\d of 60 .* cached or default settings: 1\.$/,
  );
  after(9, { kind: "resume_process", target: "n3:config_server" });
  expect(outcome()).toMatchObject({ tone: "good", text: expect.stringContaining("60 of 60") });
});
