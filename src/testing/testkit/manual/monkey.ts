/**
 * A fuzz fixture: one process of every behaviour receives valid, system, exit and malformed messages in any order. The processes
 * may die; their node must not.
 */

import * as fc from "fast-check";
import { type Blocking, type Context, createCode, Node, type Term } from "#beam/kernel/index.ts";
import {
  agent,
  defineStatem,
  defineSupervisor,
  dynamicSupervisor,
  genStatem,
  keepStateAndData,
  OTP_MODULES,
  start,
  startedIn,
  startLink,
  startRegistry,
  supervisor,
  taskSupervisor,
} from "#beam/otp/index.ts";
import { actor } from "./actor.ts";
import { pause } from "./play.ts";

const STRATEGIES = ["one_for_one", "one_for_all", "simple_one_for_one"] as const;
const NAMES = [
  "linked",
  "orphan",
  "machine",
  "agent",
  "dynamic",
  "tasks",
  "names",
  "names.PIDPartition0",
  ...STRATEGIES,
];
const CHILD = { id: 1, start: ["gen_server", "start_link", ["actor", ["trap"]]], shutdown: 1 } as const;

const nonsense = fc.constantFrom<Term>(
  null,
  undefined,
  1,
  "x",
  [],
  [1],
  ["x", "y"],
  {},
  ["t", "one", []],
  CHILD,
);
const then = fc.constantFrom<Term>({ timeoutUs: 15 }, { continue: "on" }, "hibernate");
const reason = fc.constantFrom<Term>(
  "normal",
  "shutdown",
  "boom",
  ["slow", 15],
  ["crash", "x"],
  ["throw", "x"],
);
const result = fc.oneof(
  fc.tuple(fc.constant("noreply"), nonsense, fc.oneof(then, nonsense)),
  fc.tuple(fc.constant("reply"), nonsense, nonsense, then),
  fc.tuple(fc.constant("stop"), reason, nonsense),
);
const tagged = (...tags: readonly string[]) =>
  fc
    .tuple(fc.constantFrom(...tags), fc.array(nonsense, { maxLength: 3 }))
    .map(([tag, rest]) => [tag, ...rest]);
const request = fc.oneof(
  nonsense,
  fc.tuple(fc.constantFrom("ret", "throw"), result),
  fc.constantFrom("which_children", "count_children"),
  tagged(
    "start_child",
    "terminate_child",
    "restart_child",
    "delete_child",
    "try_again_restart",
    "get",
    "update",
    "cast",
  ),
);
const system = fc.oneof(
  fc.constantFrom("suspend", "resume", "get_state", "get_status"),
  fc.tuple(fc.constant("terminate"), reason),
  nonsense,
);

const prank = fc.oneof(
  fc.tuple(fc.constantFrom("$gen_call", "cast", "send"), request),
  fc.tuple(fc.constant("system"), system),
  fc.tuple(fc.constantFrom("exit", "its own exit", "a stranger's exit"), reason),
  fc.tuple(fc.constant("send"), tagged("$gen_call", "$gen_cast", "system", "EXIT", "DOWN", "timeout")),
  fc.constant(["wait", null] as const),
);

export type Pranks = readonly [victim: string, pranks: readonly (readonly [how: string, what: Term])[]];

export const pranks: fc.Arbitrary<Pranks> = fc.tuple(
  fc.constantFrom(...NAMES),
  fc.array(prank, { maxLength: 8 }),
);

function* main(ctx: Context, [victim, all]: Pranks): Blocking<undefined> {
  ctx.trapExit(true);
  yield* startAll(ctx);
  for (const [how, what] of all) {
    const pid = ctx.whereis(victim);
    if (pid === undefined || how === "wait") yield* pause(10);
    else if (how === "send") ctx.send(pid, what);
    else if (how === "cast") ctx.cast(pid, what);
    else if (how === "exit") ctx.exit(pid, what);
    else if (how === "a stranger's exit") ctx.spawn(["t", "knock", [pid, what]]);
    else if (how === "its own exit") ctx.send(pid, ["EXIT", pid, what]);
    else ctx.request(pid, how, what);
  }
  yield* pause(100);
  return undefined;
}

function* startAll(ctx: Context): Blocking<void> {
  yield* startLink(ctx, "actor", ["trap"], { name: "linked" });
  yield* start(ctx, "actor", ["trap"], { name: "orphan" });
  yield* genStatem.start(ctx, "machine", null, { name: "machine" });
  yield* agent.startLink(ctx, ["t", "one", []], { name: "agent" });
  yield* dynamicSupervisor.startLink(ctx, { name: "dynamic" });
  yield* taskSupervisor.startLink(ctx, { name: "tasks" });
  yield* startRegistry(ctx, { name: "names", keys: "unique" });
  for (const name of STRATEGIES) yield* supervisor.startLink(ctx, "keeper", name, { name });
}

const code = createCode([
  ...OTP_MODULES,
  actor,
  { name: "t", functions: { main, one: () => 1, knock: (ctx, pid, why) => ctx.exit(pid, why) } },
  defineSupervisor("keeper", (_ctx, strategy) => ["ok", [{ strategy }, [CHILD]]]),
  defineStatem("machine", {
    callbackMode: "handle_event_function",
    init: (ctx) => startedIn("on", ctx.trapExit(true)),
    handleEvent: (_ctx, type) =>
      keepStateAndData(Array.isArray(type) && type[0] === "call" ? [["reply", type[1], "ok"]] : []),
  }),
]);

/** Boots a node on which the fuzzer is about to start. */
export function withMonkey(played: Pranks, handlerCostUs = 0): Node {
  const node = new Node({ index: 0, seed: 1, code, handlerCostUs });
  node.boot(["t", "main", [played]], 0);
  return node;
}
