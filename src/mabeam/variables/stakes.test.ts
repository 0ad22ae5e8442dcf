import { expect, test } from "vitest";
import { contestOf, SPEED_WINS } from "../tuning/testkit/index.ts";
import { countedVotes, isMajority, isWellAttended, verdictByStakes } from "./stakes.ts";

test.each([
  ["six for and four against", "protocol", "++++++----", undefined, "accepted"],
  ["a tie", "protocol", "+++++-----", undefined, "rejected"],
  ["two for, and the others not affected", "protocol", "++00000000", undefined, "accepted"],
  ["nobody affected", "protocol", "0000000000", undefined, "rejected"],
  ["a veto against a majority", "veto", "+++++++++-", undefined, "rejected"],
  ["a veto, whatever the ballots say", "veto", SPEED_WINS, "++++++++++", "rejected"],
  ["harm, whatever the ballots say", "harm", "----------", "++++++++++", "rejected"],
  ["a restored limit against a majority", "limit", "------++++", undefined, "accepted"],
  ["a restored limit whose agents are down", "limit", "------++++", "------....", "accepted"],
  ["a restored limit that three agents lie about", "limit", "------++++", "---------+", "accepted"],
  ["a restored limit that its own agents turn down", "limit", "------++++", "----------", "rejected"],
  ["a repair of an SLO", "slo", "++++++++++", "++++++....", "accepted"],
  ["three liars against", "protocol", SPEED_WINS, "---+++----", "accepted"],
  ["three liars in favour", "protocol", "++++------", "+++++++---", "rejected"],
  ["three liars who claim to be affected", "protocol", "+000000000", "+---000000", "accepted"],
  ["two liars beside two missing ballots", "protocol", SPEED_WINS, "--..++----", "accepted"],
  ["three missing ballots", "protocol", SPEED_WINS, "...+++----", "accepted"],
  ["four missing ballots, which are no consent", "protocol", SPEED_WINS, "....++----", "rejected"],
  ["four missing ballots of the opposition", "protocol", "++++------", "++++--....", "rejected"],
  [
    "four ballots against the evidence, which are a decision",
    "protocol",
    SPEED_WINS,
    "----++----",
    "rejected",
  ],
] as const)("%s", (_, priority, due, cast, verdict) => {
  expect(verdictByStakes(contestOf(priority, due, cast), isMajority)).toBe(verdict);
});

test.each([
  ["+++", "++-", true],
  ["+++", "++.", false],
  ["++++", "+++.", true],
])("with the electors %s and the ballots %s, a vote is well attended: %s", (due, cast, isAttended) => {
  expect(isWellAttended(contestOf("protocol", due, cast))).toBe(isAttended);
});

test("says of each ballot whether it has counted as cast", () => {
  const statuses = (cast: string) =>
    countedVotes(contestOf("protocol", SPEED_WINS, cast)).map(
      ({ status, decision }) => `${status} ${decision}`,
    );
  expect(statuses("-.++++----").slice(0, 3)).toEqual(["corrected accept", "corrected accept", "cast accept"]);
  expect(statuses("..++++--..").filter((one) => one.startsWith("missing"))).toEqual([
    ...["missing abstain", "missing abstain", "missing reject", "missing reject"],
  ]);
});

test.each([1, 10])("an inflated score of %i agents weighs no more than the evidence", (liars) => {
  const contest = contestOf("protocol", SPEED_WINS);
  const votes = contest.votes.map((vote, at) => (at < liars ? { ...vote, score: 1_000 * vote.score } : vote));
  expect(countedVotes({ ...contest, votes }).map(({ score }) => score)).toEqual(
    contest.votes.map(({ score }) => score),
  );
});
