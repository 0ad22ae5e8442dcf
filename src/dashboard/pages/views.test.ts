// @module-tag slow
// What the platform's pages are given, compared with what the run's own summary and processes say.

import { beforeAll, describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { giveInput } from "#beam/world/give-input.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { readTeam, summarizePlatform } from "#mabeam/platform/index.ts";
import { openRun, optionsFor } from "#testing/testkit/sim/open-run.ts";
import type { LiveView, ViewParams } from "#worker/live-view.ts";
import { createAgentsView } from "./agents/view/agents-view.ts";
import { createInspectorExtension } from "./agents/view/inspect-agent.ts";
import { nodeWords } from "./cluster/ui/topology/words.ts";
import { createTopologyView } from "./cluster/view/topology-view.ts";
import { createEventsExtension } from "./events/view/events-extension.ts";
import { createEventsView } from "./events/view/events-view.ts";
import { createOverviewView } from "./overview/view/overview-view.ts";
import { createProcessesView } from "./supervisors/view/processes/processes-view.ts";
import { createAlertsView } from "./telemetry/view/alerts-view.ts";
import { createServicesView } from "./telemetry/view/services-view.ts";

const driving = { playing: false, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };
const context = { driving, timeline: undefined };

function openPlatform(parameters: Parameters): Run {
  return new Run(optionsFor("platform", 42, parameters));
}

function advance(run: Run, toS: number): void {
  run.advance(Math.round(toS * 1_000_000), Number.POSITIVE_INFINITY);
}

function show<V extends "overview" | "agents" | "services" | "alerts">(
  create: () => LiveView<V>,
  run: Run,
  params: ViewParams = {},
) {
  return create().render(run, driving, params);
}

test("the event store attributes a script's proposal to the script", () => {
  const options = optionsFor("platform", 42, { nodes: 1, trialEveryTasks: 0 });
  const script = [{ atUs: 1_000_000, action: { kind: "propose", target: "batch_size", value: 64 } }] as const;
  const run = new Run({ ...options, scenario: { ...options.scenario, script } });
  advance(run, 1.5);
  const { rows = [] } = createEventsExtension()(run, { tab: "store" }, context).store ?? {};
  expect(rows.map(({ text }) => text)).toContain("The script proposed a training batch size of 64");
});

test("the overview tells a feature's extra node from a pod", () => {
  const { nodes } = show(createOverviewView, openPlatform({ nodes: 3, with: "kubernetes" })).data.picture;
  expect(nodes.slice(2).map(({ title, isExtra }) => [title, isExtra])).toEqual([
    ["pod", false],
    ["control plane", true],
  ]);
});

describe("three seconds after the user's proposal", () => {
  let run: Run;
  beforeAll(() => {
    run = openPlatform({});
    advance(run, 3);
    giveInput(run.world, { kind: "propose", target: "batch_size", value: 128 });
    advance(run, 6);
  });

  test("the overview's figures are those of the summary", () => {
    const { accuracy } = summarizePlatform(run.world.nodes);
    const { figures, chart } = show(createOverviewView, run).data;
    const { history } = chart.subject;
    expect(figures).toMatchObject({
      accuracy,
      health: { word: "Healthy" },
      running: 10,
    });
    expect(history?.timeS).toEqual([0, 1, 2, 3, 4, 5, 6]);
    expect(history?.lines["Agents"]?.[0]).toBe(history?.baselines["Control"]?.[0]);
  });

  test("the user's proposal stays in view, with every agent's evaluation, although agents have proposed since", () => {
    const { proposal, search, status } = show(createOverviewView, run, { picture: "search" }).tuning;
    expect(status.text).toMatch(/^You proposed 128\./);
    expect(search).toMatchObject({ specs: [{ name: "batch_size" }], candidate: { place: [128] } });
    expect(proposal).not.toBe(readTeam(run.world.nodes).proposals.at(-1)?.id);
    expect(search.evidence[0].rows).toHaveLength(10);
  });

  test("the proposal's correlation id leads from its opening through all votes", () => {
    const correlation = show(createOverviewView, run, { picture: "search" }).tuning.proposal;
    const { rows = [], isProposal } =
      createEventsExtension()(run, { tab: "store", correlation }, context).store ?? {};
    expect(isProposal).toBe(true);
    expect(rows[0]?.text).toBe("You proposed a training batch size of 128");
    expect(rows.filter(({ type }) => type === "agent.voted")).toHaveLength(10);
  });

  test("an agent's confusion matrix gives its accuracy", () => {
    const { agent, predictions } = show(createAgentsView, run, { agent: "agent_04" }).data?.detail ?? {};
    const matrix = predictions?.confusion ?? [];
    const correct = matrix.reduce((sum, row, digit) => sum + (row[digit] ?? 0), 0);
    expect(predictions?.agent).toBe("agent_04");
    expect(correct / matrix.flat().reduce((a, b) => a + b)).toBeCloseTo(agent?.accuracy ?? -1, 9);
    expect(predictions?.samples[0]?.pixels).toMatch(/^[0-9a-f]{64}$/);
  });

  test("the inspector shows an agent's raw state only when asked", () => {
    const titles = (target: string) =>
      createInspectorExtension()(run, { target }, { ...context, assigns: { target } }).sections?.map(
        ({ title }) => title,
      );
    const pid = show(createAgentsView, run).data?.detail?.agent.pid ?? "";
    expect(titles("agent_01")).toEqual(["Recent votes", "Variables in use"]);
    expect(titles(pid)).toEqual(titles("agent_01"));
    expect(titles("agent_01.state")).toContain("State");
    expect(titles("n1")).toBeUndefined();
  });

  test("the inspector says how suspending an agent differs from suspending its process", () => {
    const { actions } = createInspectorExtension()(run, { target: "agent_01" }, context);
    expect(Object.fromEntries(actions.map(({ label, hint }) => [label, hint]))).toMatchObject({
      Suspend: expect.stringContaining("neither trains nor votes"),
      "Suspend process": expect.stringContaining("wait in its mailbox"),
      "Crash process": undefined,
    });
  });
});

test("a suspended config server shows in services, fallback and alerts", () => {
  const run = openPlatform({ nodes: 3, agentsPerNode: 1 });
  advance(run, 2);
  const target = String(run.world.nodes[0]?.names.get("config_server"));
  giveInput(run.world, { kind: "suspend_process", target });
  advance(run, 5);
  const { services = [], fallback, health } = show(createServicesView, run).data ?? {};
  expect(services.filter(({ status }) => status === "unhealthy")).toMatchObject([{ pid: target }]);
  expect(fallback).toMatchObject({ live: 2, cache: 1, expired: 0 });
  expect(health.word).toBe("Degraded");
  expect(show(createAlertsView, run).data?.history).toMatchObject([
    { subject: "n1:config_server", resolvedAtUs: null },
  ]);
});

test("a stopped agent keeps its place, and can only be started or retired", () => {
  const run = openPlatform({ nodes: 3, agentsPerNode: 1 });
  advance(run, 2);
  giveInput(run.world, { kind: "stop_agent", target: "agent_01" });
  advance(run, 3);
  expect(show(createAgentsView, run).data?.detail).toMatchObject({
    verbs: ["start", "retire"],
    predictions: null,
  });
  const { picture, predictions } = show(createOverviewView, run).data ?? {};
  expect(picture?.agents[0]).toMatchObject({ status: "stopped", score: null });
  expect(predictions?.agent).toBe("agent_02");
});

test("a node that is cut off is not offered for a migration", () => {
  const run = openPlatform({ nodes: 3, agentsPerNode: 1 });
  advance(run, 1);
  for (const target of ["n1-n2", "n2-n3"]) giveInput(run.world, { kind: "cut_link", target });
  advance(run, 1.1);
  expect(show(createAgentsView, run).data?.nodesUp).toEqual(["n1", "n3"]);
});

test("another scenario has no data for these pages", () => {
  expect(show(createOverviewView, openRun("supervision-basics", 1)).data).toBeNull();
});

test("tables and pictures call the clients' machine by that name, and give it no Raft log", () => {
  const run = openPlatform({ with: "serving", agentsPerNode: 1 });
  advance(run, 1);
  const nodesOf = ({ rows }: { readonly rows: readonly { node: string }[] }) => [
    ...new Set(rows.map(({ node }) => node)),
  ];
  expect(nodesOf(createProcessesView().render(run, driving, { filter: "n6." }))).toEqual(["clients"]);
  expect(nodesOf(createProcessesView().render(run, driving, { filter: "clients" }))).toContain("clients");
  expect(nodesOf(createEventsView().render(run, driving, { tab: "trace", node: "n6" }))).toEqual(["clients"]);
  const { n6 } = createTopologyView().render(run, driving, {}).nodes;
  expect(nodeWords(n6, null, true)).toMatch(/^clients, \d+ processes, node up, \d+ messages? waiting$/);
});
