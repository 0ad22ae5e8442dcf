// Tests of what follows the vote: atomic multi-variable changes, probation and rollback.

import { describe, expect, it } from "vitest";
import { type OpenOptions, VariablesLog } from "#testing/testkit/variables/variables-log.ts";

/** Three agents, and a proposal `p` that they have accepted and that is active. */
function active(options: OpenOptions = {}): VariablesLog {
  const log = new VariablesLog(3);
  log.open("p", options);
  for (const i of [0, 1]) log.vote("p", i);
  log.activate("p");
  return log;
}

describe("several variables in one proposal", () => {
  it("become versions at one log index", () => {
    const log = active({ changes: { rate: 0.03, depth: 5 } });
    expect(log.values()).toEqual({ rate: "0.03 v2", depth: "5 v2" });
    const tokens = Object.values(log.state.variables).map(({ token }) => token);
    expect(tokens).toEqual([log.index, log.index]);
  });

  it("are refused as a whole when one of them does not fit", () => {
    const log = new VariablesLog(3);
    expect(log.open("p", { changes: { rate: 0.03, depth: 50 } })).toEqual([
      "refused",
      "invalid_value",
      "depth must be between 1 and 9; 50 is above",
    ]);
    expect(log.state.proposals).toEqual([]);
  });

  it("wait for nobody else: a proposal on one of them is refused meanwhile", () => {
    const log = new VariablesLog(3);
    log.open("p", { changes: { rate: 0.03, depth: 5 } });
    expect(log.open("q", { changes: { depth: 4 } })).toEqual([
      "refused",
      "proposal_open",
      "proposal 1 on depth is still open",
    ]);
  });

  it("count as applied by an agent that has switched all of them", () => {
    const log = active({ changes: { rate: 0.03, depth: 5 } });
    log.ack(0, { rate: 2 });
    expect(log.proposal("p").acks).toEqual([]);
    log.ack(0, { depth: 2 });
    expect(log.proposal("p").acks).toMatchObject([{ agent: "agent-0" }]);
  });
});

describe("a probation", () => {
  it("lets a change settle when everybody uses it and it has passed, and not before", () => {
    const log = active({ hasProbation: true });
    for (const i of [0, 1, 2]) log.ack(i, { rate: 2 });
    expect(log.proposal("p").state).toBe("active");
    log.endProbation("p", "passed");
    expect(log.proposal("p").state).toBe("settled");
  });

  it("takes a change back when it has failed, and only then", () => {
    const log = active({ hasProbation: true });
    expect(log.rollback("p", "guard")).toEqual([
      "refused",
      "not_permitted",
      "the guard of proposal 1 has no reason to take it back",
    ]);
    log.endProbation("p", "failed");
    expect(log.rollback("p", "guard")).toEqual(["ok", "p"]);
    expect(log.proposal("p").state).toBe("rolled_back");
    expect(log.values()).toEqual({ rate: "0.01 v3", depth: "2 v1" });
  });

  it("does not wait for an agent that is gone or has come back as another", () => {
    const log = active({ hasProbation: true });
    log.down(2);
    log.up(1, 2);
    log.endProbation("p", "passed");
    log.ack(0, { rate: 2 });
    log.ack(1, { rate: 2 }, 2);
    expect(log.proposal("p").state).toBe("settled");
  });
});

describe("a rollback", () => {
  it("brings the value of the version before back as a new version, of all variables together", () => {
    const log = active({ changes: { rate: 0.03, depth: 5 } });
    expect(log.rollback("p")).toEqual(["ok", "p"]);
    expect(log.values()).toEqual({ rate: "0.01 v3", depth: "2 v3" });
    expect(log.state.variables["rate"]?.history.at(-1)).toEqual({
      version: 3,
      value: 0.01,
      index: log.index,
      proposal: "p",
      rollback: { to: 1, reason: "operator" },
      tick: 0,
    });
  });

  it("repeated changes nothing, and is refused once something newer is in force", () => {
    const log = active();
    log.rollback("p");
    const once = log.state;
    expect(log.rollback("p")).toEqual(["ok", "p"]);
    expect(log.state).toBe(once);
    const newer = active();
    newer.open("q", { changes: { rate: 0.05 } });
    for (const i of [0, 1]) newer.vote("q", i);
    newer.activate("q");
    expect(newer.rollback("p")).toEqual(["refused", "stale_version", "rate is at version 3 already"]);
  });

  it("makes proposals against the version it replaces stale", () => {
    const log = active();
    log.open("q", { changes: { rate: 0.05 } });
    log.rollback("p");
    expect(log.proposal("q").state).toBe("stale");
  });

  it("of what is settled leaves that end as it is", () => {
    const log = active();
    for (const i of [0, 1, 2]) log.ack(i, { rate: 2 });
    const settled = log.proposal("p");
    log.rollback("p");
    expect(log.proposal("p")).toBe(settled);
    expect(log.values()["rate"]).toBe("0.01 v3");
  });

  it("is refused for what never became active", () => {
    const log = new VariablesLog(1);
    log.open("p");
    expect(log.rollback("p")[2]).toBe("proposal 1 is open: there is nothing to take back");
  });
});

describe("a frozen variable", () => {
  it("takes no new proposals until it is released, and lets go on what is under way", () => {
    const log = new VariablesLog(1);
    log.open("p");
    log.put({ kind: "freeze", variable: "rate", isFrozen: true });
    log.vote("p", 0);
    log.activate("p");
    expect(log.values()["rate"]).toBe("0.03 v2");
    expect(log.open("q", { changes: { rate: 0.05 } })[1]).toBe("frozen");
    log.put({ kind: "freeze", variable: "rate", isFrozen: false });
    expect(log.open("q", { changes: { rate: 0.05 } })).toEqual(["ok", "q"]);
    expect(log.view).toEqual(log.state);
  });
});
