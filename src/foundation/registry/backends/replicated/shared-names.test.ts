// @module-tag slow

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createPrng, SECOND_US } from "#beam/base/index.ts";
import { type Context, type Node, Pid, receive, type Term } from "#beam/kernel/index.ts";
import { CALM_NETWORK, type NetworkProfile } from "#testing/testkit/raft/cluster.ts";
import { ServiceCluster } from "#testing/testkit/raft/service-cluster.ts";
import {
  lookup,
  PROCESS_REGISTRY,
  REGISTRY_MODULES,
  register,
  registryChild,
  unregister,
  updateMetadata,
} from "../../index.ts";
import {
  KEEPS_LOST_NAME,
  nameViolationOf,
  REPLICATED_BACKEND,
  readSharedNames,
  replicaViolationOf,
  type SharedNames,
} from "./index.ts";
import { bestClaim, type Change, changed, mergeReplica, type Replica } from "./replicas.ts";

const NODES = [0, 1, 2, 3, 4];

/** Functions that tests run as processes. */
const FUNCTIONS = {
  /** Wants a name and keeps it; tells what it was answered, and when it has lost the name. */
  *claim(ctx: Context, key: string) {
    ctx.emit("answer", (yield* register(ctx, { namespace: "prod", key })) as unknown as Term);
    for (;;) ctx.emit("heard", yield* receive());
  },
  *rename(ctx: Context, key: string) {
    ctx.emit("answer", (yield* updateMetadata(ctx, "prod", key, { tier: 2 })) as unknown as Term);
    ctx.emit("answer", (yield* unregister(ctx, "prod", key)) as unknown as Term);
  },
  *find(ctx: Context, key: string) {
    const found = yield* lookup(ctx, "prod", key);
    ctx.emit("found", found.ok ? found.value.pid : found.error);
  },
  // biome-ignore lint/correctness/useYield: a process function that does not wait
  *kill(ctx: Context, pid: Pid) {
    ctx.exit(pid, "kill");
  },
};

class World extends ServiceCluster {
  readonly #views: (SharedNames | undefined)[] = [];

