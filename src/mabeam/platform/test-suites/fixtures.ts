/** Concurrent tests that each start a server and find it by name. They can leak the server, or see another test's. */

import {
  type Blocking,
  type Context,
  exit,
  isTagged,
  type Module,
  type Pid,
  receive,
} from "#beam/kernel/index.ts";
import {
  defineServer,
  dynamicSupervisor,
  noreply,
  type StartResult,
  start,
  started,
  stopServer,
} from "#beam/otp/index.ts";
import { readCurrent, subscribe } from "#foundation/consensus/index.ts";
import { isFlagOn } from "#foundation/feature-flags/index.ts";
import { lookup, register } from "#foundation/registry/index.ts";
import { concurrently, report } from "./result.ts";

const FIXTURE = "test_fixture";
const FIXTURE_TESTS = "fixture_tests";
const ROUNDS = 3;
const CONCURRENT_TESTS = 4;
const TICK_US = 250_000;
const TIMEOUT_US = 1_000_000;

/** Seeded bug: each server starts a process without a link or a name, which never ends. */
const LEAKS_PROCESS = "fixture_leaks_process";
/** Seeded bug: the tests of a node share one namespace. */
const SHARES_NAMESPACE = "tests_share_namespace";

/** Holds what a typical server holds: a timer and a subscription. */
export const fixtureServer: Module = defineServer<null>(FIXTURE, {
  init(ctx) {
    subscribe(ctx, [FIXTURE]);
    if (ctx.hasDefect(LEAKS_PROCESS)) ctx.spawn([FIXTURE_TESTS, "idle", []]);
    ctx.sendAfter(TICK_US, ctx.self, "tick");
    return started(null);
  },
  handleInfo(ctx, message, state) {
    if (message === "tick") ctx.sendAfter(TICK_US, ctx.self, "tick");
    return noreply(state);
  },
});

export function pidOf(result: StartResult): Pid {
  return isTagged(result, "ok") ? (result[1] as Pid) : exit(["start_failed", result]);
}

/** Under the supervisor, as ExUnit's `start_supervised!` does. */
export function* startFixture(ctx: Context, supervisor: Pid): Blocking<Pid> {
  const child = {
    id: FIXTURE,
    start: ["gen_server", "start_link", [FIXTURE, null, {}]],
    restart: "temporary",
  } as const;
  return pidOf(yield* dynamicSupervisor.startChild(ctx, supervisor, child));
}

function* findsOwnServer(ctx: Context): Blocking<"own" | "foreign" | "none"> {
  const supervisor = isFlagOn(ctx, "supervised_test_processes")
    ? pidOf(yield* dynamicSupervisor.startLink(ctx))
    : undefined;
  const pid =
    supervisor === undefined ? pidOf(yield* start(ctx, FIXTURE, null)) : yield* startFixture(ctx, supervisor);
  const owner = ctx.hasDefect(SHARES_NAMESPACE) ? ctx.nodeName : ctx.self.toString();
  const namespace = isFlagOn(ctx, "isolated_tests") ? `test ${owner}` : "test";
  yield* register(ctx, { namespace, key: "server", pid });
  yield* readCurrent(ctx, { by: "read_index", timeoutUs: TIMEOUT_US });
  const found = yield* lookup(ctx, namespace, "server");
  if (supervisor !== undefined) yield* stopServer(ctx, supervisor);
  if (!found.ok) return "none";
  return found.value.pid === pid ? "own" : "foreign";
}

function* fixture(ctx: Context): Blocking<undefined> {
  const tests = Array.from(
    { length: CONCURRENT_TESTS },
    () => [FIXTURE_TESTS, "findsOwnServer", []] as const,
  );
  const found: string[] = [];
  for (let round = 0; round < ROUNDS; round++) found.push(...(yield* concurrently<string>(ctx, tests)));
  const failures = found.filter((one) => one !== "own").length;
  const foreignServers = found.filter((one) => one === "foreign").length;
  report(ctx, {
    test: "A test finds its own server",
    verdict: failures === 0 ? "passed" : "failed",
    figures: { runs: found.length, failures, foreignServers },
  });
}

export const fixtureTests: Module = {
  name: FIXTURE_TESTS,
  functions: { fixture, findsOwnServer, idle: () => receive() },
};
