// @module-tag slow

import { expect, test } from "vitest";
import {
  type Context,
  createCode,
  Node,
  receiveWithin,
  sendFromOutside,
  type Term,
  TIMEOUT,
} from "./index.ts";

const functions = {
  *main(ctx: Context, bystanders: number) {
    for (let i = 0; i < bystanders; i++) ctx.spawn(["t", "stand", []]);
    for (const name of ["called", "forgotten"]) ctx.register(name, ctx.spawn(["t", "wait", [name]]));
    yield* functions.stand();
  },
  stand: () => receiveWithin(Number.POSITIVE_INFINITY),
  *wait(ctx: Context, name: string) {
    ctx.emit(name, "waits");
    const heard = yield* receiveWithin(1000, (message) => message === "wanted");
    ctx.emit(name, [heard === TIMEOUT ? "timeout" : heard, ctx.now()]);
  },
};

test.each([
  [0, true],
  [50_000, false],
])(
  "among %i others a process that waits (with its generator: %s) acts once, selects and times out",
  (bystanders, isKept) => {
    const node = new Node({ index: 0, seed: 1, code: createCode([{ name: "t", functions }]) });
    const said: Term[] = [];
    node.onEmit = (name, data) => said.push([name, data]);
    node.boot(["t", "main", [bystanders]], 0);
    while (node.nextTimeUs() === 0) node.step();
    expect(node.processes().at(-1)?.frame?.generator !== undefined).toBe(isKept);
    for (const message of ["unwanted", "wanted"]) sendFromOutside(node, "called", message, 0);
    while (node.step());
    expect(said).toEqual([
      ["called", "waits"],
      ["forgotten", "waits"],
      ["called", ["wanted", 0]],
      ["forgotten", ["timeout", 1000]],
    ]);
  },
);

test("a hundred timers of one instant come in order, beside a timeout", () => {
  const heard: unknown[] = [];
  function* main(ctx: Context) {
    for (let i = 0; i < 100; i++) {
      ctx.sendAfter(1000, ctx.self, i);
      if (i === 50) ctx.spawn(["t", "wait", ["between"]]);
    }
    for (;;) heard.push(yield* functions.stand());
  }
  const node = new Node({
    index: 0,
    seed: 1,
    code: createCode([{ name: "t", functions: { ...functions, main } }]),
  });
  node.boot(["t", "main", []], 0);
  while (node.step());
  expect(heard).toEqual(Array.from({ length: 100 }, (_, i) => i));
});
