import { expect, test } from "vitest";
import {
  type Context,
  createCode,
  Node,
  receiveWithin,
  restoreSnapshot,
  type Term,
  takeSnapshot,
} from "./index.ts";

const functions = {
  *main(ctx: Context) {
    for (const name of ["b", "a"]) ctx.register(name, ctx.spawn(["t", "wait", []]));
    const list = (): Term => [ctx.registered().map(({ name }) => name), ctx.processes().length];
    const before = list();
    yield* receiveWithin(2_000);
    ctx.emit("listed", [before, list()]);
  },
  wait: () => receiveWithin(1_000),
};

test("a restored process keeps the names and pids that it listed before it began to wait", () => {
  const node = new Node({ index: 0, seed: 1, code: createCode([{ name: "t", functions }]) });
  const said: Term[] = [];
  node.onEmit = (_name, data) => said.push(data);
  node.boot(["t", "main", []], 0);
  while (node.nextTimeUs() < 2_000) node.step();
  restoreSnapshot(node, takeSnapshot(node));
  while (node.step());
  expect(said).toEqual([
    [
      [["a", "b"], 3],
      [[], 1],
    ],
  ]);
});
