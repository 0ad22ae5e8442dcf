// @module-tag slow

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { withActor } from "#testing/testkit/manual/actor.ts";
import { type Pranks, pranks, withMonkey } from "#testing/testkit/manual/monkey.ts";
import { pause, takeAll, tell } from "#testing/testkit/manual/play.ts";
import { nodeLanes } from "#testing/testkit/node-lanes.ts";
import {
  type Context,
  EVENT_KIND,
  restoreSnapshot,
  STACK,
  type Term,
  takeSnapshot,
} from "../../kernel/index.ts";
import { serverStateOf } from "../index.ts";

/** The node after the monkey process has run its script, before any virtual time has passed. */
function after(played: Pranks) {
  const node = withMonkey(played);
  while (node.nextTimeUs() === 0) node.step();
  return node;
}

/** The exit reason of the last process that has exited by then. */
function lastReason(played: Pranks): Term {
  const { trace } = after(played);
  const records = Array.from({ length: trace.seq }, (_, i) => trace.read(i + 1));
  return records.findLast((record) => record?.kind === EVENT_KIND.exited)?.payload;
}

test("whatever a behaviour is sent, its node goes on, and the same way when restored after every event", async () => {
  await fc.assert(
    fc.property(pranks, fc.constantFrom(0, 7), (played, costUs) => {
      const [straight, restored] = [withMonkey(played, costUs), withMonkey(played, costUs)];
      while (straight.step());
      while (restored.step()) restoreSnapshot(restored, takeSnapshot(restored));
      expect(nodeLanes(restored)).toEqual(nodeLanes(straight));
    }),
    { numRuns: 400 },
  );
});

test("observers see the state of a server whose idle timeout runs", () => {
  const node = after(["linked", [["cast", ["ret", ["noreply", "idle", { timeoutUs: 15 }]]]]]);
  expect(node.processes().map(serverStateOf)).toContainEqual({ module: "actor", state: "idle" });
});

describe("as observed on OTP 25 and Elixir 1.14", () => {
  test.each<[string, string, Term, Term]>([
    ["one_for_one", "$gen_call", 1, "function_clause"],
    ["one_for_one", "$gen_call", ["x", 1], "function_clause"],
    ["one_for_one", "$gen_call", ["delete_child", 1, 2], "function_clause"],
    ["dynamic", "$gen_call", ["delete_child", 1], "function_clause"],
    ["dynamic", "$gen_call", ["start_child", 1], "function_clause"],
    ["agent", "$gen_call", ["x", 1], "function_clause"],
    ["agent", "cast", 1, "function_clause"],
    ["agent", "$gen_call", ["get", 1], ["badfun", 1]],
    ["linked", "send", ["$gen_call", 1, 2], "function_clause"],
    ["machine", "send", ["system", 1, "get_state"], "function_clause"],
  ])("%s: %s of %j ends it with %j", (victim, how, what, reason) => {
    expect(lastReason([victim, [[how, what]]])).toEqual([reason, STACK]);
  });

  test.each([[["$gen_call"]], [["$gen_cast", 1, 2]], [["system"]], [["system", 1, 2, 3]]])(
    "%j is info",
    (message) => {
      const { told } = withActor(null, (ctx, server) => void ctx.send(server, message));
      expect(told[1]).toEqual(["info", message, 0]);
      expect(lastReason(["machine", [["send", message]]])).toBeUndefined();
    },
  );

  test("a call whose tag is no alias is answered to its pid", () => {
    const { told } = withActor(null, function* (ctx: Context, server) {
      ctx.send(server, ["$gen_call", [ctx.self, "tag"], "x"]);
      yield* pause(1);
      tell(ctx, yield* takeAll());
    });
    expect(told[1]).toEqual([["tag", ["echo", "x", "s0"]]]);
  });

  test.each(["orphan", "machine"])("%s has no parent, and ends of its own exit", (victim) => {
    expect(lastReason([victim, [["its own exit", "why"]]])).toBe("why");
  });
});
