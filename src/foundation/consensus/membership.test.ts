/** Tests statements from §6 of the Raft paper and from chapters 3 and 4 of the dissertation (D). */

import { describe, expect, it } from "vitest";
import { among, Servers } from "#testing/testkit/raft/servers.ts";
import { lastIndexOf } from "./log.ts";
import { type MembershipChange, refusalOfChange } from "./membership.ts";

/** Five servers; the first three are the cluster, and server 0 leads it. */
function three(): Servers {
  const servers = new Servers(5, { members: [0, 1, 2] });
  servers.elect(0);
  return servers;
}

function change(servers: Servers, ...changes: readonly MembershipChange[]): void {
  servers.give(0, { kind: "reconfigure", changes });
}

const configurationOf = (servers: Servers, id: number) => servers.state(id).configuration;

describe("§6 cluster membership changes", () => {
  it("a server uses the latest configuration in its log, committed or not; one voter more needs no joint one", () => {
    const servers = three();
    change(servers, { server: 3, become: "voter" });
    expect(configurationOf(servers, 0)).toEqual({ voters: [0, 1, 2, 3], outgoing: [], learners: [] });
    expect(servers.state(0).configurationIndex).toBeGreaterThan(servers.state(0).commitIndex);
    servers.deliver();
    expect(configurationOf(servers, 3)).toEqual(configurationOf(servers, 0));
    expect(servers.state(3).commitIndex).toBe(servers.state(0).commitIndex);
  });

  it("agreement in a joint configuration requires separate majorities from both the old and the new one", () => {
    const servers = three();
    change(
      servers,
      { server: 3, become: "voter" },
      { server: 4, become: "voter" },
      { server: 1, become: "removed" },
    );
    expect(configurationOf(servers, 0)).toEqual({ voters: [0, 2, 3, 4], outgoing: [0, 1, 2], learners: [] });
    const { commitIndex } = servers.state(0);
    servers.deliver(among(0, 3, 4));
    expect(servers.state(0).commitIndex, "a majority of the new group alone").toBe(commitIndex);
    servers.pass(100_000);
    servers.deliver();
    expect(configurationOf(servers, 0)).toEqual({ voters: [0, 2, 3, 4], outgoing: [], learners: [] });
    expect(servers.state(0).commitIndex).toBe(lastIndexOf(servers.state(0).durable.log));
  });

  it("a leader that is not part of the new configuration steps down once that is committed", () => {
    const servers = three();
    change(servers, { server: 0, become: "removed" });
    expect(servers.state(0).role.kind).toBe("leader");
    servers.deliver();
    expect(servers.state(0).role.kind).toBe("follower");
    servers.elect(1, among(1, 2));
    expect(servers.state(1).role.kind).toBe("leader");
  });

  it("a new server gets the log without a vote, and counts in no majority", () => {
    const servers = three();
    change(servers, { server: 3, become: "learner" });
    servers.deliver();
    servers.propose(0, "x");
    servers.deliver(among(0, 3));
    expect(lastIndexOf(servers.state(3).durable.log)).toBe(lastIndexOf(servers.state(0).durable.log));
    expect(servers.state(0).commitIndex).toBeLessThan(lastIndexOf(servers.state(0).durable.log));
  });

  it("one change at a time, and none before the leader has committed an entry of its term (D§4.1, corrected)", () => {
    const servers = new Servers(5, { members: [0, 1, 2] });
    const changes = [{ server: 3, become: "voter" }] as const;
    expect(refusalOfChange(servers.state(0), changes)).toBe("not_leader");
    servers.elect(0, ({ message }) => message.kind !== "append");
    expect(refusalOfChange(servers.state(0), changes)).toBe("no_entry_committed");
    servers.pass(100_000);
    servers.deliver();
    expect(refusalOfChange(servers.state(0), changes)).toBeUndefined();
    change(servers, ...changes);
    expect(refusalOfChange(servers.state(0), changes)).toBe("change_under_way");
  });
});

describe("D§3.10 leadership transfer", () => {
  it("the leader brings the other up to date, and that one campaigns without waiting, although all hear a leader", () => {
    const servers = three();
    servers.propose(0, "x");
    servers.drop();
    servers.give(0, { kind: "transfer", to: 2 });
    servers.pass(100_000);
    servers.deliver();
    expect(servers.states.slice(0, 3).map(({ role }) => role.kind)).toEqual([
      "follower",
      "follower",
      "leader",
    ]);
    expect(servers.state(2).durable.term).toBe(2);
  });

  it("a transfer that does not succeed within an election timeout is given up; until then no proposals are taken", () => {
    const servers = three();
    servers.give(0, { kind: "transfer", to: 2 });
    servers.drop();
    const lastIndex = lastIndexOf(servers.state(0).durable.log);
    servers.propose(0, "refused");
    expect(lastIndexOf(servers.state(0).durable.log)).toBe(lastIndex);
    for (let beat = 0; beat < 5; beat++) {
      servers.pass(100_000);
      servers.deliver(among(0, 1));
    }
    servers.propose(0, "taken");
    expect(lastIndexOf(servers.state(0).durable.log)).toBe(lastIndex + 1);
  });
});
