// @module-tag slow
/** Tests every protocol against the guarantees in `protocol.ts`: without faults, with partitions, crashes and a faulty network. */

import { describe, expect, it } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import type { Context } from "#beam/kernel/index.ts";
import { tryCall } from "#beam/otp/index.ts";
import type { NetworkProfile } from "#testing/testkit/raft/cluster.ts";
import { ServiceCluster } from "#testing/testkit/raft/service-cluster.ts";
import { PROTOCOL_NAMES, type ProtocolName, STRICT_PROTOCOLS } from "./protocol-names.ts";
import { REPLICA_MODULES, replicaChild } from "./replica.ts";
import { readReplica } from "./replica-state.ts";

const MEMBERS = [0, 1, 2, 3, 4];

const FUNCTIONS = {
  *buy(ctx: Context, office: string, request: string) {
    const answer = yield* tryCall(ctx, office, ["sell", request], Number.POSITIVE_INFINITY);
    ctx.emit("told", [request, answer.ok ? answer.value : "closed"]);
  },
};

interface Options {
  readonly stock?: number;
  readonly seed?: number;
  readonly network?: NetworkProfile;
  readonly defects?: readonly string[];
}

class Offices extends ServiceCluster {
  readonly protocol: ProtocolName;
  #requests = 0;

  constructor(protocol: ProtocolName, { stock = 40, seed = 7, ...options }: Options = {}) {
    const children = [replicaChild(protocol, { members: MEMBERS, stock })];
    const modules = REPLICA_MODULES;
    super({
      seed,
      size: MEMBERS.length,
      modules,
      children,
      functions: FUNCTIONS,
      intensity: 100,
      ...options,
    });
    this.protocol = protocol;
    this.pass(2 * SECOND_US);
  }

  /** Sends buyers to each of these replicas repeatedly. */
  sell(at: readonly number[], times: number, everyUs: number): void {
    for (let i = 0; i < times; i++) {
      for (const id of at) this.ask(id, "buy", this.protocol, `${id}.${++this.#requests}`);
      this.pass(everyUs);
    }
  }

  answers(verdict: string): number {
    return this.told().filter((one) => (one as readonly string[])[1] === verdict).length;
  }

  known(): readonly (number | undefined)[] {
    return MEMBERS.map((id) => this.read(id, this.protocol, (one) => readReplica(one, this.protocol))?.sold);
  }
}

describe.each(PROTOCOL_NAMES)("%s", (protocol) => {
  const isStrict = STRICT_PROTOCOLS.includes(protocol);

  it("answers everybody once, and all offices know what was sold", () => {
    const world = new Offices(protocol);
    world.sell(MEMBERS, 4, 300_000);
    world.pass(20 * SECOND_US);
    expect(world.answers("sold")).toBe(20);
    expect(new Set(world.told().map((one) => (one as readonly string[])[0])).size).toBe(20);
    const known = new Set(world.known());
    expect(known.size).toBe(1);
    if (protocol !== "last_write_wins") expect(known).toEqual(new Set([20]));
  });

  it("says so when nothing is left", () => {
    const world = new Offices(protocol, { stock: 3 });
    world.sell([0], 5, SECOND_US);
    world.pass(5 * SECOND_US);
    expect([world.answers("sold"), world.answers("sold_out")]).toEqual([3, 2]);
  });

  it("sells alone where there is one office", () => {
    const children = [replicaChild(protocol, { members: [0], stock: 2 })];
    const world = new ServiceCluster({
      seed: 1,
      size: 1,
      modules: REPLICA_MODULES,
      children,
      functions: FUNCTIONS,
    });
    world.pass(2 * SECOND_US);
    for (const request of ["a", "b", "c"]) world.ask(0, "buy", protocol, request);
    world.pass(2 * SECOND_US);
    const verdicts = world.told().map((one) => (one as readonly string[])[1]);
    expect(verdicts).toEqual(["sold", "sold", "sold_out"]);
  });

  it(isStrict ? "never sells too much, whatever happens" : "goes on through whatever happens", () => {
    for (const seed of [1, 2, 3, 4]) {
      const network = { minUs: 500, maxUs: 60_000, lossPpt: 100, duplicatePpt: 100, tailPpt: 20 };
      const world = new Offices(protocol, { seed, network, stock: 30 });
      for (let round = 0; round < 8; round++) {
        world.cut([round % 5, (round + seed) % 5]);
        world.sell(MEMBERS, 2, 200_000);
        world.stop((seed * 3 + round) % 5);
        world.pass(100_000 * (round % 4));
        world.restart((seed * 3 + round) % 5);
        world.cut([round % 5, (round + seed) % 5], false);
      }
      world.pass(20 * SECOND_US);
      world.sell([0], 1, 20 * SECOND_US);
      expect(new Set(world.known()).size).toBe(1);
      if (isStrict) expect(world.answers("sold")).toBeLessThanOrEqual(30);
      else expect(world.answers("sold")).toBeGreaterThan(20);
    }
  });
});

describe("while two of five are cut off", () => {
  const sides = (protocol: ProtocolName) => {
    const world = new Offices(protocol, { stock: 1_000 });
    world.cut([3, 4]);
    world.pass(2 * SECOND_US);
    world.sell(MEMBERS, 5, 300_000);
    world.pass(3 * SECOND_US);
    const sellers = new Set(world.told().map((one) => Number((one as readonly string[])[0]?.[0])));
    world.cut([3, 4], false);
    world.pass(20 * SECOND_US);
    return { sellers: [...sellers].sort(), sold: world.answers("sold"), known: world.known()[0] };
  };

  it("two-phase commit sells nowhere, and everything afterwards", () => {
    expect(sides("two_phase_commit")).toEqual({ sellers: [], sold: 25, known: 25 });
  });

  it.each(["paxos", "raft_log"] as const)("%s sells where the majority is", (protocol) => {
    expect(sides(protocol)).toEqual({ sellers: [0, 1, 2], sold: 25, known: 25 });
  });

  it("counters that merge sell everywhere, and count it all", () => {
    expect(sides("merged_counters")).toEqual({ sellers: MEMBERS, sold: 25, known: 25 });
  });

  it("of two numbers the older one is lost, with all that was sold on its side", () => {
    const { sellers, sold, known } = sides("last_write_wins");
    expect([sellers, sold]).toEqual([MEMBERS, 25]);
    expect(known).toBeLessThan(25);
  });
});

it("two-phase commit: who has said yes to a seller that died is free when that is back", () => {
  const world = new Offices("two_phase_commit");
  world.sell([0], 1, 200);
  world.stop(0);
  world.sell([1], 1, 5 * SECOND_US);
  expect(world.answers("sold")).toBe(0);
  world.restart(0);
  world.pass(2 * SECOND_US);
  expect([world.answers("sold"), ...world.known()]).toEqual([1, 1, 1, 1, 1, 1]);
});
