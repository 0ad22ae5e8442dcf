import fc from "fast-check";
import { expect, test } from "vitest";
import { type Context, createCode, enterLoop, exit, Node, receive, type Term } from "./index.ts";
import { nodeLanes } from "./state-digest.ts";

const functions = {
  /** Ends at the `last` answer of its echo, and leaves the others under way. */
  *main(ctx: Context, timers: number, last: number) {
    const echo = ctx.spawn(["t", "echo", []]);
    for (let i = 0; i < 3; i++) ctx.send(echo, i);
    for (let i = 0; i < timers; i++) ctx.sendAfter(10 * (i % 2), echo, i);
    for (let i = 0; i < last; i++) yield* receive();
    exit("enough");
  },
  echo: () => enterLoop("t", 0),
};

function handle(ctx: Context, heard: number, message: Term): Term {
  ctx.send(ctx.parent() ?? ctx.self, message);
  return heard + 1;
}

function booted(timers: number, last: number, handlerCostUs = 0): Node {
  const code = createCode([{ name: "t", functions, loop: { name: "t", handle } }]);
  const node = new Node({ index: 0, seed: 1, code, handlerCostUs });
  node.boot(["t", "main", [timers, last]], 0);
  return node;
}

test("a run of events is as many steps, all of one instant, and none after the node has come to halt", () => {
  const eventsMax = fc.integer({ min: 1, max: 20 });
  fc.assert(
    fc.property(fc.nat(90), fc.nat(100), fc.nat(1), eventsMax, (timers, last, costUs, most) => {
      const [node, twin] = [booted(timers, last, costUs), booted(timers, last, costUs)];
      while (!node.halting && node.nextTimeUs() < Number.POSITIVE_INFINITY) {
        const events = node.run(most);
        expect(events > 0 && events <= most).toBe(true);
        for (let i = 0; i < events; i++)
          expect([twin.halting, twin.step(), twin.nowUs]).toEqual([false, true, node.nowUs]);
        expect(nodeLanes(node)).toEqual(nodeLanes(twin));
      }
    }),
  );
});

test("what follows without a wait is done at one go; then there is nothing", () => {
  const node = booted(0, 100);
  expect(node.run(1000)).toBeGreaterThan(6);
  expect(node.run(1000)).toBe(0);
});
