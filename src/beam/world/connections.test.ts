import { expect, test } from "vitest";
import { receive, receiveWithin } from "../kernel/index.ts";
import { scriptOf } from "./fault-script.ts";
import { World } from "./world.ts";

/** The second node sends the others a message at 990 ms, and they watch it. */
function* main(ctx, greets) {
  ctx.register("main", ctx.self);
  if (ctx.node !== 1) {
    ctx.monitorNodes(true);
    ctx.monitor({ name: "main", node: 1 });
  } else if (ctx.nodeIncarnation === 1) {
    yield* receiveWithin(990_000, () => false);
    for (const node of [0, 2]) ctx.send({ name: "main", node }, ["last", "words"]);
  } else if (greets) ctx.send({ name: "main", node: 0 }, ["first", "words"]);
  for (;;) ctx.emit("heard", yield* receive());
}

/** What the first and the third node hear. */
function heardAfter(plan, latencyUs = 1_000, greets = false) {
  const scenario = {
    id: "watch",
    title: "",
    summary: "",
    defaultSpeed: 1,
    nodes: 3,
    schedulers: 1,
    handlerCostUs: 0,
    link: { latencyUs: { kind: "constant", value: latencyUs }, minUs: 1_000, lossPpm: 0 },
    parameters: [],
    resources: [],
    checkers: [],
    script: scriptOf(plan),
    code: () => [{ name: "t", functions: { main } }],
    boot: () => ["t", "main", [greets]],
  };
  const world = new World({ scenario, seed: 1, parameters: {}, resources: {} });
  const heard = [0, 2].map((node) => {
    const own = [];
    world.nodes[node].onEmit = (...event) => own.push(event.find(Array.isArray));
    return own;
  });
  world.runUntil(3_000_000, 1_000);
  return heard.map((own) => own.map((message) => `${message[0]} ${message.at(-1)}`));
}

const RESTART = ["DOWN noconnection", "nodedown n2", "nodeup n2"];

test.each([1, 29, 30, 40, 50, 60, 500])("peers notice a crash that lasts %i ms", (ms) => {
  const expected = ["last words", ...RESTART];
  expect(heardAfter(`at 1 s: crash n2 for ${ms} ms`)).toEqual([expected, expected]);
});

test("peers notice each of two quick restarts", () => {
  const [heard] = heardAfter("at 1 s: crash n2 for 5 ms\nat 1.03 s: crash n2 for 5 ms");
  expect(heard).toEqual(["last words", ...RESTART, "nodedown n2", "nodeup n2"]);
});

test.each([
  [1, 40_000],
  [500, 80_000],
])("no message arrives after the notice of a crash of %i ms, at a latency of %i µs", (ms, latencyUs) => {
  expect(heardAfter(`at 1 s: crash n2 for ${ms} ms`, latencyUs)).toEqual([RESTART, RESTART]);
});

test.each([1, 500])("a message that is nearly there comes before the notice of a crash of %i ms", (ms) => {
  expect(heardAfter(`at 1 s: crash n2 for ${ms} ms`, 30_000)[0]).toEqual(["last words", ...RESTART]);
});

test.each([5_000, 15_000])("the notice comes between the old and the new messages, at %i µs", (latencyUs) => {
  const [heard] = heardAfter("at 1 s: crash n2 for 1 ms", latencyUs, true);
  expect(heard).toEqual(["last words", "DOWN noconnection", "nodedown n2", "nodeup n2", "first words"]);
});

test("that holds if the link has become faster since the old message", () => {
  const plan = "at 0.9 s: disturb n2 - n1, delay 25 ms for 95 ms\nat 1 s: crash n2 for 1 ms";
  const [heard] = heardAfter(plan, 1_000, true);
  expect(heard).toEqual(["last words", "DOWN noconnection", "nodedown n2", "nodeup n2", "first words"]);
});

test("a paused node gets messages and notices in the order in which they had reached it", () => {
  const [heard] = heardAfter("at 0.98 s: pause n1 for 1 s\nat 1 s: crash n2 for 100 ms", 1_000, true);
  expect(heard).toEqual(["last words", ...RESTART, "first words"]);
});

test("what a clog holds is lost when its sender crashes", () => {
  expect(heardAfter("at 0.9 s: clog n2>n1 for 1 s\nat 1 s: crash n2 for 100 ms")[0]).toEqual(RESTART);
});

test.each([
  "at 1 s: crash n2 for 1 ms\nat 1.03 s: cut n1-n2 for 500 ms",
  "at 1 s: crash n2 for 1 ms\nat 1.1 s: cut n1-n2 for 100 ms\nat 1.9 s: cut n1-n2 for 500 ms",
])("a cut of less than a net tick is not noticed after an earlier fault (%#)", (plan) => {
  expect(heardAfter(plan)[0]).toEqual(["last words", ...RESTART]);
});

test("only the end that hears nothing notices a cut of one direction", () => {
  const heard = heardAfter("at 1 s: cut n2>n1\nat 1 s: cut n3>n2");
  expect(heard).toEqual([["last words", "DOWN noconnection", "nodedown n2"], ["last words"]]);
});

test("a message that is due at the instant of the notice is dropped", () => {
  expect(heardAfter("at 1 s: crash n2 for 500 ms", 60_000)[0]).toEqual(RESTART);
});

test("a crash drops no message of another node", () => {
  expect(heardAfter("at 1 s: crash n3", 80_000)[0]).toEqual(["nodedown n3", "last words"]);
});

test.each(["at 0.96 s: crash n1 for 1 ms", "at 0.01 s: cut n1 - n2 for 100 ms"])(
  "no message follows a notice that an earlier fault brings forward (%s)",
  (earlier) => {
    expect(heardAfter(`${earlier}\nat 1 s: crash n2`, 30_000)[0].at(-1)).toBe("nodedown n2");
  },
);

test("that holds if the crashed node has the lower index of the link", () => {
  const [, heard] = heardAfter("at 0.01 s: cut n2 - n3 for 100 ms\nat 1 s: crash n2", 30_000);
  expect(heard.at(-1)).toBe("nodedown n2");
});
