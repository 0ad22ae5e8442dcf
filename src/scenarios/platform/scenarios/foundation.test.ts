// @module-tag slow
// The Foundation under real faults, on three nodes with consensus, variables and one client process each.

import { describe, expect, test } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { type Context, messageFromOutside, type Node, type Pid, type Term } from "#beam/kernel/index.ts";
import {
  CORE_MODULES,
  defineServer,
  defineSupervisor,
  namedSupervisor,
  noreply,
  serverStateOf,
  started,
} from "#beam/otp/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import { giveInput } from "#beam/world/give-input.ts";
import type { Action } from "#beam/world/input.ts";
import { ROOT } from "#beam/world/root.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { REGISTRY_CHECKERS } from "#foundation/checkers/index.ts";
import { readSettings } from "#foundation/config/config-client.ts";
import {
  CONFIG_NOT_PERSISTED,
  CONFIG_NOT_VALIDATED,
  type ConfigClient,
  createConfigClient,
  handleConfigMessage,
} from "#foundation/config/index.ts";
import { CONSENSUS_ACTIONS } from "#foundation/consensus/index.ts";
import {
  createEvent,
  createEventBuffer,
  type EventBuffer,
  offerEvent,
} from "#foundation/event-store/index.ts";
import { readRegistry } from "#foundation/registry/index.ts";
import type { SettingValue } from "#foundation/service/index.ts";
import { readMetrics } from "#foundation/telemetry/index.ts";
import { AGENT_MODULES, agentNodeChildren } from "#mabeam/agents/core/index.ts";
import {
  FOUNDATION_CHECKERS,
  FOUNDATION_SERVICES,
  PLATFORM_FOUNDATION_MODULES,
  platformFoundationChildren,
  readAlertHistory,
  readConfig,
  readEventTotals,
  readHealth,
  readServices,
  readStoredEvents,
  stateOn,
  withServiceBehaviour,
} from "#mabeam/platform/index.ts";
import { createVariablesMachine, VARIABLE_ACTIONS } from "#mabeam/variables/index.ts";
import { scenarioNamed } from "#testing/testkit/sim/open-run.ts";

/** One setting, or `fallback` while neither the server nor the cache has it. */
function readSetting<V extends SettingValue>(
  ctx: Context,
  client: ConfigClient,
  path: string,
  fallback: V,
): readonly [ConfigClient, V] {
  const [next, settings] = readSettings(ctx, client);
  return [next, (settings.ok ? (settings.value[path] as V | undefined) : undefined) ?? fallback];
}

type ClientState = { readonly config: ConfigClient; readonly events: EventBuffer; readonly pace: number };

/** Reads a setting and emits an event twice a second, as an agent does. */
const client = defineServer<ClientState>("client", {
  init(ctx) {
    ctx.sendAfter(SECOND_US / 2, ctx.self, "tick");
    return started({ config: createConfigClient(), events: createEventBuffer(8), pace: 0 });
  },
  handleInfo(ctx, message, state) {
    if (message !== "tick")
      return noreply({ ...state, config: handleConfigMessage(ctx, state.config, message) ?? state.config });
    ctx.sendAfter(SECOND_US / 2, ctx.self, "tick");
    const [config, pace] = readSetting<number>(ctx, state.config, "client.pace", -1);
    const correlation = `second-${Math.floor(ctx.now() / SECOND_US)}`;
    const event = createEvent(ctx, { type: "tick", source: ctx.nodeName, data: null, correlation });
    return noreply({ config, pace, events: offerEvent(ctx, state.events, event) });
  },
});

const root = defineSupervisor("test_root", () => [
  "ok",
  [
    { intensity: 12, period: 30 },
    [
      ...platformFoundationChildren({
        nodes: 3,
        settings: [{ path: "client.pace", title: "Pace", type: "integer", initial: 1, min: 1, max: 9 }],
      }),
      ...agentNodeChildren({
        consensus: { members: [0, 1, 2] },
        variables: {
          specs: [
            {
              name: "learning_rate",
              type: "float",
              min: 0.001,
              max: 1,
              scale: "log",
              initial: 0.1,
              skippable: true,
            },
          ],
        },
        supervisor: namedSupervisor("no_agents", null),
      }),
      { id: "client", start: ["gen_server", "start_link", ["client", null, { name: "client" }]] },
    ],
  ],
]);

