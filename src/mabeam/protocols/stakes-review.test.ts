import { expect, test } from "vitest";
import { err } from "#beam/base/index.ts";
import { contestOf, SPEED_WINS } from "../tuning/testkit/index.ts";
import { withStakesReview } from "./stakes-review.ts";

const agents = (...numbers: readonly number[]) => numbers.map((at) => `a${at}`);
const weighted = (...weights: readonly number[]) => ({
  protocol: "weighted",
  weights: weights.map((weight, at) => ({ agent: `a${at}`, weight })),
});

const RESULTS = {
  weighted: weighted(...Array(10).fill(1)),
  pbft: { protocol: "pbft", quorum: 7, tolerated: 3 },
  hierarchical: {
    protocol: "hierarchical",
    clusters: [agents(0, 1, 2, 3), agents(4, 5, 6), agents(7, 8, 9)],
  },
  refinement: { protocol: "refinement" },
  negotiation: { protocol: "negotiation", offers: [{ values: [4], accepts: 0, objectors: [] }] },
  auction: { protocol: "auction", bids: [] },
};

/** The session's own verdict is nonsense, so that a test can tell that the log has replaced it. */
function review(result, contest, inner = undefined) {
  return withStakesReview(inner)(
    contest,
    { verdict: "unreviewed", votes: contest.votes, result },
    () => false,
  );
}

const verdictOf = (result, contest) => review(result, contest).value.verdict;

test.each([
  ["weighted", SPEED_WINS, "accepted"],
  ["weighted", "+++++-----", "rejected"],
  ["pbft", SPEED_WINS, "rejected"],
  ["pbft", "+++++++---", "accepted"],
  ["pbft", "+++-000000", "accepted"],
  ["pbft", "+++--00000", "rejected"],
  ["hierarchical", SPEED_WINS, "accepted"],
  // Six agents are in favour, but win only one cluster of three agents.
  ["hierarchical", "++--++++--", "rejected"],
  ["hierarchical", "----++-++-", "accepted"],
  ["hierarchical", "0000+00000", "accepted"],
  ["refinement", SPEED_WINS, "accepted"],
  ["refinement", "++++------", "rejected"],
  ["negotiation", "+++++++++-", "rejected"],
  ["negotiation", "+000000000", "accepted"],
  ["auction", SPEED_WINS, "accepted"],
  ["auction", "+++++-----", "rejected"],
])("under %s, the votes %s are %s", (protocol, due, verdict) => {
  expect(verdictOf(RESULTS[protocol], contestOf("protocol", due))).toBe(verdict);
});

test.each(Object.keys(RESULTS))("%s keeps the order of priority, and ignores two liars", (protocol) => {
  const verdict = (...given: Parameters<typeof contestOf>) =>
    verdictOf(RESULTS[protocol], contestOf(...given));
  expect(verdict("veto", "+++++++++-", "++++++++++", { gain: 900, loss: 1 })).toBe("rejected");
  expect(verdict("limit", "---------+", undefined, { gain: 1, loss: 900 })).toBe("accepted");
  expect(verdict("slo", "++++++++++", "--++++++++")).toBe("accepted");
  expect(verdict("protocol", "0000000000", "++00000000")).toBe("rejected");
  expect(verdict("protocol", "+000000000", "+--0000000")).toBe("accepted");
  expect(verdict("protocol", "++++------", "++++++----")).toBe("rejected");
});

test("weighted counts weights, but not those that liars claim", () => {
  const heavy = weighted(1, 1, 1, 1, 1, 1, 1, 1, 9, 9);
  expect(verdictOf(heavy, contestOf("protocol", SPEED_WINS))).toBe("rejected");
  expect(verdictOf(heavy, contestOf("protocol", SPEED_WINS, "++++++--++"))).toBe("accepted");
});

test("an auction weighs gains against losses, and records the bids that have counted", () => {
  const outcome = (due: string, cast: string, gain: number) =>
    review(RESULTS.auction, contestOf("protocol", due, cast, { gain, loss: 100 })).value;
  expect(outcome(SPEED_WINS, SPEED_WINS, 60).verdict).toBe("rejected");
  const { verdict, result } = outcome("+--0", "+-+0", 201);
  expect([verdict, result.bids.map(({ amount }) => amount)]).toEqual(["accepted", [201, -100, -100, 0]]);
});

test("the result shows the quorum and the objectors that have counted", () => {
  const contest = contestOf("protocol", "+++-000000", "-++-000000");
  expect(review(RESULTS.pbft, contest).value.result.quorum).toBe(3);
  expect(review(RESULTS.negotiation, contest).value.result.offers).toMatchObject([
    { accepts: 3, objectors: ["a3"] },
  ]);
});

test("leaves a proposal without stakes alone, and a refused certificate refused", () => {
  const contest = contestOf("protocol", "++++++++++");
  expect(verdictOf(RESULTS.pbft, { ...contest, stakes: undefined })).toBe("unreviewed");
  expect(review(RESULTS.pbft, contest, () => err("uncertified"))).toEqual(err("uncertified"));
});
