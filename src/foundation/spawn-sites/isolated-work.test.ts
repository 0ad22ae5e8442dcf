import { expect, test } from "vitest";
import { type Context, error, type Mfa, type Module, receiveWithin, type Term } from "#beam/kernel/index.ts";
import { supervisor } from "#beam/otp/index.ts";
import { type OtpWorld, otpWorld } from "#testing/testkit/otp-world.ts";
import { flagServerModule, installFlags } from "../feature-flags/index.ts";
import { defineCoordinator, HELPER_MODULES, runIsolated } from "./index.ts";

const LIMIT_US = 50_000;

const jobs: Module = {
  name: "jobs",
  functions: {
    *answer(_ctx: Context, afterUs: number) {
      yield* receiveWithin(afterUs, () => false);
      return afterUs;
    },
    crash: () => error("boom"),
  },
};

const answer = (afterUs: number): Mfa => ["jobs", "answer", [afterUs]];

function worldWith(work: readonly Mfa[], { isSupervised = true, hasSupervisor = true } = {}): OtpWorld {
  const world = otpWorld([flagServerModule, ...HELPER_MODULES, defineCoordinator("batch"), jobs]);
  world.perform(function* (ctx: Context) {
    ctx.trapExit(true);
    installFlags(ctx, { supervised_batch: isSupervised });
    if (hasSupervisor)
      yield* supervisor.startLink(ctx, "helper_supervisor", null, { name: "helper_supervisor" });
    ctx.emit("done", (yield* runIsolated(ctx, { kind: "batch", jobs: work, limitUs: LIMIT_US })) as Term);
    yield* receiveWithin(10 * LIMIT_US, () => false);
    return null;
  });
  world.run(1_000);
  return world;
}

function labelled(world: OtpWorld, prefix: string) {
  return world.node.processes().filter(({ label }) => label.startsWith(prefix));
}

function kill(world: OtpWorld, label: string): void {
  const victim = labelled(world, label).find((process) => process.label === label);
  if (victim === undefined) throw new Error(`no process is labelled ${label}`);
  world.perform((ctx: Context) => {
    ctx.exit(victim.pid, "kill");
    return null;
  });
}

test("each job has an outcome of its own, and no worker is left", () => {
  const world = worldWith([answer(5_000), ["jobs", "crash", []], answer(100 * LIMIT_US)]);
  world.run(2 * LIMIT_US);
  expect(world.told("done")).toEqual([
    [
      ["ok", 5_000],
      ["error", ["crashed", expect.anything()]],
      ["error", "timeout"],
    ],
  ]);
  expect(labelled(world, "batch")).toEqual([]);
});

test.each([
  ["its coordinator is killed", "batch", ["ok", 5_000]],
  ["the supervisor is killed", "helper_supervisor", ["error", "timeout"]],
])("the caller gets an answer when %s", (_, victim, outcome) => {
  const world = worldWith([answer(5_000)]);
  kill(world, victim);
  world.run(2 * LIMIT_US);
  expect(world.told("done")).toEqual([[outcome]]);
  expect(labelled(world, "batch")).toEqual([]);
});

test("without a supervisor the work is refused", () => {
  expect(worldWith([answer(0)], { hasSupervisor: false }).told("done")).toEqual([[["error", "unavailable"]]]);
});

test("the caller of an unsupervised coordinator that dies waits for ever", () => {
  const world = worldWith([answer(5_000)], { isSupervised: false });
  kill(world, "batch");
  world.run(100 * LIMIT_US);
  expect(world.told("done")).toEqual([]);
});
