// @module-tag slow

import { describe, expect, it } from "vitest";
import { storedEventRow } from "#dashboard/pages/events/view/events-extension.ts";
import { readHealth, readServices, readStoredEvents } from "#mabeam/platform/index.ts";
import {
  type Blocking,
  type Context,
  call,
  defineFeature,
  defineScenario,
  defineServer,
  reply,
  runScenario,
  serverChild,
  started,
} from "../index.ts";
import * as api from "./platform.ts";
import { report, runPlatform, scripted, sleepUntil } from "./testkit/platform.ts";

type Steps = (ctx: Context) => Blocking<void>;
type Options = Omit<Parameters<typeof defineFeature>[0], "id">;

const withScript = (steps: Steps, options: Options = {}) =>
  api.definePlatform({
    features: [
      defineFeature({ id: "mine", ...options, services: [...(options.services ?? []), scripted(steps)] }),
    ],
  });
const typeOf = (result: api.PlatformResult<unknown>): string => (result.ok ? "ok" : result.error.type);
const echo = defineServer<null>("echo", {
  init: () => started(null),
  handleCall: (_ctx, request) => reply(request, null),
});

describe("service discovery", () => {
  it("falls back while a service hangs, at once after its health check, and recovers after its restart", async () => {
    const scenario = withScript(
      function* (ctx) {
        for (const atMs of ctx.node === 0 ? [900, 1_100, 4_000, 4_600] : []) {
          yield* sleepUntil(ctx, atMs);
          const use = (pid: Parameters<typeof call>[1]) => call(ctx, pid, "answer", 100_000);
          report(ctx, yield* api.withServiceFallback(ctx, "echo", use, ({ type }) => type));
        }
      },
      { services: [echo] },
    );
    const faults = ["at 1 s: hang n1:echo", "at 4500 ms: kill n1:echo"];
    const { reports } = await runPlatform(scenario, { until: "5s", faults });
    expect(reports.map(({ data, atMs }) => [data, Math.round(atMs)])).toEqual([
      ["answer", 900],
      ["call_failed", 1_200],
      ["service_unresponsive", 4_000],
      ["answer", 4_600],
    ]);
  });

  it("lists a service, and lowers the health while it hangs", async () => {
    const scenario = api.definePlatform({ features: [defineFeature({ id: "mine", services: [echo] })] });
    const faults = ["at 500 ms: kill n1:echo", "at 1 s: hang n2:echo"];
    const { nodes } = (await runPlatform(scenario, { until: "4s", faults })).run.world;
    const rows = readServices(nodes).filter(({ name }) => name === "echo");
    expect(rows.map(({ status, restarts }) => [status, restarts])).toEqual([
      ["healthy", 1],
      ["unhealthy", 0],
      ["healthy", 0],
    ]);
    expect(readHealth(nodes).nodes.map(({ health }) => health < 1)).toEqual([false, true, false]);
  });
});

describe("events", () => {
  it("reach the store, telemetry and the Events page in order, also when the store is away meanwhile", async () => {
    const scenario = withScript(
      function* (ctx) {
        for (const step of ctx.node === 1 ? [1, 2, 3] : []) {
          yield* sleepUntil(ctx, [0, 500, 3_600, 3_700][step] as number);
          api.emitAgentEvent(ctx, "agent_02", "job.done", { step, correlation: "job-7" });
        }
        yield* sleepUntil(ctx, 4_500);
        const found = api.queryEvents(ctx, { correlation: "job-7" });
        report(ctx, found.ok && found.value.length);
      },
      {
        events: { "job.done": "{source} finished step {step} on {node}." },
        metrics: { "job.steps": { kind: "counter", event: "job.done", field: "step" } },
      },
    );
    const faults = ["at 1 s: hang n2:event_store", "at 4 s: kill n2:event_store"];
    const { run, reports } = await runPlatform(scenario, { until: "5s", faults });
    expect(reports.map(({ data }) => data)).toEqual([0, 3, 0]);
    const rows = readStoredEvents(run.world.nodes, { type: "job.done" }).map((one) =>
      storedEventRow(one, run.world),
    );
    expect(rows.map(({ text }) => text)).toEqual(
      [1, 2, 3].map((step) => `agent_02 finished step ${step} on n2.`),
    );
    expect(run.metrics().find(({ id }) => id === "job.steps")?.value).toBe(6);
  });
});

