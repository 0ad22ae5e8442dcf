// Every named server is health-checked, and a healthy run raises no alert.

import { expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import type { Node, Process } from "#beam/kernel/index.ts";
import { readSupervisor } from "#beam/otp/index.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { FEATURE_SUMMARIES } from "#catalog/summaries.ts";
import { HEALTH_MONITOR, healthStateOf } from "#foundation/health/index.ts";
import { PARAMETERS, readAlertHistory, stateOn } from "#mabeam/platform/index.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";

const PROTOCOLS = PARAMETERS.find(({ name }) => name === "protocol").choices;

function play(seconds: number, parameters: Parameters) {
  const options = optionsFor("platform", 5, { nodes: 4, agentsPerNode: 1, ...parameters });
  const run = new Run({ ...options, checks: false, isLean: true });
  run.advance(seconds * 1_000_000, Number.POSITIVE_INFINITY);
  return run.world.nodes;
}

function subtree(node: Node, process: Process | undefined): readonly Process[] {
  if (process === undefined) return [];
  const children = readSupervisor(process)?.children ?? [];
  return [process, ...children.flatMap(({ pid }) => (pid ? subtree(node, node.find(pid)) : []))];
}

test.each([{ stage: 0 }, { protocol: "pbft" }, ...FEATURE_SUMMARIES.map(({ id }) => ({ with: id }))])(
  "with %o every named process of the supervision tree answers a health check",
  (parameters) => {
    const nodes = play(10.5, parameters);
    const [node] = nodes;
    const tree = new Set(subtree(node, node.find(node.names.get("root"))).map(({ pid }) => pid));
    const named = [...node.names].filter(([, pid]) => tree.has(pid)).map(([name]) => name);
    const { probes } = stateOn(node, HEALTH_MONITOR, healthStateOf);
    const answered = probes.filter(({ check }) => check !== null).map(({ name }) => name);
    expect(named).toEqual(expect.arrayContaining(["circuit_breakers", "feature_flags", "agent_01"]));
    expect(named.filter((name) => !answered.includes(name))).toEqual([]);
    // An edge device goes offline by design, which is an alert on its whole node.
    const isOffline = ({ subject }) => parameters.with === "edge" && /^n\d+$/.test(subject);
    expect(readAlertHistory(nodes).filter((alert) => !isOffline(alert))).toEqual([]);
  },
  60_000,
);

test.each(PROTOCOLS)(
  "a healthy run under %s raises no alert",
  (protocol) => {
    expect(readAlertHistory(play(15, { protocol }))).toEqual([]);
  },
  60_000,
);

test("a search that has converged raises no alert", () => {
  expect(readAlertHistory(play(90, { nodes: 1, agentsPerNode: 3 }))).toEqual([]);
}, 60_000);
