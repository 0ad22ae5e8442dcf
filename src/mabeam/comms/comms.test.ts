// Comms on one node: typed outcomes, de-duplication, backpressure, topics, and what each flag cures.

import { expect, test } from "vitest";
import { type Context, error, receive, receiveWithin, type Term } from "#beam/kernel/index.ts";
import { defineServer, defineSupervisor, reply, start, started, supervisor } from "#beam/otp/index.ts";
import { type FlagValues, flagServerModule, installFlags } from "#foundation/feature-flags/index.ts";
import { otpWorld } from "#testing/testkit/otp-world.ts";
import {
  broadcast,
  COMMS,
  COMMS_HELPER,
  COMMS_MODULES,
  commsChild,
  publicationOf,
  publishTo,
  requestAsync,
  subscribeTo,
  takeResult,
} from "./index.ts";

const MS = 1_000;

/** Answers with the number of its requests so far, after as many ms as it is asked for. */
const peer = defineServer<number>("peer", {
  init: () => started(0),
  *handleCall(_ctx: Context, ms: Term, _from: unknown, count: number) {
    yield* receiveWithin(typeof ms === "number" ? ms * MS : error("broken"), () => false);
    return reply(count + 1, count + 1);
  },
});

function open(flags: FlagValues = {}, limits = { runningMax: 8, queuedMax: 8 }) {
  const root = defineSupervisor("root", () => ["ok", [{}, [commsChild(limits)]]]);
  const world = otpWorld([...COMMS_MODULES, flagServerModule, peer, root]);
  world.perform(function* (ctx) {
    installFlags(ctx, flags);
    for (const name of ["a", "b", "c"]) yield* start(ctx, "peer", null, { name });
    return yield* supervisor.startLink(ctx, "root", null);
  });
  const ask = (to: string, message: Term, key?: string) =>
    world.perform(function* (ctx) {
      const options = { tag: to, timeoutUs: 500 * MS, ...(key && { key }) };
      const result = takeResult(ctx, requestAsync(ctx, [], { to, message }, options), yield* receive());
      const { outcome, durationUs } = result ?? error("no result");
      ctx.emit("result", [to, outcome.ok ? outcome.value : outcome.error, durationUs / MS]);
      return null;
    });
  const labelled = (label: string) => world.node.processes().filter((one) => one.label === label);
  const kill = (label: string) =>
    world.perform((ctx) => void ctx.exit(labelled(label)[0]?.pid as never, "kill"));
  const results = () => {
    world.run(2_000 * MS);
    return world.told("result");
  };
  return { world, ask, kill, labelled, results };
}

test("every request ends with an answer or a typed error", () => {
  const { ask, results } = open();
  ask("nobody", 1);
  ask("a", "nonsense");
  ask("b", 10);
  ask("c", 900);
  expect(results()).toEqual([
    ["nobody", "not_found", 0],
    ["a", "crashed", 0],
    ["b", 1, 10],
    ["c", "timeout", 500],
  ]);
});

test.each([
  [true, 10],
  [false, 410],
])("with concurrent_requests %s, a request behind a slow one takes %i ms", (isOn, ms) => {
  const { ask, results } = open({ concurrent_requests: isOn });
  ask("a", 400);
  ask("b", 10);
  expect(results()).toContainEqual(["b", 1, ms]);
});

test("requests with one key share an execution, but no finished answer", () => {
  const { world, ask, results } = open();
  ask("a", 10, "key");
  ask("a", 10, "key");
  world.run(20 * MS);
  ask("a", 10, "key");
  expect(results()).toEqual([1, 1, 2].map((count) => ["a", count, 10]));
});

test("beyond its limits the hub queues, then refuses", () => {
  const { ask, results } = open({}, { runningMax: 1, queuedMax: 1 });
  for (const name of ["a", "b", "c"]) ask(name, 10);
  expect(results()).toEqual([
    ["c", "overloaded", 0],
    ["a", 1, 10],
    ["b", 1, 20],
  ]);
});

test.each([
  [true, ["a", "helper_crashed", 0]],
  [false, ["a", "timeout", 600]],
])("with supervised_async_requests %s, a killed helper gives %j", (isOn, expected) => {
  const { ask, kill, results } = open({ supervised_async_requests: isOn });
  ask("a", 100);
  kill(COMMS_HELPER);
  expect(results()).toEqual([expected]);
});

test("a dead hub fails its requests and takes its helpers with it", () => {
  const { ask, kill, labelled, results } = open();
  ask("a", 100);
  kill(COMMS);
  expect(labelled(COMMS_HELPER)).toEqual([]);
  expect(results()).toEqual([["a", "unavailable", 0]]);
});

test("the caller gives up on a hub that does not answer", () => {
  const { ask, labelled, results } = open();
  labelled(COMMS)[0]?.suspend();
  ask("a", 1);
  expect(results()).toEqual([["a", "unavailable", 700]]);
});

test("a broadcast asks all at once and gives partial results", () => {
  const { world, results } = open();
  world.perform(function* (ctx) {
    const answers = yield* broadcast(ctx, ["a", "nobody", "b", "c"], 400, 500 * MS);
    ctx.emit("result", [ctx.now() / MS, ...answers.map((one) => (one.ok ? one.value : one.error))]);
    return null;
  });
  expect(results()).toEqual([[400, 1, "not_found", 1, 1]]);
});

test("a topic reaches each subscriber once, until it ends", () => {
  const { world, kill, results } = open();
  for (const name of ["dies", "stays"]) {
    world.perform(function* (ctx) {
      ctx.setLabel(name);
      subscribeTo(ctx, "news");
      subscribeTo(ctx, "news");
      for (;;) {
        ctx.emit("result", `${name} ${publicationOf(yield* receive())?.[1]}`);
      }
    });
  }
  world.perform((ctx) => void publishTo(ctx, "news", 1));
  kill("dies");
  world.perform((ctx) => void publishTo(ctx, "news", 2));
  expect(results()).toEqual(["dies 1", "stays 1", "stays 2"]);
  expect(world.node.tables.get(COMMS)?.rows.get("news")).toHaveLength(1);
});
