import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { ok } from "#beam/base/index.ts";
import { type Context, error, type Process, Ref, receiveWithin } from "#beam/kernel/index.ts";
import { call, serverStateOf, startLink } from "#beam/otp/index.ts";
import { type OtpWorld, otpWorld } from "#testing/testkit/otp-world.ts";
import { poolModule, withSlot } from "./pool.ts";
import { claimSlot, emptyPool, type PoolConfig, type PoolState, returnSlot } from "./pool-state.ts";

interface PoolReading {
  readonly size: number;
  readonly held: number;
  readonly waiting: number;
}

/** How full a pool is, read without asking it. */
function readPool(process: Process): PoolReading | undefined {
  const server = serverStateOf(process);
  if (server?.module !== poolModule.name) return undefined;
  const { config, held, waiting } = server.state as PoolState;
  return { size: config.size, held: held.length, waiting: waiting.length };
}

const PATIENCE_US = 1_000;

function poolWorld(config: PoolConfig): OtpWorld {
  const world = otpWorld([poolModule]);
  world.perform((ctx) => startLink(ctx, "pool", config, { name: "pool" }) as never);
  return world;
}

/** Starts a process that uses a slot for `workUs` and reports the result. */
function use(world: OtpWorld, name: string, workUs: number): void {
  world.perform(function* (ctx: Context) {
    const result = yield* withSlot(ctx, "pool", PATIENCE_US, function* (slot) {
      yield* receiveWithin(workUs, () => false);
      return ok([name, slot, ctx.now()]);
    });
    ctx.emit("done", result.ok ? result.value : [name, result.error, ctx.now()]);
    return null;
  });
}

function pool(world: OtpWorld) {
  const process = world.node.processes().find((one) => one.label === "pool");
  return process === undefined ? undefined : readPool(process);
}

describe("a pool", () => {
  test("lends its slots, first come, first served", () => {
    const world = poolWorld({ size: 2 });
    for (const name of ["a", "b", "c"]) use(world, name, 100);
    expect(pool(world)).toEqual({ size: 2, held: 2, waiting: 1 });
    world.run(10_000);
    expect(world.told("done")).toEqual([
      ["a", 1, 100],
      ["b", 0, 100],
      ["c", 1, 200],
    ]);
    expect(pool(world)).toEqual({ size: 2, held: 0, waiting: 0 });
  });

  test("tells who has waited too long, and keeps no place for them", () => {
    const world = poolWorld({ size: 1 });
    use(world, "slow", 5_000);
    use(world, "hasty", 100);
    world.run(2_000);
    expect(world.told("done")).toEqual([["hasty", "pool_timeout", PATIENCE_US]]);
    expect(pool(world)).toEqual({ size: 1, held: 1, waiting: 0 });
  });

  const FAILURES = {
    raises: () => error("broken"),
    exits: (ctx: Context) => call(ctx, "nobody", "hello", 100),
    *"kills its own process"(ctx: Context) {
      ctx.exit(ctx.self, "kill");
      return yield* receiveWithin(10, () => false);
    },
  };

  describe.each(Object.entries(FAILURES))("gets the slot back when the work %s", (_, fail) => {
    test.each([true, false])("caught by the caller: %s", (isCaught) => {
      const world = poolWorld({ size: 1 });
      world.perform(function* (ctx: Context) {
        try {
          yield* withSlot(ctx, "pool", PATIENCE_US, function* () {
            yield* receiveWithin(50, () => false);
            yield* fail(ctx);
            return ok(null);
          });
        } catch (raised) {
          if (!isCaught) throw raised;
        }
        yield* receiveWithin(1_000_000, () => false);
        return null;
      });
      use(world, "next", 100);
      world.run(10_000);
      expect(world.told("done")).toEqual([["next", 0, 150]]);
      expect(pool(world)).toEqual({ size: 1, held: 0, waiting: 0 });
    });
  });

  test("loses no slot when a wait times out just as the slot is handed over", () => {
    const world = otpWorld([poolModule], { handlerCostUs: 1 });
    world.perform((ctx) => startLink(ctx, "pool", { size: 1 }, { name: "pool" }) as never);
    world.run(100);
    for (let workUs = PATIENCE_US - 7; workUs <= PATIENCE_US + 7; workUs++) {
      use(world, "holder", workUs);
      use(world, "waiter", 10);
      world.run(world.node.nowUs + 10_000);
    }
    expect(world.told("done")).toHaveLength(30);
    expect(pool(world)).toEqual({ size: 1, held: 0, waiting: 0 });
  });

  test("takes the slot of a holder that dies", () => {
    const world = poolWorld({ size: 1 });
    use(world, "mortal", 5_000);
    use(world, "heir", 100);
    const holder = world.node.processes().find(({ label }) => label === "script 1");
    world.perform((ctx) => {
      ctx.exit(holder?.pid as never, "kill");
      return null;
    });
    world.run(2_000);
    expect(world.told("done")).toEqual([["heir", 0, 100]]);
  });
});

test("every slot is free or held once, and nobody waits beside a free one", async () => {
  const config = fc.record({
    size: fc.integer({ min: 1, max: 4 }),
    overflowMax: fc.integer({ min: 0, max: 2 }),
    order: fc.constantFrom("lifo" as const, "fifo" as const),
  });
  const step = fc.record({ claims: fc.boolean(), which: fc.nat(9) });
  await fc.assert(
    fc.property(config, fc.array(step, { maxLength: 60 }), (pool, steps) => {
      let state = emptyPool(pool);
      const tickets: Ref[] = [];
      for (const { claims, which } of steps) {
        const watch = new Ref(0, 1_000 + tickets.length);
        const ticket = claims ? new Ref(0, tickets.length) : tickets[which % Math.max(1, tickets.length)];
        if (ticket === undefined) continue;
        if (claims) tickets.push(ticket);
        state = (claims ? claimSlot(state, { ticket, watch, owner: null }) : returnSlot(state, ticket)).state;
        const inUse = state.held.map(({ slot }) => slot);
        expect(new Set([...inUse, ...state.free]).size).toBe(inUse.length + state.free.length);
        const own = [...inUse, ...state.free].filter((slot) => slot < pool.size);
        expect(own).toHaveLength(pool.size);
        expect(inUse.length).toBeLessThanOrEqual(pool.size + pool.overflowMax);
        if (state.waiting.length > 0) expect(state.free).toEqual([]);
      }
    }),
  );
});
