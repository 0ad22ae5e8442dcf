// @module-tag slow
// What may happen while agents vote: one test for each case, named after it.

import { expect, it } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import { Team } from "#testing/testkit/agents/team.ts";
import { VariablesLog } from "#testing/testkit/variables/variables-log.ts";

const RATE = "learning_rate";

/** A team that has a leader and whose agents use version 1. */
function teamOf(nodes: number): Team {
  const team = new Team({ seed: 8, parameters: { nodes } });
  team.run(2 * SECOND_US);
  return team;
}

const history = (team: Team, node: number) => team.rate(node)?.history;

/** Proposes on the leader's node and stops as soon as the proposal of that node is in this state. */
function proposeUntil(team: Team, state: string): number {
  const leader = team.leader();
  team.propose(leader, RATE, 0.01);
  team.runUntil(() => team.newest(leader)?.state === state, team.nowUs + 40 * SECOND_US);
  return leader;
}

/** Expects that all nodes have the same proposals, and that no vote is counted twice. */
function expectOneStory(team: Team): void {
  for (const [i] of team.nodes.entries()) {
    expect(team.view(i)?.proposals).toEqual(team.view(0)?.proposals);
    expect(history(team, i)).toEqual(history(team, 0));
  }
  expect(new Set(team.versionsInUse())).toEqual(new Set([history(team, 0)?.length]));
}

it("proposer on the minority side: one proposal after the heal, however often it was asked for", () => {
  const team = teamOf(3);
  const minority = (team.leader() + 1) % 3;
  team.partition([minority]);
  team.propose(minority, RATE, 0.01);
  team.run(team.nowUs + 5 * SECOND_US);
  expect(team.nodes.map((_, i) => team.view(i)?.proposals.length)).toEqual([0, 0, 0]);
  team.heal();
  team.run(team.nowUs + 4 * SECOND_US);
  expect(team.view(minority)?.proposals).toHaveLength(1);
  expectOneStory(team);
}, 30_000);

it.each([1_000, 15_000, 40_000])(
  "leader isolated after Open, with votes in its log that are not committed (%i µs later): agents vote again",
  (waitUs) => {
    const team = teamOf(3);
    const leader = proposeUntil(team, "open");
    team.run(team.nowUs + waitUs);
    team.partition([leader]);
    team.run(team.nowUs + 4 * SECOND_US);
    const other = (leader + 1) % 3;
    const before = team.newest(other);
    team.heal();
    team.run(team.nowUs + 3 * SECOND_US);
    const votes = team.newest(leader)?.votes ?? [];
    expect(votes.length).toBeGreaterThanOrEqual(2);
    expect(team.newest(leader)?.transitions.slice(0, 2)).toEqual(before?.transitions.slice(0, 2));
    expectOneStory(team);
  },
  30_000,
);

it("half of the agents unreachable: the proposal stays open, and expires without a verdict", () => {
  const log = new VariablesLog(4);
  log.open("p");
  for (const i of [2, 3]) log.down(i);
  for (const i of [0, 1]) log.vote("p", i);
  expect(log.proposal("p").state).toBe("open");
  log.put({ kind: "expire", proposal: "p", term: 2 });
  expect(log.proposal("p").state).toBe("expired");
  expect(log.values()["rate"]).toBe("0.01 v1");
});

it("crash between decision and Activate: the next leader activates, once", () => {
  const team = teamOf(3);
  const leader = proposeUntil(team, "accepted");
  team.crash(leader);
  team.run(team.nowUs + 4 * SECOND_US);
  const other = (leader + 1) % 3;
  expect(history(team, other)?.map(({ version, value }) => [version, value])).toEqual([
    [1, 0.0005],
    [2, 0.01],
  ]);
  team.restart(leader);
  team.run(team.nowUs + 3 * SECOND_US);
  expectOneStory(team);
}, 30_000);

