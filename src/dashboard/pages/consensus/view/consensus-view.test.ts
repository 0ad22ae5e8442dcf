// The lists of the Consensus page on real runs: every entry, term and vote.

import { describe, expect, test } from "vitest";
import type { Run } from "#analysis/run/run.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import { createConsensusView } from "./consensus-view.ts";

const read = (run: Run, params = {}) =>
  createConsensusView().render(run, {} as never, { list: "all", ...params }).lists ?? expect.unreachable();
const pass = (run: Run, seconds: number): number =>
  run.advance(run.world.nowUs + 1e6 * seconds, Number.POSITIVE_INFINITY);

function cluster(seconds: number): Run {
  const run = openRun("two-halves", 1, { checks: false });
  pass(run, seconds);
  return run;
}

describe("five servers at rest", () => {
  const run = cluster(2);
  const lists = read(run);
  const leader = lists.servers.find(({ role }) => role === "leader")?.name;

  test("are not listed unless that is asked for", () => {
    expect(createConsensusView().render(run, {} as never, {}).lists).toBeUndefined();
  });

  test("have one leader, which knows how far each follower is", () => {
    const followers = lists.servers.filter(({ role }) => role === "follower");
    expect(followers).toHaveLength(4);
    for (const { progress, lastIndex } of followers) expect(progress?.match).toBeLessThanOrEqual(lastIndex);
    expect(lists.configuration).toContain("quorum is 3 of 5 voters");
  });

  test("list every entry once, page by page", () => {
    const indexes: number[] = [];
    for (let to = lists.last; to >= lists.first; to = read(run, { to }).from - 1)
      indexes.push(...read(run, { to }).entries.map(({ index }) => index));
    expect(lists.last).toBeGreaterThan(lists.entries.length);
    expect(indexes).toEqual(Array.from({ length: lists.last }, (_, place) => lists.last - place));
    expect(read(run, { to: 1 }).entries).toMatchObject([
      { term: 1, text: expect.stringMatching(/^No-op/), isCommitted: true, holders: { length: 5 } },
    ]);
    expect(read(run, { to: 1 }).entries[0]?.committedUs).toBeGreaterThan(0);
  });

  test.each([-3, 1e9, "nonsense"])("list entries that exist when the index %s is asked for", (to) => {
    expect(read(run, { to }).entries.length).toBeGreaterThan(0);
  });

  test("tell who asked for votes, and every answer", () => {
    const { election, terms } = lists;
    expect(terms).toMatchObject([{ term: 1, leader, untilUs: null }]);
    expect(election?.rounds.map(({ kind }) => kind)).toEqual(["pre_vote", "vote"]);
    const ballots = election?.rounds.at(-1)?.ballots ?? [];
    expect(ballots).toHaveLength(5);
    expect(ballots.filter(({ answer }) => answer === "granted").length).toBeGreaterThanOrEqual(3);
  });
});

test("a leader that is cut off is replaced without its vote, and each term keeps its own votes", () => {
  const run = cluster(1);
  const [{ leader: first }] = read(run).terms;
  giveInput(run.world, { kind: "partition", target: "network", group: [first] });
  pass(run, 1);
  const ballotOf = () =>
    read(run)
      .election?.rounds.at(-1)
      ?.ballots.find(({ from }) => from === first);
  const { terms, election, entries } = read(run, {
    to: read(run).servers.find(({ name }) => name === first).lastIndex,
  });
  expect(terms.at(-1)).toMatchObject({ leader: first, untilUs: expect.any(Number) });
  expect(election).toMatchObject({ term: terms[0].term, winner: terms[0].leader });
  expect(entries.filter(({ isConflicting }) => isConflicting)[0]).toMatchObject({
    term: 1,
    holders: [first],
  });
  expect(ballotOf()).toMatchObject({ answer: "none", why: "the link was cut" });
  expect(read(run, { term: 1 }).election).toMatchObject({ term: 1, winner: first });
  // The reason is that of the election's time, whatever has happened to the voter since.
  giveInput(run.world, { kind: "crash_node", target: first });
  pass(run, 0.1);
  expect(ballotOf()?.why).toBe("the link was cut");
});

test("a crashed server is listed as its disk has it", () => {
  const run = cluster(1);
  giveInput(run.world, { kind: "crash_node", target: "n1" });
  pass(run, 0.01);
  expect(read(run).servers[0]).toMatchObject({ role: "unknown", term: 1 });
  expect(read(run, { to: 1 }).entries[0]?.holders).toContain("n1");
});

test("a voter behind a single cut link is said to be so", () => {
  const run = cluster(1);
  const [{ leader }] = read(run).terms;
  const [candidate, voter] = read(run).servers.flatMap(({ name }) => (name === leader ? [] : name));
  giveInput(run.world, { kind: "cut_link", target: `${candidate}-${voter}` });
  pass(run, 0.01);
  giveInput(run.world, { kind: "transfer_leadership", target: candidate });
  pass(run, 0.5);
  const { winner, rounds } = read(run).election;
  expect(winner).toBe(candidate);
  expect(rounds.at(-1)?.ballots.find(({ from }) => from === voter)?.why).toBe("the link was cut");
});

test("the entries of a server that was left behind are judged also after the others have compacted theirs", () => {
  const run = openRun("registers", 3, { checks: false });
  pass(run, 2);
  const old = read(run).servers.find(({ role }) => role === "leader")?.name;
  const serverOf = () => read(run).servers.find(({ name }) => name === old) ?? expect.unreachable();
  giveInput(run.world, { kind: "partition", target: "network", group: [old] });
  pass(run, 10);
  const { commitIndex, lastIndex } = serverOf();
  expect(lastIndex).toBeGreaterThan(commitIndex);
  const { entries } = read(run, { to: lastIndex });
  const open = entries.filter(({ index }) => index > commitIndex);
  expect(
    open.filter(({ index }) => index === lastIndex),
    "the others have compacted it",
  ).toHaveLength(1);
  expect(open.filter(({ isCommitted, isConflicting }) => isCommitted === isConflicting)).toEqual([]);
});

test("a term ends with its leader's crash, and not with a short pause before it", () => {
  const run = cluster(1);
  const [{ leader }] = read(run).terms;
  for (const kind of ["pause_node", "resume_node"]) {
    giveInput(run.world, { kind, target: leader });
    pass(run, 0.01);
  }
  pass(run, 0.5);
  giveInput(run.world, { kind: "crash_node", target: leader });
  pass(run, 0.01);
  expect(read(run).terms).toMatchObject([{ leader, untilUs: run.notes.at(-1)?.record.atUs }]);
});
