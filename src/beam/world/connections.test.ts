import { expect, test } from "vitest";
import { receive } from "../kernel/index.ts";
import { scriptOf } from "./fault-script.ts";
import { World } from "./world.ts";

/** The first node watches the second, and its process. */
function* main(ctx) {
  ctx.register("main", ctx.self);
  if (ctx.node === 0) {
    ctx.monitorNodes(true);
    ctx.monitor({ name: "main", node: 1 });
  }
  for (;;) ctx.emit("heard", yield* receive());
}

function heardAfter(plan) {
  const scenario = {
    ...{ id: "watch", title: "", summary: "", defaultSpeed: 1, nodes: 2, schedulers: 1, handlerCostUs: 0 },
    link: { latencyUs: { kind: "constant", value: 1_000 }, minUs: 1_000, lossPpm: 0 },
    ...{ parameters: [], resources: [], checkers: [], script: scriptOf(plan) },
    code: () => [{ name: "t", functions: { main } }],
    boot: () => ["t", "main", []],
  };
  const world = new World({ scenario, seed: 1, parameters: {}, resources: {} });
  const heard = [];
  world.nodes[0].onEmit = (...event) => heard.push(event.find(Array.isArray));
  world.runUntil(3_000_000, 1_000);
  return heard.map((message) => `${message[0]} ${message.at(-1)}`);
}

test.each([1, 29, 30, 40, 50, 60, 500])("peers notice a crash that lasts %i ms", (ms) => {
  expect(heardAfter(`at 1 s: crash n2 for ${ms} ms`)).toEqual([
    "DOWN noconnection",
    "nodedown n2",
    "nodeup n2",
  ]);
});

test("peers notice each of two quick restarts", () => {
  expect(heardAfter("at 1 s: crash n2 for 5 ms\nat 1.03 s: crash n2 for 5 ms").slice(1)).toEqual([
    "nodedown n2",
    "nodeup n2",
    "nodedown n2",
    "nodeup n2",
  ]);
});
