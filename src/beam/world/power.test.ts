// Power commands, per-pair links and bandwidth.

import { expect, test } from "vitest";
import { type Context, receive, receiveWithin } from "../kernel/index.ts";
import { switchNode } from "./power.ts";
import type { Scenario } from "./scenario.ts";
import { World } from "./world.ts";

const sleep = (us: number) => receiveWithin(us, () => false);

function* main(ctx: Context) {
  ctx.register("main", ctx.self);
  if (ctx.node === 0) for (let i = 0; i < 5; i++) ctx.send({ name: "main", node: 1 }, new Uint8Array(958));
  if (ctx.node !== 1 && ctx.nodeIncarnation === 1) {
    // Two senders disagree in the same instant.
    yield* sleep(4_000_000);
    switchNode(ctx, 1, ctx.node === 0 ? "on" : "off");
    yield* sleep(1_000_000);
    switchNode(ctx, 1, "on");
  }
  for (;;) {
    yield* receive();
    ctx.emit("received", null);
  }
}

const scenario: Scenario = {
  id: "power",
  title: "",
  summary: "",
  defaultSpeed: 1,
  nodes: 1,
  link: { latencyUs: { kind: "constant", value: 30_000 }, minUs: 1_000, lossPpm: 0 },
  withParameters: () => ({
    nodes: 3,
    linkBetween: (from) =>
      from === 0 ? { latencyUs: { kind: "constant", value: 2_000 }, bytesPerSecond: 1_000 } : {},
  }),
  schedulers: 1,
  handlerCostUs: 0,
  parameters: [],
  resources: [],
  checkers: [],
  code: () => [{ name: "t", functions: { main } }],
  boot: () => ["t", "main", []],
};
const options = { scenario, seed: 1, parameters: {}, resources: {} };

test("a link with a bandwidth spaces signals by their size, and drops what its queue cannot hold", () => {
  const world = new World(options);
  const arrivalsUs: number[] = [];
  world.nodes[1].onEmit = () => arrivalsUs.push(world.nowUs);
  world.runUntil(3_900_000, 1_000);
  expect(arrivalsUs).toEqual([1_002_000, 2_002_000, 3_002_000]);
  expect(world.network.peek(0, 1)).toMatchObject({ bytes: 3_000, lost: 2 });
});

test("a process stops and starts another node, also over a cut link, and that is no input", () => {
  const world = new World(options);
  world.network.setCut(2, 1, true);
  world.runUntil(4_050_000, 1_000);
  expect(world.nodes[1].up).toBe(false);
  world.runUntil(5_050_000, 1_000);
  expect(world.nodes[1]).toMatchObject({ up: true, incarnation: 2 });
  expect(world.givenInputs()).toEqual([]);
});
