// @module-tag slow
/** However a change of membership is interrupted, the cluster finds a leader again (dissertation §4.2.2). */

import { describe, expect, it } from "vitest";
import { createPrng, type Prng } from "#beam/base/index.ts";
import { among, Servers } from "#testing/testkit/raft/servers.ts";
import { lastIndexOf } from "./log.ts";
import type { MembershipChange } from "./membership.ts";
import type { Envelope } from "./message.ts";
import { isVoter } from "./quorum.ts";
import type { RaftOptions } from "./raft-config.ts";
import type { RaftState } from "./raft-state.ts";

const BUG = { defects: ["raft_leaving_server_never_campaigns"] } as const;
const TICK_US = 50_000;

function tick(servers: Servers, prng: Prng, passes?: (envelope: Envelope) => boolean): void {
  servers.nowUs += TICK_US;
  for (const id of servers.states.keys()) {
    servers.random = prng.nextBelow(1_000_000);
    servers.give(id, { kind: "tick" });
    servers.deliver(passes);
  }
}

/** After 8 s without faults: the voter that leads and has committed its whole log. */
function settledLeader(servers: Servers, passes?: (envelope: Envelope) => boolean): RaftState | undefined {
  const prng = createPrng(1, "settle");
  for (let i = 0; i < 160; i++) tick(servers, prng, passes);
  return servers.states.find(
    ({ role, commitIndex, durable, configuration, config }) =>
      role.kind === "leader" && commitIndex === lastIndexOf(durable.log) && isVoter(configuration, config.id),
  );
}

describe.each(["removed", "learner"] as const)("a leader that is to become %s", (become) => {
  function alone(options: Partial<RaftOptions> = {}): Servers {
    const servers = new Servers(2, options);
    servers.elect(0);
    servers.give(0, { kind: "reconfigure", changes: [{ server: 0, become }] });
    servers.drop();
    servers.restart(0);
    return servers;
  }

  /** Servers 0 and 1 give way to 3 and 4, and only they get the entry that ends the joint configuration. */
  function joint(options: Partial<RaftOptions> = {}): Servers {
    const servers = new Servers(5, { members: [0, 1, 2], ...options });
    servers.elect(0);
    const leaving = [0, 1].map((server) => ({ server, become }));
    const joining = [3, 4].map((server) => ({ server, become: "voter" }) as const);
    servers.give(0, { kind: "reconfigure", changes: [...leaving, ...joining] });
    servers.deliver(({ to }) => to < 2 || servers.state(0).configuration.outgoing.length > 0);
    servers.restart(0);
    return servers;
  }

  it("campaigns while it alone has the entry, and hands over afterwards", () => {
    expect(settledLeader(alone())?.configuration.voters).toEqual([1]);
    expect(settledLeader(alone(BUG))).toBeUndefined();
  });

  it("campaigns while only leaving servers have the end of a joint configuration", () => {
    expect(settledLeader(joint())?.configuration).toMatchObject({ voters: [2, 3, 4], outgoing: [] });
    expect(settledLeader(joint(BUG))).toBeUndefined();
  });

  it("does not count its own vote", () => {
    const servers = joint();
    servers.elect(0, among(0, 1, 2));
    expect(servers.state(0).role.kind).toBe("pre_candidate");
  });

  it("stops campaigning once it knows that the entry is committed", () => {
    const servers = alone();
    settledLeader(servers);
    expect(servers.give(0, { kind: "campaign" }).messages).toEqual([]);
  });
});

it("a server that has never voted does not campaign on an uncommitted entry that makes it a learner", () => {
  const servers = new Servers(3, { members: [0, 1] });
  servers.elect(0);
  servers.give(0, { kind: "reconfigure", changes: [{ server: 2, become: "learner" }] });
  servers.deliver(among(0, 2));
  expect(servers.state(2).configurationIndex).toBeGreaterThan(servers.state(2).commitIndex);
  expect(servers.give(2, { kind: "campaign" }).messages).toEqual([]);
});

describe("random removals, demotions and joint changes under loss and restarts", () => {
  function recovers(seed: number, options: Partial<RaftOptions>): boolean {
    const prng = createPrng(seed, "membership");
    const size = 2 + prng.nextBelow(4);
    const servers = new Servers(size, options);
    const drawChange = (server: number): MembershipChange => ({
      server,
      become: (["voter", "learner", "removed"] as const)[prng.nextBelow(3)] ?? "voter",
    });
    servers.elect(0);
    for (let i = 0; i < 40; i++) {
      const id = prng.nextBelow(size);
      const changes = Array.from(servers.states.keys())
        .filter(() => prng.nextBelow(2) === 0)
        .map(drawChange);
      servers.give(id, { kind: "reconfigure", changes });
      tick(servers, prng, () => prng.nextBelow(4) > 0);
      if (prng.nextBelow(4) === 0) servers.restart(id);
    }
    return settledLeader(servers) !== undefined;
  }

  const seeds = Array.from({ length: 300 }, (_, i) => i + 1);

  it("always end with a leader", () => {
    expect(seeds.filter((seed) => !recovers(seed, {}))).toEqual([]);
  }, 60_000);

  it("do not when leaving servers never campaign", () => {
    expect(seeds.some((seed) => !recovers(seed, BUG))).toBe(true);
  }, 60_000);
});
