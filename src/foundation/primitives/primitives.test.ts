// @module-tag slow

import { describe, expect, it } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import {
  type Context,
  type Node,
  pauseNode,
  receiveWithin,
  resumeNode,
  type Term,
  TIMEOUT,
} from "#beam/kernel/index.ts";
import { CALM_NETWORK, type NetworkProfile } from "#testing/testkit/raft/cluster.ts";
import { ServiceCluster } from "#testing/testkit/raft/service-cluster.ts";
import {
  acquireLock,
  awaitBarrier,
  holderViolationOf,
  LOCK_IGNORES_LEASE,
  overstayViolationOf,
  PRIMITIVES,
  type PrimitivesView,
  primitivesChild,
  readPrimitives,
  releaseLock,
} from "./index.ts";
import { PRIMITIVE_MODULES } from "./testkit/modules.ts";

/** Functions that tests run as processes. */
const FUNCTIONS = {
  /** Holds a lock for a while, then gives it back. */
  *lock(ctx: Context, name: string, holdUs: number, timeoutUs: number) {
    const lock = yield* acquireLock(ctx, name, { timeoutUs });
    ctx.emit("got", lock as unknown as Term);
    if (!lock.ok) return;
    const news = yield* receiveWithin(holdUs);
    if (news !== TIMEOUT) ctx.emit("heard", news);
    ctx.emit("released", (yield* releaseLock(ctx, lock.value)) as unknown as Term);
  },
  *try(ctx: Context, name: string) {
    ctx.emit("got", (yield* acquireLock(ctx, name, { isPatient: false })) as unknown as Term);
  },
  *meet(ctx: Context, name: string, parties: number, timeoutUs: number) {
    const met = yield* awaitBarrier(ctx, name, parties, timeoutUs);
    ctx.emit("met", met.ok ? "ok" : met.error);
  },
};

class World extends ServiceCluster {
  constructor(options: { seed?: number; network?: NetworkProfile; defects?: readonly string[] } = {}) {
    const timing = { machine: "primitives_machine" } as object;
    const modules = PRIMITIVE_MODULES;
    const children = [primitivesChild()];
    super({ seed: 6, size: 5, timing, modules, children, intensity: 100, functions: FUNCTIONS, ...options });
    this.observer = (acting) => {
      const views = this.nodes.flatMap((node) => {
        const view = node.up && !node.paused ? this.view(node) : undefined;
        return view === undefined ? [] : [{ view, nowUs: this.nowUs }];
      });
      const own = acting.up ? this.view(acting) : undefined;
      this.violation ??= holderViolationOf(views);
      if (own !== undefined) this.violation ??= overstayViolationOf(own, this.nowUs);
    };
    this.pass(2 * SECOND_US);
  }

  view({ index }: Node): PrimitivesView | undefined {
    return this.read(index, PRIMITIVES, readPrimitives);
  }
}

/** The tokens of all who got the lock, in order. */
function tokensIn(world: World): readonly number[] {
  return (world.told("got") as readonly { ok: boolean; value: { token: number } }[])
    .filter(({ ok }) => ok)
    .map(({ value }) => value.token);
}