it("crash of an agent between receiving Activate and switching: it starts with the newest version", () => {
  const team = teamOf(3);
  const leader = proposeUntil(team, "active");
  const late = team.versionsInUse().indexOf(1);
  team.kill(late, `agent_0${late + 1}`);
  team.run(team.nowUs + 2 * SECOND_US);
  expect(team.versionsInUse()).toEqual([2, 2, 2]);
  team.runUntil(() => team.newest(leader)?.state !== "active", team.nowUs + 40 * SECOND_US);
  expect(team.newest(leader)?.state).toBe("settled");
}, 30_000);

it("ex-leader or paused agent acts on an old version: refused at the resource", () => {
  const team = teamOf(3);
  const old = team.nodes[0]?.tables.get("agent_states")?.rows.get("agent_01");
  proposeUntil(team, "settled");
  const stored = () => team.nodes[0]?.tables.get("agent_states")?.rows.get("agent_01");
  const before = stored();
  team.tell(0, "agent_states", ["$gen_cast", ["save", old, false]]);
  team.runUntil(() => team.named("agent.save_refused").length === 1, team.nowUs + SECOND_US);
  expect(stored()).toBe(before);
}, 30_000);

it("late vote after decision: recorded as late, no effect", () => {
  const log = new VariablesLog(3);
  log.open("p");
  for (const i of [0, 1]) log.vote("p", i);
  const decided = log.proposal("p");
  log.vote("p", 2, "reject");
  expect(log.proposal("p")).toBe(decided);
  expect(log.state.evidence).toMatchObject([{ kind: "late_vote", agent: "agent-2" }]);
});

it("two proposals on one variable: the second is refused while the first is open, and by its base version after", () => {
  const log = new VariablesLog(1);
  log.open("p");
  expect(log.open("q", { changes: { rate: 0.05 }, baseVersion: 1 })[1]).toBe("proposal_open");
  log.vote("p", 0);
  log.activate("p");
  expect(log.open("q", { changes: { rate: 0.05 }, baseVersion: 1 })[1]).toBe("stale_version");
});

it("agent set changes mid-vote: the open proposal keeps its electorate, the next one has the new", () => {
  const log = new VariablesLog(2);
  log.open("p");
  log.up(2);
  log.down(0);
  expect(log.proposal("p").electorate.map(({ agent }) => agent)).toEqual(["agent-0", "agent-1"]);
  log.put({ kind: "withdraw", proposal: "p", session: "s" });
  log.open("q");
  expect(log.proposal("q").electorate.map(({ agent }) => agent)).toEqual(["agent-1", "agent-2"]);
});

it("partition heals with both sides having proposals: only the majority has decided anything", () => {
  const team = teamOf(5);
  const minority = [0, 1];
  team.partition(minority);
  team.run(team.nowUs + 2 * SECOND_US);
  team.propose(0, RATE, 0.3);
  team.propose(4, RATE, 0.01);
  team.run(team.nowUs + 3 * SECOND_US);
  for (const i of minority) expect(team.newest(i)).toBeUndefined();
  expect(team.newest(4)?.changes).toMatchObject([{ value: 0.01 }]);
  team.heal();
  team.run(team.nowUs + 4 * SECOND_US);
  expectOneStory(team);
}, 30_000);

it("more than half of the servers lost for good: the last version stays readable, changes are not decided", () => {
  const team = teamOf(5);
  proposeUntil(team, "settled");
  for (const i of [0, 1, 2]) team.crash(i);
  team.run(team.nowUs + 2 * SECOND_US);
  team.propose(3, RATE, 0.03);
  team.run(team.nowUs + 12 * SECOND_US);
  expect(history(team, 3)?.at(-1)).toMatchObject({ version: 2, value: 0.01 });
  expect(team.view(3)?.proposals).toHaveLength(1);
  expect(team.versionsInUse()).toEqual([2, 2]);
}, 30_000);