describe("configuration", () => {
  it("validates a feature's setting, spreads it, and fails while the server hangs", async () => {
    const scenario = withScript(
      function* (ctx) {
        yield* sleepUntil(ctx, 500);
        if (ctx.node === 0)
          for (const value of [11, 7]) report(ctx, typeOf(yield* api.writeConfig(ctx, "mine.size", value)));
        yield* sleepUntil(ctx, 1_200);
        if (ctx.node === 1) report(ctx, api.readConfig(ctx, "mine.size"));
        if (ctx.node === 2) report(ctx, typeOf(yield* api.writeConfig(ctx, "mine.size", 2)));
      },
      { settings: { "mine.size": { initial: 1, min: 0, max: 10 } } },
    );
    const { reports } = await runPlatform(scenario, { until: "3s", faults: "at 1 s: hang n3:config_server" });
    expect(reports.map(({ data }) => data)).toEqual(["range_error", "ok", { ok: true, value: 7 }, "timeout"]);
  });
});

describe("locks, barriers and counters", () => {
  it("pass a lock on with a larger token when its holder's node crashes", async () => {
    const scenario = withScript(
      function* (ctx) {
        if (ctx.node === 2) return;
        yield* sleepUntil(ctx, 1_500 + 500 * ctx.node);
        const lock = yield* api.acquireLock(ctx, "report", { timeoutUs: 10_000_000 });
        report(ctx, lock.ok && lock.value.token);
      },
      { needs: ["lock"] },
    );
    const { run, reports } = await runPlatform(scenario, { until: "9s", faults: "at 4 s: crash n1" });
    expect(reports.map(({ node, atMs }) => [node, atMs > 4_000])).toEqual([
      [0, false],
      [1, true],
    ]);
    expect(reports[1]?.data).toBeGreaterThan(reports[0]?.data as number);
    expect(run.checks.states().find(({ id }) => id === "lock_one_holder")?.isApplicable).toBe(true);
  });

  it.each(["", "security"])("open a barrier when the last node arrives, with %j", async (features) => {
    const scenario = withScript(
      function* (ctx) {
        yield* sleepUntil(ctx, 1_500 + 500 * ctx.node);
        report(ctx, typeOf(yield* api.awaitBarrier(ctx, "round", 3)));
      },
      { needs: ["barrier"] },
    );
    const { reports } = await runPlatform(scenario, { until: "3s", parameters: { with: features } });
    expect(reports.map(({ data, atMs }) => [data, atMs > 2_500])).toEqual(Array(3).fill(["ok", true]));
  });

  it("count on both sides of a partition, and agree after it; a full disk loses only its own addition", async () => {
    const scenario = withScript(
      function* (ctx) {
        yield* sleepUntil(ctx, 1_200);
        report(ctx, typeOf(yield* api.addToCounter(ctx, "visits", [1, 10, 100][ctx.node])));
        for (const atMs of [2_500, 6_000]) {
          yield* sleepUntil(ctx, atMs);
          const read = yield* api.readCounter(ctx, "visits");
          report(ctx, read.ok && read.value);
        }
      },
      { needs: ["counter"] },
    );
    const faults = [
      "at 1 s: cut n1 from n2 for 2 s",
      "at 1 s: cut n1 from n3 for 2 s",
      "at 1190 ms: disk of n3 is full for 20 ms",
    ];
    const { reports } = await runPlatform(scenario, { until: "6100ms", faults });
    expect(reports.map(({ data }) => data)).toEqual(["ok", "ok", "storage_failed", 1, 10, 10, 11, 11, 11]);
  });

  it("start no server unless a feature needs it, and say so", async () => {
    const locking = withScript(
      function* (ctx) {
        yield* api.acquireLock(ctx, "report");
      },
      { needs: ["counter"] },
    );
    await expect(runPlatform(locking, { until: "1s" })).rejects.toThrow('add needs: ["lock"]');
  });
});

describe("outside the platform", () => {
  const functions = { ...api };

  it.each([
    "lookup",
    "withServiceFallback",
    "runInBackground",
    "emitAgentEvent",
    "queryEvents",
    "recordMetric",
    "proposeVariableChange",
    "readParameter",
    "readConfig",
    "writeConfig",
    "acquireLock",
    "releaseLock",
    "awaitBarrier",
    "addToCounter",
    "readCounter",
  ] as const)("%s says where it works", async (name) => {
    const server = scripted(function* (ctx) {
      yield* (functions[name] as unknown as (ctx: Context, name: string) => Blocking<void>)(ctx, "name");
    });
    const scenario = defineScenario({ id: "plain", modules: [server], children: [serverChild(server)] });
    await expect(runScenario(scenario)).rejects.toThrow(`${name} works only on the platform`);
  });
});