describe("a lock", { timeout: 60_000 }, () => {
  it("goes from one to the next under growing tokens, and is held as long as its holder lives and wants", () => {
    const world = new World();
    for (const id of [0, 1, 2, 3, 4]) world.ask(id, "lock", "a", 3 * SECOND_US, 60 * SECOND_US);
    world.pass(SECOND_US);
    world.ask(2, "try", "a");
    world.pass(16 * SECOND_US);
    const tokens = tokensIn(world);
    expect(tokens).toHaveLength(5);
    expect(tokens).toEqual([...tokens].sort((a, b) => a - b));
    expect(world.told("got")).toContainEqual({ ok: false, error: "held" });
    expect(world.told("released")).toEqual(tokens.map((value) => ({ ok: true, value })));
    expect(world.violation).toBeUndefined();
  });

  it("of a lost node is free when its lease is over; who waits in vain is told in time and gets nothing later", () => {
    const world = new World();
    world.ask(0, "lock", "a", 60 * SECOND_US, SECOND_US);
    world.pass(SECOND_US);
    world.ask(1, "lock", "a", 100_000, SECOND_US);
    world.pass(1_100_000);
    expect(world.told("got").at(-1)).toEqual({ ok: false, error: "timeout" });
    world.crash(world.nodes[0] as Node);
    world.ask(2, "lock", "a", 100_000, 10 * SECOND_US);
    world.pass(5 * SECOND_US);
    expect(tokensIn(world)).toHaveLength(2);
    expect(world.violation).toBeUndefined();
  });

  it("is lost by who is cut off before another one gets it, and the loser is told", () => {
    const world = new World();
    world.ask(3, "lock", "a", 60 * SECOND_US, SECOND_US);
    world.pass(SECOND_US);
    world.cut([3]);
    world.ask(1, "lock", "a", SECOND_US, 20 * SECOND_US);
    world.pass(8 * SECOND_US);
    const [token] = tokensIn(world);
    expect(world.told("heard")).toContainEqual([PRIMITIVES, "lock_lost", "a", token]);
    expect(tokensIn(world)).toHaveLength(2);
    expect(world.violation).toBeUndefined();
  });

  it("is believed in too long when the lease is ignored, and that is found", () => {
    const world = new World({ defects: [LOCK_IGNORES_LEASE] });
    world.ask(3, "lock", "a", 60 * SECOND_US, SECOND_US);
    world.pass(SECOND_US);
    world.cut([3]);
    world.pass(4 * SECOND_US);
    expect(world.violation).toMatch(/^L3/);
  });
});

describe("a barrier", { timeout: 60_000 }, () => {
  it("opens for all at once when the last one has come, and each is answered once", () => {
    const world = new World();
    for (const id of [0, 1, 2]) world.ask(id, "meet", "b", 4, 10 * SECOND_US);
    world.pass(3 * SECOND_US);
    expect(world.told("met")).toEqual([]);
    world.ask(4, "meet", "b", 4, 10 * SECOND_US);
    world.pass(SECOND_US);
    expect(world.told("met")).toEqual(["ok", "ok", "ok", "ok"]);
  });

  it("is broken for the others when one gives up, or its node is lost; nobody waits for ever", () => {
    const world = new World();
    world.ask(0, "meet", "b", 3, 30 * SECOND_US);
    world.ask(1, "meet", "b", 3, SECOND_US);
    world.pass(2 * SECOND_US);
    expect([...world.told("met")].sort()).toEqual(["broken", "timeout"]);
    for (const id of [2, 3]) world.ask(id, "meet", "b", 3, 30 * SECOND_US);
    world.pass(SECOND_US);
    world.crash(world.nodes[2] as Node);
    world.pass(5 * SECOND_US);
    expect(world.told("met").slice(2)).toEqual(["broken"]);
  });
});

describe("in a storm", { timeout: 120_000 }, () => {
  it("no lock has two holders, everybody is answered in time, and afterwards nothing is left", () => {
    for (const seed of [1, 2, 3]) {
      const world = new World({ seed });
      world.network = { minUs: 500, maxUs: 30_000, lossPpt: 80, duplicatePpt: 80, tailPpt: 5 };
      let asked = 0;
      for (let round = 0; round < 8; round++) {
        for (const id of [0, 1, 2, 3, 4]) {
          if (world.nodes[id]?.paused === true) continue;
          world.ask(id, "lock", `l${(round + id) % 2}`, 300_000, 2 * SECOND_US);
          asked++;
        }
        const victim = world.nodes[(seed + round) % 5] as Node;
        if (round % 3 === 0) world.cut([victim.index]);
        if (round % 3 === 1) {
          victim.idleUntil(world.nowUs);
          pauseNode(victim, 0);
        }
        world.pass(2_500_000);
        if (victim.paused) resumeNode(victim, world.nowUs, 0);
        world.heal();
      }
      world.network = CALM_NETWORK;
      world.pass(8 * SECOND_US);
      expect([seed, world.told("got").length]).toEqual([seed, asked]);
      expect(world.nodes.flatMap((node) => world.view(node)?.claims ?? [])).toEqual([]);
      expect([seed, world.violation]).toEqual([seed, undefined]);
    }
  });
});