const machine = createVariablesMachine();

const scenario: Scenario = {
  id: "foundation",
  title: "Foundation",
  summary: "The Foundation services alone.",
  link: scenarioNamed("platform").link,
  schedulers: 2,
  handlerCostUs: 15,
  parameters: [],
  resources: [],
  variables: [{ name: "learning_rate", example: 0.01 }],
  actions: [...VARIABLE_ACTIONS, ...CONSENSUS_ACTIONS],
  nodes: 3,
  code: () =>
    withServiceBehaviour([
      ...CORE_MODULES,
      ROOT,
      root,
      client,
      ...PLATFORM_FOUNDATION_MODULES,
      ...AGENT_MODULES,
      { name: machine.name, callbacks: machine },
      defineSupervisor("no_agents", () => ["ok", [{}, []]]),
    ]),
  boot: () => ["root", "start", ["test_root", null]],
  checkers: [...FOUNDATION_CHECKERS, ...REGISTRY_CHECKERS, ...SUPERVISION_CHECKERS],
};

function open(...defects: string[]) {
  const run = new Run({ scenario, seed: 1, parameters: {}, resources: {}, defects, isLean: true });
  const { nodes } = run.world;
  const events: { readonly node: number; readonly name: string; readonly data: Record<string, Term> }[] = [];
  run.onDomainEvent = (event) => events.push(event as never);
  const violations = () => run.checks.states().flatMap(({ id, violation }) => (violation ? [id] : []));
  const wait = (seconds: number): void => {
    run.advance(run.world.nowUs + seconds * SECOND_US, Number.POSITIVE_INFINITY);
    if (defects.length === 0) expect(run.checks.states().filter(({ violation }) => violation)).toEqual([]);
  };
  const give = (action: Action): void => {
    const given = giveInput(run.world, action);
    if (!given.ok) throw new Error(given.error);
    wait(0.01);
  };
  const send = (index: number, via: string, message: Term): void => {
    const node = nodes[index] as Node;
    // A message may only enter while an input is applied, so it travels with a harmless one.
    const { onInput } = run.world;
    run.world.onInput = (_record, seq) => messageFromOutside(node, node.names.get(via) as Pid, message, seq);
    give({ kind: "send_message", target: `${node.name}:${via}`, message: "unknown" });
    run.world.onInput = onInput;
    wait(0.2);
  };
  const cluster = {
    nodes,
    events,
    wait,
    give,
    violations,
    kill: (target: string) => give({ kind: "kill_process", target, reason: "kill" }),
    suspend: (target: string) => give({ kind: "suspend_process", target }),
    resume: (target: string) => give({ kind: "resume_process", target }),
    send,
    set: (index: number, via: string, path: string, value: Term) =>
      send(index, via, ["set_config", path, value]),
    client: (index: number) =>
      stateOn(nodes[index] as Node, "client", (process) => serverStateOf(process)?.state) as ClientState,
    setting: (path: string) => readConfig(nodes).settings.find((setting) => setting.path === path),
    alerts: () =>
      readAlertHistory(nodes).map(
        ({ rule, subject, resolvedAtUs }) =>
          `${rule} ${subject} ${resolvedAtUs === null ? "firing" : "resolved"}`,
      ),
    health: () => readHealth(nodes).health,
  };
  wait(3);
  return cluster;
}

const SERVICES = [
  ...FOUNDATION_SERVICES.map(({ name }) => name),
  "consensus",
  "variables",
  "agent_directory",
];

