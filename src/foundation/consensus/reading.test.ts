/** Tests statements from the Raft dissertation (D) on reads that bypass the log. */

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { among, Servers } from "#testing/testkit/raft/servers.ts";
import type { RaftOptions } from "./raft-config.ts";
import type { ReadyRead } from "./reading.ts";

const MIN_US = 400_000;
const HEARTBEAT_US = 100_000;

class Readers extends Servers {
  readonly ready: ReadyRead[] = [];

  constructor(size: number, options: Partial<RaftOptions> = {}) {
    super(size, options);
    this.onStep = (_, __, effects) => this.ready.push(...effects.ready);
  }

  ask(id: number, isLeased = false, from = id): void {
    this.give(id, { kind: "read", requests: [{ from, id: this.ready.length + 1, isLeased }] });
  }
}

/** Server 0 leads and has committed its first entry and one more. */
function led(size = 3, options: Partial<RaftOptions> = {}): Readers {
  const servers = new Readers(size, options);
  servers.elect(0);
  servers.propose(0, "x");
  servers.deliver();
  servers.nowUs += 1;
  return servers;
}

describe("D§6.4 reading without the log", () => {
  it("the leader answers after a new round of heartbeats to a majority, with its commit index, and writes nothing", () => {
    const servers = led();
    const before = servers.state(0).durable;
    servers.ask(0);
    expect(servers.inTransit.map(({ to, message }) => [to, message.kind])).toEqual([
      [1, "heartbeat"],
      [2, "heartbeat"],
    ]);
    expect(servers.ready).toEqual([]);
    servers.deliver(among(0, 1));
    expect(servers.ready).toEqual([{ from: 0, id: 1, isLeased: false, index: 2, by: "read_index" }]);
    expect(servers.state(0).durable).toBe(before);
  });

  it("an answer to a heartbeat from before the read proves nothing", () => {
    const servers = led();
    servers.pass(HEARTBEAT_US);
    const early = servers.inTransit;
    servers.drop();
    servers.nowUs += 1;
    servers.ask(0);
    servers.drop();
    servers.inTransit = early;
    servers.deliver();
    expect(servers.ready).toEqual([]);
  });

  it("a leader that was replaced without hearing of it answers nobody", () => {
    const servers = led(5);
    const others = among(1, 2, 3, 4);
    servers.elect(1, others);
    servers.propose(1, "y");
    servers.deliver(others);
    expect([0, 1].map((id) => servers.state(id).role.kind)).toEqual(["leader", "leader"]);
    servers.ask(0);
    servers.deliver();
    expect([servers.ready, servers.state(0).role.kind]).toEqual([[], "follower"]);
  });

  it("a new leader has to commit an entry of its term first: the read waits for that entry", () => {
    const servers = led();
    servers.propose(0, "y");
    servers.deliver(({ message }) => message.kind === "append");
    servers.elect(1, among(1, 2));
    const noop = servers.state(1).role.kind === "leader" ? servers.state(1).durable.log.length : 0;
    servers.ask(1);
    servers.deliver(among(1, 2));
    expect(servers.ready[0]?.index).toBe(noop);
  });

  it("a server alone is its own majority", () => {
    const servers = led(1);
    servers.ask(0);
    expect(servers.ready).toHaveLength(1);
  });

  it("learners prove nothing", () => {
    const servers = led(3);
    servers.give(0, { kind: "reconfigure", changes: [{ server: 2, become: "learner" }] });
    servers.deliver();
    servers.nowUs += 1;
    servers.ask(0);
    servers.deliver(among(0, 2));
    expect(servers.ready).toEqual([]);
  });
});

describe("D§6.4.1 leases", () => {
  it("within the shortest election timeout of a round that a majority answered the leader answers at once", () => {
    const servers = led();
    servers.pass(HEARTBEAT_US);
    servers.deliver();
    const sinceUs = servers.nowUs;
    servers.nowUs = sinceUs + Math.floor(MIN_US * 0.98) - 1;
    servers.ask(0, true);
    expect(servers.ready).toMatchObject([{ by: "lease", index: 2 }]);
    servers.nowUs = sinceUs + MIN_US;
    servers.ask(0, true);
    expect(servers.ready).toHaveLength(1);
    servers.deliver();
    expect(servers.ready[1]?.by).toBe("read_index");
  });

  it("a lease is no longer than the shortest election timeout of any server", () => {
    const servers = led(3, { electionTimeoutMinUs: MIN_US, leaseUs: MIN_US / 2 });
    servers.pass(HEARTBEAT_US);
    servers.deliver();
    servers.nowUs += MIN_US / 2;
    servers.ask(0, true);
    expect(servers.ready).toEqual([]);
  });

  it("nobody is elected while a lease runs, not even with the votes of servers that were restarted", () => {
    const servers = led();
    servers.pass(HEARTBEAT_US);
    servers.deliver();
    for (const id of [1, 2]) servers.restart(id);
    servers.give(1, { kind: "campaign" });
    servers.deliver(among(1, 2));
    expect(servers.state(1).role.kind).not.toBe("leader");
  });

  it("handing leadership over ends the lease, even when it comes to nothing", () => {
    const servers = led();
    servers.give(0, { kind: "transfer", to: 1 });
    servers.drop();
    for (let i = 0; i < 6; i++) {
      servers.pass(HEARTBEAT_US);
      servers.deliver(({ message }) => message.kind !== "timeout_now");
    }
    servers.nowUs += 1;
    servers.ask(0, true);
    expect([servers.state(0).role.kind, servers.ready]).toEqual(["leader", []]);
  });

  /** Runs clocks at the given rates for a few heartbeats, and returns whether a lease read is then answered at once. */
  function isLeased(ratesPpm: readonly number[], tripUs: number): boolean {
    const servers = led(3);
    const startUs = servers.nowUs;
    const clockOf = (id: number, atUs: number): number =>
      startUs + Math.floor(((atUs - startUs) * (1_000_000 + (ratesPpm[id] ?? 0))) / 1_000_000);
    for (let trueUs = startUs; trueUs <= startUs + 3_000_000; trueUs += HEARTBEAT_US) {
      servers.nowUs = clockOf(0, trueUs);
      servers.give(0, { kind: "tick" });
      const beats = servers.inTransit;
      servers.drop();
      for (const { to, message } of beats) {
        servers.nowUs = clockOf(to, trueUs + tripUs);
        servers.give(to, { kind: "message", message });
      }
      servers.nowUs = clockOf(0, trueUs + 2 * tripUs);
      servers.deliver();
    }
    servers.ask(0, true);
    return servers.ready.length === 1;
  }

  it("clocks within the bound never end a lease, however long messages take", async () => {
    const rate = fc.integer({ min: -10_000, max: 10_000 });
    await fc.assert(
      fc.property(fc.tuple(rate, rate, rate), fc.integer({ min: 1, max: 49_000 }), (rates, tripUs) => {
        expect(isLeased(rates, tripUs)).toBe(true);
      }),
      { numRuns: 50 },
    );
  });

  it("a majority of clocks that run otherwise ends it; one of three does not", () => {
    expect(isLeased([0, 200_000, 200_000], 5_000)).toBe(false);
    expect(isLeased([0, -200_000, -200_000], 5_000)).toBe(false);
    expect(isLeased([300_000, 0, 0], 5_000)).toBe(false);
    expect(isLeased([0, 0, 200_000], 5_000)).toBe(true);
  });
});
