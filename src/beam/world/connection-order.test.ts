import * as fc from "fast-check";
import { expect, test } from "vitest";
import { receive } from "../kernel/index.ts";
import { scriptOf } from "./fault-script.ts";
import { readTraffic } from "./traffic.ts";
import { World } from "./world.ts";

const NODES = [0, 1, 2];
const END_US = 5_000_000;

/** Each node sends the others a beat every 9 ms, and reports what it hears. */
function* main(ctx) {
  ctx.register("main", ctx.self);
  ctx.monitorNodes(true);
  let beats = 0;
  for (let message = "tick"; ; message = yield* receive()) {
    if (message !== "tick") {
      ctx.emit("heard", message);
      continue;
    }
    ctx.sendAfter(9_000, ctx.self, "tick");
    beats++;
    for (const node of NODES)
      if (node !== ctx.node)
        ctx.send({ name: "main", node }, ["beat", ctx.nodeName, ctx.nodeIncarnation, beats]);
  }
}

function play(plan, latencyUs, closesBothEnds, retransmits) {
  const scenario = {
    id: "beats",
    title: "",
    summary: "",
    defaultSpeed: 1,
    nodes: 3,
    schedulers: 1,
    handlerCostUs: 0,
    link: { latencyUs: { kind: "constant", value: latencyUs }, minUs: 1_000, lossPpm: 0, retransmits },
    parameters: [],
    resources: [],
    checkers: [],
    script: scriptOf(plan),
    closesBothEnds,
    code: () => [{ name: "t", functions: { main } }],
    boot: () => ["t", "main", []],
  };
  const world = new World({ scenario, seed: 1, parameters: {}, resources: {} });
  const views = new Map();
  const mistakes = [];
  const gaps = [];
  for (const node of world.nodes)
    node.onEmit = (_, [kind, peer, incarnation, beat]) => {
      const key = `${node.name} ${node.incarnation} ${peer}`;
      const view = views.get(key) ?? { isUp: node.incarnation === 1, incarnation: undefined };
      const isOutOfPlace = view.isUp === (kind === "nodeup");
      const isMixed = kind === "beat" && (view.incarnation ?? incarnation) !== incarnation;
      if (isOutOfPlace || isMixed) mistakes.push(`${node.name} got ${kind} of ${peer} at ${world.nowUs} µs`);
      if (kind === "beat" && view.beat !== undefined && beat !== view.beat + 1)
        gaps.push(`${node.name} got beat ${beat} of ${peer} after ${view.beat}`);
      views.set(key, { isUp: kind !== "nodedown", incarnation, beat });
    };
  world.runUntil(END_US, Number.POSITIVE_INFINITY);
  const viewOf = (node, peer) => views.get(`${node.name} ${node.incarnation} ${peer.name}`);
  return { world, mistakes, gaps, viewOf };
}

const node = fc.constantFrom("n1", "n2", "n3");
const link = fc.constantFrom("n1-n2", "n1>n2", "n2>n1", "n2-n3", "n3>n1");
const action = fc.oneof(
  fc.tuple(fc.constantFrom("crash", "pause"), node).map((words) => words.join(" ")),
  fc.tuple(fc.constantFrom("cut", "clog"), link).map((words) => words.join(" ")),
  link.map((ends) => `disturb ${ends}, delay 40 ms, copies 20%, replay within 300 ms, reordering 100 ms`),
);
// The times gather around those at which faults are noticed, so that notices and faults coincide.
const aroundTick = fc.tuple(fc.constantFrom(0, 980), fc.integer({ min: 1, max: 80 })).map(([a, b]) => a + b);
const line = fc
  .tuple(aroundTick, action, aroundTick)
  .map(([at, text, ms]) => `at ${at} ms: ${text} for ${ms} ms`);

test("a peer's messages arrive only between its nodeup and its nodedown, and flow again after all faults", async () => {
  const plans = fc.array(line, { minLength: 1, maxLength: 7 }).map((lines) => lines.join("\n"));
  await fc.assert(
    fc.property(
      plans,
      fc.constantFrom(1_000, 15_000, 70_000),
      fc.boolean(),
      fc.boolean(),
      (plan, latencyUs, closesBothEnds, retransmits) => {
        const { world, mistakes, viewOf } = play(plan, latencyUs, closesBothEnds, retransmits);
        expect(mistakes).toEqual([]);
        for (const one of world.nodes)
          for (const peer of world.nodes.filter((other) => other !== one))
            expect(viewOf(one, peer)).toMatchObject({ isUp: true, incarnation: peer.incarnation });
        const { sent, duplicated, delivered, lost, underWay } = readTraffic(world);
        expect(sent + duplicated).toBe(delivered + lost + underWay);
      },
    ),
    { numRuns: 300 },
  );
});

test("links that retransmit lose and reorder no message while the connection lasts", async () => {
  const plans = fc.array(
    line.filter((text) => !text.includes("disturb")),
    { minLength: 1, maxLength: 7 },
  );
  await fc.assert(
    fc.property(
      plans,
      fc.constantFrom(1_000, 15_000, 70_000),
      fc.boolean(),
      (lines, latencyUs, closesBothEnds) => {
        expect(play(lines.join("\n"), latencyUs, closesBothEnds, true).gaps).toEqual([]);
      },
    ),
    { numRuns: 300 },
  );
});

test("what a cut holds for a node is lost when that node crashes", () => {
  const { world } = play("at 4.5 s: cut n1>n2\nat 4.99 s: crash n2", 1_000, false, true);
  expect(world.network.peek(0, 1).held).toEqual([]);
});