describe("without faults", () => {
  test("all services are registered and healthy, and no alert fires", () => {
    const { nodes, wait, health, alerts } = open();
    expect(health()).toBe(1);
    wait(30);
    expect([health(), alerts()]).toEqual([1, []]);
    expect(readServices(nodes).filter(({ status }) => status === "healthy")).toHaveLength(33);
    const entries = nodes.flatMap((node) => readRegistry(node)?.entries ?? []);
    expect(entries.filter(({ namespace }) => namespace === "services")).toHaveLength(33);
    expect(
      nodes
        .flatMap(readMetrics)
        .filter(({ id }) => id === "telemetry.unknown_events")
        .map(({ labels }) => labels["event"])
        .join(),
    ).not.toMatch(/service|config|health|event_store/);
  });

  test("services start in dependency order and stop in reverse", () => {
    const { nodes, events, send } = open();
    const order = [
      "telemetry",
      "process_registry",
      "service_registry",
      "event_store",
      "config_server",
      "health_monitor",
      "alerts",
    ];
    const serials = order.map((name) => nodes[0]?.names.get(name)?.serial ?? 0);
    expect(serials.toSorted((a, b) => a - b)).toEqual(serials);
    const before = events.length;
    send(0, "foundation", ["system", [nodes[0]?.names.get("client"), "done"], ["terminate", "shutdown"]]);
    const stopped = events
      .slice(before)
      .filter(({ name }) => name === "otp.child_terminated")
      .map(({ data }) => data["id"]);
    expect(stopped.filter((id) => order.includes(String(id)))).toEqual(order.toReversed());
  });
});

describe("health and alerts", () => {
  test.each(SERVICES)("a killed %s is back without an alert", (name) => {
    const { kill, wait, health, alerts } = open();
    kill(`n2:${name}`);
    wait(4);
    expect([health(), alerts()]).toEqual([1, []]);
  });

  test.each(SERVICES)("a suspended %s raises one alert and is restarted", (name) => {
    const { suspend, wait, health, alerts } = open();
    suspend(`n2:${name}`);
    wait(5);
    expect(health()).toBeLessThan(1);
    const subject = name === "health_monitor" ? "n2" : `n2:${name}`;
    expect(alerts()).toEqual([`service_unhealthy ${subject} firing`]);
    wait(25);
    expect([health(), alerts()]).toEqual([1, [`service_unhealthy ${subject} resolved`]]);
  });

  test("a hung service is unhealthy, and its dependents are degraded and told", () => {
    const { nodes, events, give, kill, wait } = open();
    const before = events.length;
    give({ kind: "hang_process", target: "n1:event_store" });
    wait(3);
    expect(readServices(nodes).filter(({ status }) => status !== "healthy")).toMatchObject([
      { node: "n1", name: "event_store", status: "unhealthy" },
      { node: "n1", name: "config_server", status: "degraded" },
    ]);
    kill("n1:event_store");
    const told = events
      .slice(before)
      .filter(({ name, data }) => name.startsWith("service.") && data["service"] === "config_server");
    expect(told.map(({ name }) => name)).toEqual(["service.dependency_lost", "service.dependency_ready"]);
  });

  test("losing the quorum raises each alert once, and the history survives a crash", () => {
    const { give, wait, health, alerts } = open();
    for (const target of ["n1", "n2"]) give({ kind: "crash_node", target });
    give({ kind: "propose", target: "learning_rate", value: 0.2 });
    wait(8);
    expect(health()).toBeLessThan(1 / 3);
    for (const target of ["n1", "n2"]) give({ kind: "restart_node", target });
    wait(8);
    const expected = [
      "no_leader cluster",
      "proposal_stalled new proposal on n3",
      "service_unhealthy n1",
      "service_unhealthy n2",
    ].map((alert) => `${alert} resolved`);
    expect([health(), alerts().toSorted()]).toEqual([1, expected]);
    give({ kind: "crash_node", target: "n3" });
    expect(alerts().toSorted()).toEqual(expected);
  });

  test("three restarts within ten seconds are one restart storm", () => {
    const { kill, wait, alerts } = open();
    for (let i = 0; i < 5; i++) {
      kill("n3:telemetry");
      wait(0.7);
    }
    expect(alerts()).toEqual(["restart_storm n3 firing"]);
    wait(12);
    expect(alerts()).toEqual(["restart_storm n3 resolved"]);
  });
});

