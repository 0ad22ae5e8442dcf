/** Concurrent tests that each start a server and find it by name. They can leak the server, or see another test's. */

import {
  type Blocking,
  type Context,
  exit,
  isTagged,
  type Module,
  type Pid,
  receive,
} from "../../../engine/kernel/index.ts";
import { dynamicSupervisor, type StartResult, start, stopServer } from "../../../engine/otp/index.ts";
import { readCurrent } from "../../foundation/consensus/index.ts";
import { isFlagOn } from "../../foundation/feature-flags/index.ts";
import { lookup, register } from "../../foundation/process-registry/index.ts";
import { FIXTURE } from "./fixture-server.ts";
import { FIXTURE_TESTS } from "./names.ts";
import { concurrently, report } from "./result.ts";

const ROUNDS = 3;
const CONCURRENT_TESTS = 4;
const TIMEOUT_US = 1_000_000;

/** Seeded bug: the tests of a node share one namespace. */
const SHARES_NAMESPACE = "tests_share_namespace";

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
