// The parts of the managed registry that need no cluster. scenarios/platform/scenarios/registry.test.ts tests it in use.

import { expect, test } from "vitest";
import { type Context, createCode, Node, receive, receiveWithin } from "#beam/kernel/index.ts";
import { CACHE_TTL_US, optimisedBackend } from "../backends/optimised-backend.ts";
import { partitionedBackend } from "../backends/partitioned-backend.ts";
import { nextHealth } from "./commands.ts";
import { observerOf } from "./observer.ts";
import { COUNTERS_TABLE, getCounter, HEALTHY_BACKEND } from "./route.ts";

function observe(script: (ctx: Context) => Iterable<unknown> | undefined): Context {
  function* main(ctx: Context) {
    for (const table of [
      COUNTERS_TABLE,
      optimisedBackend.tables ?? [],
      partitionedBackend.tables ?? [],
    ].flat())
      ctx.tableNew(table);
    yield* script(ctx) ?? [];
    yield* receive();
  }
  const node = new Node({
    index: 0,
    seed: 1,
    code: createCode([{ name: "t", functions: { main: main as never } }]),
  });
  node.boot(["t", "main", []], 0);
  while (node.step());
  return observerOf(node);
}

const entry = (ctx: Context, key: string) => ({
  namespace: "n",
  key,
  pid: ctx.self,
  metadata: {},
  registeredUs: 0,
  serial: 1,
});

test("the cache answers until its TTL ends or the name is written", () => {
  const observer = observe(function* (ctx) {
    const find = () => optimisedBackend.find(ctx, null, ["n", "a"]);
    optimisedBackend.insert(ctx, null, entry(ctx, "a"));
    for (let i = 0; i < 5; i++) find();
    yield* receiveWithin(CACHE_TTL_US, () => false);
    find();
    optimisedBackend.replaceMetadata(ctx, null, ["n", "a"], { tier: 1 });
    find();
  });
  optimisedBackend.find(observer, null, ["n", "a"]);
  expect([getCounter(observer, "cache_hits"), getCounter(observer, "cache_misses")]).toEqual([4, 3]);
});

test("names that differ only in a number spread evenly over the partitions", () => {
  const observer = observe((ctx) => {
    for (let i = 0; i < 400; i++) partitionedBackend.insert(ctx, null, entry(ctx, `agent_${i}`));
    return undefined;
  });
  const sizes = (partitionedBackend.tables ?? []).map((table) => observer.tableSize(table));
  expect(sizes.map((size) => size > 70 && size < 130)).toEqual([true, true, true, true]);
});

test.each([
  [9, 0, "healthy", 0],
  [10, 2, "degraded", 0],
  [29, 2, "degraded", 0],
  [30, 1, "degraded", 2],
  [30, 2, "unhealthy", 3],
])("%i dead holders of 100 after %i failed checks: %s", (dead, before, status, failures) => {
  const findings = { entries: 100, dead, refusesWrites: false };
  expect(nextHealth({ ...HEALTHY_BACKEND, failures: before }, findings)).toMatchObject({ status, failures });
});