describe("configuration", () => {
  test("a change reaches all nodes, also across a partition, and survives restarts", () => {
    const { give, kill, set, wait, client, setting } = open();
    give({ kind: "partition", target: "network", group: ["n3"] });
    set(0, "config_server", "client.pace", 5);
    expect(setting("client.pace")).toMatchObject({ value: 5, staleOn: ["n3"] });
    give({ kind: "heal_all", target: "network" });
    wait(5);
    for (const node of ["n1", "n2", "n3"]) kill(`${node}:config_server`);
    wait(1);
    expect([0, 1, 2].map((node) => client(node).pace)).toEqual([5, 5, 5]);
  });

  test("while the server is down a client uses its cache until the TTL ends, and its writes drain afterwards", () => {
    const { nodes, suspend, resume, set, wait, client, setting } = open();
    suspend("n1:config_server");
    wait(3);
    set(0, "client", "client.pace", 3);
    set(0, "client", "events.retention", 1);
    set(0, "client", "client.pace", 4);
    expect(client(0)).toMatchObject({
      pace: 1,
      config: { mode: "cache", queue: [{ value: 1 }, { value: 4 }] },
    });
    wait(14);
    expect(client(0)).toMatchObject({ pace: -1, config: { mode: "expired" } });
    resume("n1:config_server");
    wait(1.6);
    expect(client(0).config).toMatchObject({
      mode: "live",
      queue: [],
      deadLetters: [{ error: { code: 1004 } }],
    });
    expect(setting("client.pace")).toMatchObject({ value: 4, staleOn: [] });
    expect(readConfig(nodes)).toMatchObject({ cacheHits: 29, queued: 3, drained: 1 });
  });

  test("a write is retried until the disk takes it", () => {
    const { give, set, wait, setting } = open();
    give({ kind: "storage", target: "n1", state: "full" });
    set(0, "client", "client.pace", 3);
    expect(setting("client.pace")?.value).toBe(1);
    give({ kind: "storage", target: "n1", state: "ok" });
    wait(2);
    expect(setting("client.pace")).toMatchObject({ value: 3, staleOn: [] });
  });

  test("the invariants catch a server that forgets or does not validate", () => {
    const forgetful = open(CONFIG_NOT_PERSISTED);
    forgetful.set(0, "config_server", "client.pace", 5);
    forgetful.kill("n1:config_server");
    expect(forgetful.violations()).toEqual(["config_survives_restart"]);
    const careless = open(CONFIG_NOT_VALIDATED);
    careless.set(0, "config_server", "client.pace", 50);
    expect(careless.violations()).toEqual(["config_is_valid"]);
  });
});

describe("events", () => {
  test("are stored, counted by telemetry, found by correlation id, and survive a restart of the store", () => {
    const { nodes, kill, wait } = open();
    kill("n1:event_store");
    wait(1.1);
    expect(readEventTotals(nodes)).toEqual({ emitted: 24, stored: 24, retained: 24, dropped: 0 });
    expect(
      readStoredEvents(nodes, { correlation: "second-2" })
        .map(({ node }) => node)
        .toSorted(),
    ).toEqual(["n1", "n1", "n2", "n2", "n3", "n3"]);
    expect(readMetrics(nodes[0] as Node).find(({ id }) => id === "event_store.by_type")).toMatchObject({
      labels: { type: "tick" },
      value: 8,
    });
  });

  test("wait in a bounded buffer while the store is suspended", () => {
    const { nodes, suspend, resume, wait, client } = open();
    suspend("n1:event_store");
    wait(10);
    expect(client(0).events.waiting).toHaveLength(8);
    resume("n1:event_store");
    wait(2.2);
    const { emitted, stored, dropped } = readEventTotals(nodes);
    expect(dropped).toBeGreaterThan(0);
    expect(stored).toBe(emitted - dropped);
  });

  test("are evicted beyond the configured retention", () => {
    const { nodes, set, wait } = open();
    set(1, "config_server", "events.retention", 100);
    wait(60);
    expect(readEventTotals(nodes).retained).toBe(300);
  });
});