  constructor(options: { seed?: number; network?: NetworkProfile; defects?: readonly string[] } = {}) {
    const modules = [...REGISTRY_MODULES, REPLICATED_BACKEND];
    const children = [registryChild({ backend: "replicated", nodes: NODES })];
    super({ seed: 4, modules, children, intensity: 1_000, functions: FUNCTIONS, ...options });
    for (const node of this.nodes)
      for (const other of NODES) if (other !== node.index) node.connected.add(other);
    this.observer = ({ index }) => {
      const view = this.names(index);
      this.#views[index] = view;
      if (view === undefined) return;
      this.violation ??= nameViolationOf(view) ?? replicaViolationOf(view, (node) => this.#views[node]?.own);
    };
  }

  names(id: number): SharedNames | undefined {
    return this.read(id, PROCESS_REGISTRY, readSharedNames);
  }

  /** Who has the name, as each node has it. */
  holders(key: string): readonly (Pid | undefined)[] {
    return NODES.map((id) => bestClaim(this.names(id)?.present ?? [], ["prod", key])?.entry.pid);
  }
}

describe("replicas", () => {
  const entry = (key: string, serial: number) => ({
    namespace: "prod",
    key,
    pid: new Pid(0, serial, serial),
    metadata: {},
    registeredUs: serial,
    serial,
  });
  const change: fc.Arbitrary<Change> = fc.oneof(
    fc.record({ key: fc.constantFrom("a", "b", "c"), serial: fc.nat(9) }).map(({ key, serial }) => ({
      put: entry(key, serial),
    })),
    fc.constantFrom("a", "b", "c").map((key) => ({ drop: ["prod", key] as const })),
  );
  /** Every version in one writer's history. No other versions can exist. */
  const historyOf = (node: number) =>
    fc.array(change, { minLength: 1, maxLength: 8 }).map((changes) => {
      const history: Replica[] = [{ node, version: [1, 2, 0], entries: [] }];
      for (const one of changes) history.push(changed(history.at(-1) as Replica, one));
      return history;
    });

  it("merge to the same whatever the order and however often (N5)", async () => {
    const heard = fc
      .tuple(historyOf(0), historyOf(1), historyOf(2))
      .map((histories) => histories.flat())
      .chain((all) => fc.tuple(fc.constant(all), fc.shuffledSubarray([...all, ...all])));
    await fc.assert(
      fc.property(heard, ([all, shuffled]) => {
        const merge = (replicas: readonly Replica[]) =>
          replicas.reduce(mergeReplica, [] as readonly Replica[]);
        expect(merge([...shuffled, ...all])).toEqual(merge(all));
        const once = merge(shuffled);
        expect(shuffled.reduce(mergeReplica, once)).toEqual(once);
      }),
    );
  });
});

describe("names of several nodes", { timeout: 60_000 }, () => {
  it("are known at every node, given once, and can be changed from anywhere", () => {
    const world = new World();
    world.pass(SECOND_US);
    world.ask(0, "claim", "a");
    world.pass(100_000);
    world.ask(3, "claim", "a");
    world.ask(2, "find", "a");
    world.pass(100_000);
    const [holder] = world.holders("a");
    expect(new Set(world.holders("a"))).toEqual(new Set([holder]));
    expect(world.told("answer")).toEqual([
      { ok: true, value: "registered" },
      { ok: false, error: ["already_registered", holder] },
    ]);
    expect(world.told("found")).toEqual([holder]);
    world.ask(4, "rename", "a");
    world.pass(100_000);
    expect(world.told("answer").slice(2)).toEqual([
      { ok: true, value: {} },
      { ok: true, value: holder },
    ]);
    expect(world.holders("a")).toEqual(NODES.map(() => undefined));
  });

  it("that a cut has given twice are one holder's again when it heals; the other is told by whom", () => {
    const world = new World();
    world.pass(SECOND_US);
    world.cut([3, 4]);
    world.ask(3, "claim", "a");
    world.pass(10_000);
    world.ask(0, "claim", "a");
    world.pass(2 * SECOND_US);
    const [loser, , , winner] = world.holders("a");
    expect(loser).not.toBe(winner);
    world.heal();
    world.pass(SECOND_US);
    expect(world.holders("a")).toEqual(NODES.map(() => winner));
    expect(world.told("heard")).toEqual([[PROCESS_REGISTRY, "name_lost", "prod", "a", winner]]);
    expect(world.violation).toBeUndefined();
  });

  it("of a node that is lost are free within two seconds, and a server that restarts gets its own back", () => {
    const world = new World();
    world.pass(SECOND_US);
    for (const id of [1, 2]) world.ask(id, "claim", `of-${id}`);
    world.pass(100_000);
    const [holder] = world.holders("of-2");
    world.ask(2, "kill", (world.nodes[2] as Node).names.get(PROCESS_REGISTRY) as Pid);
    world.pass(SECOND_US);
    expect(world.holders("of-2")).toEqual(NODES.map(() => holder));
    world.crash(world.nodes[1] as Node);
    world.pass(2 * SECOND_US);
    expect(world.holders("of-1").filter((pid) => pid !== undefined)).toEqual([]);
  });

  it("survive any storm: afterwards each name has one living holder, the same everywhere, and never none (N6)", () => {
    for (const seed of [1, 2, 3, 4, 5, 6]) {
      const network = { minUs: 500, maxUs: 40_000, lossPpt: 100, duplicatePpt: 100, tailPpt: 10 };
      const world = new World({ seed, network });
      const prng = createPrng(seed, "storm");
      const keys = ["a", "b", "c"];
      world.pass(SECOND_US);
      for (let round = 0; round < 12; round++) {
        for (const key of keys) world.ask(prng.nextBelow(5), "claim", key);
        if (prng.nextBelow(2) === 0) world.cut([prng.nextBelow(5), prng.nextBelow(5)]);
        else world.heal();
        world.pass(200_000 + prng.nextBelow(2 * SECOND_US));
      }
      world.heal();
      world.network = CALM_NETWORK;
      world.pass(2 * SECOND_US);
      for (const key of keys) {
        const holders = new Set(world.holders(key));
        expect([seed, key, holders.size, holders.has(undefined)]).toEqual([seed, key, 1, false]);
      }
      expect([seed, world.violation]).toEqual([seed, undefined]);
    }
  });

  it("a holder that keeps a lost name is found out", () => {
    const world = new World({ defects: [KEEPS_LOST_NAME] });
    world.cut([3, 4]);
    world.pass(SECOND_US);
    for (const id of [0, 3]) world.ask(id, "claim", "a");
    world.pass(SECOND_US);
    world.heal();
    world.pass(SECOND_US);
    expect(world.violation).toMatch(/prod\/a is still held by/);
  });
});
