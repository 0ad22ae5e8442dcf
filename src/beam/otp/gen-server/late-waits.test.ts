/** Plain callbacks whose side effects are followed by a wait: restoring a checkpoint during that wait repeats no effect. */

import { expect, it } from "vitest";
import { nodeLanes } from "#testing/testkit/node-lanes.ts";
import { lanesToHex } from "../../base/index.ts";
import { armFault } from "../../kernel/fault-points.ts";
import {
  type Context,
  createCode,
  Node,
  receive,
  receiveWithin,
  restoreSnapshot,
  type Term,
  takeSnapshot,
} from "../../kernel/index.ts";
import { cast, defineServer, noreply, OTP_MODULES, start, started, stop } from "../index.ts";

function* linger(ctx: Context, seen: Term) {
  yield* receiveWithin(7, () => false);
  ctx.emit("lingered", [seen, ctx.draw("late")]);
}

const server = defineServer<Term>("server", {
  init: () => started(null, { timeoutUs: 1_000 }),
  handleCast(ctx, [then, draws]: readonly [string, number]) {
    const seen = [ctx.now(), Array.from({ length: draws }, () => ctx.draw("early"))];
    ctx.emit("acted", seen);
    ctx.diskPut("seen", seen);
    if (then === "stops") return stop("normal", seen);
    return then === "continues" ? noreply(seen, { continue: null }) : noreply(seen);
  },
  *handleContinue(ctx, _, seen) {
    yield* linger(ctx, seen);
    return noreply(seen);
  },
  terminate: (ctx, reason, seen) => linger(ctx, [reason, seen]),
});

function* main(ctx: Context, request: Term) {
  yield* start(ctx, "server", null, { name: "server" });
  cast(ctx, "server", request);
  yield* receive();
}

function open(then: string, draws = 3) {
  const code = createCode([...OTP_MODULES, server, { name: "t", functions: { main } }]);
  const node = new Node({ index: 0, seed: 3, code });
  const told: Term[] = [];
  node.onEmit = (event, data) => told.push([event, data]);
  if (then === "finds its disk full") node.disk.become("full", 0, 0);
  if (then === "is made to fail") armFault(node, { module: "server", point: "handler", serial: 0, left: 1 });
  node.boot(["t", "main", [[then, draws]]], 0);
  return { node, told };
}

function finish(node: Node): string {
  while (node.step());
  return lanesToHex(nodeLanes(node));
}

it.each(["stops", "continues", "finds its disk full", "is made to fail"])(
  "one that %s is restored at every event",
  (then) => {
    const [straight, original] = [open(then), open(then)];
    const hash = finish(straight.node);
    expect(straight.told).toContainEqual(["lingered", expect.anything()]);
    while (original.node.step()) {
      const restored = open(then);
      restoreSnapshot(restored.node, takeSnapshot(original.node));
      expect(finish(restored.node)).toBe(hash);
      expect([...original.told, ...restored.told]).toEqual(straight.told);
    }
  },
);

it("one that asks more than is kept is told what to do, but only if it comes to wait", () => {
  expect(() => finish(open("goes on", 2_000).node)).not.toThrow();
  expect(() => finish(open("stops", 2_000).node)).toThrow(/make that callback a generator/);
});
