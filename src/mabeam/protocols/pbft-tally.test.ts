// What the replicas and the Raft log accept from a coordinator, for four agents of which one may be faulty.

import { expect, test } from "vitest";
import { sign } from "../pbft/messages.ts";
import { entryOf, subjectOf, tagOf } from "./ballot-tags.ts";
import { endorsementOf, groupOf, refusalIn, verifyingTally, whyUncertified } from "./pbft-tally.ts";

const electorate = ["a", "b", "c", "d"].map((agent) => ({ agent }));
const proposal = { id: "p1", electorate, changes: [{ value: 0.1 }] };
const votes = electorate.map(({ agent }) => ({ agent, decision: "accept", score: 1, reason: "measured" }));
const entries = votes.map(entryOf);

function problemWith(replicas: readonly number[], change = {}): string | undefined {
  const result = endorsementOf("accepted", subjectOf(proposal), entries);
  const certificate = replicas.map((from) => sign(groupOf("g", proposal), from, { kind: "reply", result }));
  const command = { verdict: "accepted", values: [0.1], votes, result: { certificate } };
  return whyUncertified(proposal, { ...command, ...change });
}

test("a verdict takes the replies of f + 1 different replicas", () => {
  expect(problemWith([0, 3])).toBeUndefined();
  for (const replicas of [[0], [0, 0], [0, 4]]) expect(problemWith(replicas)).toContain("it takes 2");
});

test.each([{ verdict: "rejected" }, { values: [0.2] }, { votes: votes.slice(1) }])(
  "the replies do not vouch for a changed conclusion (%#)",
  (change) => expect(problemWith([0, 3], change)).toContain("0 replicas vouch"),
);

test("a coordinator cannot turn an acceptance into a rejection by withholding more than f ballots", () => {
  const tally = verifyingTally({ hasDefect: () => false }, proposal);
  const tagged = entries.map((entry) => ({ ...entry, tag: tagOf(subjectOf(proposal), entry) }));
  expect(tally(null, { votes: tagged.slice(1) }).result).toMatch(/^accepted /);
  expect(refusalIn(tally(null, { votes: tagged.slice(2) }).result)).toBe("too many ballots are missing");
});
