import { describe, expect, it } from "vitest";
import { type Context, type Node, receive, restoreSnapshot, takeSnapshot } from "#beam/kernel/index.ts";
import type { NetworkProfile } from "#testing/testkit/raft/cluster.ts";
import { ServiceCluster } from "#testing/testkit/raft/service-cluster.ts";
import { type DetectorPolicy, phiPolicy } from "./detector.ts";
import { type DetectorView, readDetector, subscribeSuspicions } from "./detector-client.ts";
import { detectorChild, FAILURE_DETECTOR, failureDetectorModule } from "./detector-server.ts";
import { detectorViolationOf } from "./detector-violation.ts";
import { DETECTOR_EVENTS } from "./events.ts";
import { DETECTOR_BUGS } from "./peer.ts";

const BEAT_US = 100_000;
const FIXED: DetectorPolicy = { kind: "fixed", timeoutUs: 350_000 };

/** Functions that tests run as processes. */
const FUNCTIONS = {
  *listen(ctx: Context) {
    subscribeSuspicions(ctx);
    for (;;) ctx.emit("told", yield* receive());
  },
};

class World extends ServiceCluster {
  constructor(
    policy: DetectorPolicy = FIXED,
    options: { defects?: readonly string[]; network?: NetworkProfile } = {},
  ) {
    const children = [detectorChild({ peers: [0, 1, 2], heartbeatUs: BEAT_US, policy })];
    super({ seed: 5, size: 3, modules: [failureDetectorModule], children, functions: FUNCTIONS, ...options });
    const views: (DetectorView | undefined)[] = [];
    this.observer = (node) => {
      const view = this.view(node.index);
      const before = views[node.index];
      if (view !== undefined && before !== undefined) this.violation ??= detectorViolationOf(before, view);
      views[node.index] = view;
    };
  }

  view(id: number): DetectorView | undefined {
    return this.read(id, FAILURE_DETECTOR, readDetector);
  }

  suspects(id: number): readonly number[] {
    const view = this.view(id);
    return (view?.peers ?? []).filter((peer) => peer.isSuspected).map(({ node }) => node);
  }
}

const POLICIES: readonly (readonly [string, DetectorPolicy])[] = [
  ["fixed", FIXED],
  ["phi", phiPolicy(BEAT_US)],
];

describe.each(POLICIES)("a detector with a %s policy", (_name, policy) => {
  it("suspects nobody in a healthy network", () => {
    const world = new World(policy);
    world.run(5_000_000);
    expect(world.told("detector.suspected")).toEqual([]);
    expect(world.view(0)?.peers.map(({ heartbeats }) => heartbeats > 40)).toEqual([true, true]);
  });

  it("suspects a crashed node on all others within a second, and trusts it again when it is back", () => {
    const world = new World(policy);
    world.run(2_000_000);
    world.crash(world.nodes[2] as Node);
    world.run(3_000_000);
    expect([world.suspects(0), world.suspects(1)]).toEqual([[2], [2]]);
    world.restart(2);
    world.run(3_100_000);
    expect([world.suspects(0), world.suspects(1), world.suspects(2)]).toEqual([[], [], []]);
  });

  it("suspects both ways across a cut and forgets it after the cut", () => {
    const world = new World(policy);
    world.run(1_000_000);
    world.cut([0]);
    world.run(2_500_000);
    expect([world.suspects(0), world.suspects(1)]).toEqual([[1, 2], [0]]);
    world.cut([0], false);
    world.run(2_700_000);
    expect([world.suspects(0), world.suspects(1)]).toEqual([[], []]);
  });

  it("counts no heartbeat twice and none that was overtaken, whatever the network does", () => {
    const network = { minUs: 500, maxUs: 90_000, lossPpt: 100, duplicatePpt: 400, tailPpt: 50 };
    const world = new World(policy, { network });
    world.run(20_000_000);
    expect(world.violation).toBeUndefined();
  });

  it("goes on from a snapshot as it would have without", () => {
    const straight = new World(policy);
    const cut = new World(policy);
    for (const world of [straight, cut]) world.cut([1]);
    for (const atUs of [1, 99_999, 300_000, 300_700, 1_234_567]) {
      cut.run(atUs);
      for (const node of cut.nodes) restoreSnapshot(node, takeSnapshot(node));
    }
    for (const world of [straight, cut]) world.run(3_000_000);
    expect(cut.hash()).toBe(straight.hash());
  });
});

describe("subscribeSuspicions", () => {
  it("tells how things stand first, then every change in order", () => {
    const world = new World();
    world.cut([2]);
    world.run(1_000_000);
    world.ask(0, "listen");
    world.run(1_500_000);
    world.heal();
    world.run(2_000_000);
    world.crash(world.nodes[1] as Node);
    world.run(3_000_000);
    expect(world.told("told")).toEqual([
      [FAILURE_DETECTOR, "state", [2]],
      [FAILURE_DETECTOR, "trust", 2],
      [FAILURE_DETECTOR, "suspect", 1],
    ]);
  });
});

describe("events", () => {
  it("are all declared and carry what they declare", () => {
    const world = new World();
    world.run(1_000_000);
    world.crash(world.nodes[2] as Node);
    world.run(2_000_000);
    world.restart(2);
    world.run(3_000_000);
    const events = world.log.filter(({ event }) => event.startsWith("detector."));
    expect(new Set(events.map(({ event }) => event))).toEqual(new Set(Object.keys(DETECTOR_EVENTS)));
    for (const { event, data } of events) {
      const spec = DETECTOR_EVENTS[event as keyof typeof DETECTOR_EVENTS];
      expect(Object.keys(data as object).sort()).toEqual([...spec.measurements].sort());
    }
  });
});

describe("planted seeded bugs", () => {
  const WILD = { minUs: 500, maxUs: 30_000, lossPpt: 50, duplicatePpt: 300, tailPpt: 20 };

  it.each(DETECTOR_BUGS)("%s is found by the invariant", (seededBug) => {
    const world = new World(phiPolicy(BEAT_US), { defects: [seededBug], network: WILD });
    world.run(2_000_000);
    world.cut([2]);
    world.run(4_000_000);
    world.heal();
    world.run(6_000_000);
    expect(world.violation).toBeDefined();
  });
});
