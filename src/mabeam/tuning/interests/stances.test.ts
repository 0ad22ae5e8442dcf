import { expect, test } from "vitest";
import { ln } from "#beam/numeric/index.ts";
import { stanceText } from "./stance-text.ts";
import { causeOf, isResolved, NOTHING_UNNOTICED, stakesOf, unnoticedAfter } from "./stances.ts";

const goalOf = (title: string, unit: string, statistic: string, isMaximized: boolean) => ({
  ...{ statistic, isMaximized, per: [], limit: null },
  metric: { title, unit },
});
const SPEED = { id: "speed", limit: 150, goal: goalOf("Response time", "ms", "p95", false) };
const HEADROOM = { id: "headroom", limit: 3, goal: goalOf("Headroom", "×", "mean", true) };
const POLLS = { id: "polls", limit: 40, goal: goalOf("Polls", "", "rate", false) };
const UNDECLARED = { ...SPEED, id: "other", limit: null, isImplicit: true };

/** The interest's metric goes from `current` to `candidate`. */
function moving(interest, current: number, candidate: number, { error = 0.01, ...fields } = {}) {
  const gain = (interest.goal.isMaximized ? 1 : -1) * ln(candidate / current);
  return {
    ...{ interest, limit: interest.limit, unnoticed: NOTHING_UNNOTICED, isSensitive: false, hasWon: false },
    ...{ effect: { gain, error, current, candidate }, ...fields },
  };
}

const EARLIER_LOSS = { unnoticed: { loss: 0.03, variance: 0.000_01 } };

test.each([
  ["gain", moving(SPEED, 60, 40), "p95 response time falls from 60 ms to 40 ms"],
  ["loss", moving(SPEED, 40, 60), "p95 response time rises from 40 ms to 60 ms"],
  ["limit", moving(SPEED, 100, 200), "from 100 ms to 200 ms, above the limit of 150 ms"],
  ["limit", moving(HEADROOM, 3.9, 2.1), "headroom falls from 3.9× to 2.1×, below the limit of 3×"],
  [
    "limit",
    moving(POLLS, 33, 40.02),
    "per second per node rises from 33 to 40, too close to the limit of 40",
  ],
  ["limit", moving(HEADROOM, 2.5, 2), "below the limit of 3×"],
  ["limit", moving(HEADROOM, 4, 3.03), "too close to the limit of 3×"],
  // The loss is not beyond doubt, but the step crosses the limit.
  ["limit", moving(HEADROOM, 3.3, 2.8, { error: 0.1 }), "below the limit of 3×"],
  ["loss", moving(HEADROOM, 3.9, 2.1, { limit: null }), "from 3.9× to 2.1×"],
  ["restored", moving(HEADROOM, 2.1, 3.9), "rises from 2.1× to 3.9×, back above the limit of 3×"],
  ["nearer", moving(HEADROOM, 2, 2.5), "rises from 2× to 2.5×, closer to the limit of 3×"],
  ["gain", moving(HEADROOM, 2, 2.2, { error: 0.06, isSensitive: true }), "rises from 2× to 2.2×"],
  ["unaffected", moving(SPEED, 50, 51), "not affected: p95 response time rises from 50 ms to 51 ms"],
  ["unaffected", moving(SPEED, 50, 50), "stays at 50 ms"],
  ["unaffected", moving(SPEED, 50, 55, { error: 0.08 }), "too little to tell"],
  ["loss", moving(SPEED, 50, 55, { error: 0.08, isSensitive: true }), "rises"],
  ["loss", moving(SPEED, 50, 55, { error: 0.06, isRelated: true }), "rises"],
  // A large loss counts however uncertain it is, and so does any crossing by variables that are known to matter.
  ["loss", moving(SPEED, 50, 70, { error: 0.5 }), "rises"],
  ["limit", moving(SPEED, 148, 152, { error: 0.1, isSensitive: true }), "above the limit of 150 ms"],
  ["unaffected", moving(SPEED, 55, 50, { error: 0.08 }), "too little to tell"],
  ["gain", moving(SPEED, 55, 50, { error: 0.08, hasWon: true }), "falls"],
  ["unaffected", moving(SPEED, 50, 99, { effect: undefined }), "had no events of this interest"],
  ["accumulated", moving(SPEED, 50, 51.5, EARLIER_LOSS), "adds to earlier small losses"],
  ["reference", moving(UNDECLARED, 50, 60), "no objective is sacrificed for another"],
  ["reference", moving(UNDECLARED, 50, 55, { error: 0.2 }), "no objective is sacrificed for another"],
  ["reference", moving(UNDECLARED, 50, 51.5, EARLIER_LOSS), "no objective is sacrificed for another"],
  ["loss", moving(UNDECLARED, 50, 60, { limit: 100 }), "rises"],
])("case %# is %s", (cause, position, reason) => {
  expect(causeOf(position)).toBe(cause);
  const [stance] = stakesOf([position], "neutral", () => []).stances;
  expect(stanceText(position.interest, stance)).toContain(reason);
});

const [FASTER, SLOWER, TOO_SLOW] = [moving(SPEED, 60, 30), moving(SPEED, 30, 60), moving(SPEED, 30, 200)];
const [TIGHTER, TOO_TIGHT, RESTORED] = [
  moving(HEADROOM, 8, 4),
  moving(HEADROOM, 8, 2),
  moving(HEADROOM, 2, 8),
];
const NEARER = moving(HEADROOM, 1, 2);
const SACRIFICED = moving(UNDECLARED, 30, 60);

test.each([
  ["preferences", [FASTER, TIGHTER], "neutral", "protocol", "accept reject"],
  [
    "an interest that is not affected",
    [moving(SPEED, 50, 50), TIGHTER],
    "neutral",
    "protocol",
    "abstain reject",
  ],
  ["a limit", [FASTER, TOO_TIGHT], "neutral", "veto", "accept reject"],
  ["an SLO against a limit", [FASTER, TOO_TIGHT], "repairs_slo", "slo", "accept accept"],
  ["a constraint against a limit", [FASTER, TOO_TIGHT], "repairs_constraint", "veto", "accept reject"],
  ["harm against gains", [FASTER, RESTORED], "harms", "harm", "reject reject"],
  ["a restored limit against a loss", [SLOWER, RESTORED], "neutral", "limit", "reject accept"],
  ["a restored limit against another", [TOO_SLOW, RESTORED], "neutral", "veto", "reject accept"],
  [
    "a restored limit against a broken one",
    [moving(SPEED, 200, 300), RESTORED],
    "neutral",
    "limit",
    "reject accept",
  ],
  ["a step towards a limit against a loss", [SLOWER, NEARER], "neutral", "limit", "reject accept"],
  [
    "a step towards a limit against a broken one",
    [moving(SPEED, 200, 300), NEARER],
    "neutral",
    "veto",
    "reject accept",
  ],
  ["a gain against a broken limit", [FASTER, moving(HEADROOM, 2, 1)], "neutral", "veto", "accept reject"],
  ["an undeclared interest against a gain", [FASTER, SACRIFICED], "neutral", "veto", "accept reject"],
  ["an undeclared interest against a limit", [SACRIFICED, RESTORED], "neutral", "limit", "reject accept"],
  ["an undeclared interest against a constraint", [SACRIFICED], "repairs_constraint", "limit", "reject"],
] as const)("%s", (_, positions, outcome, priority, decisions) => {
  const stakes = stakesOf(positions, outcome, () => []);
  expect([stakes.priority, stakes.stances.map(({ decision }) => decision).join(" ")]).toEqual([
    priority,
    decisions,
  ]);
});

test("a score is the logarithm of the gain in millionths, and a stance names its agents", () => {
  expect(stakesOf([FASTER, TIGHTER], "neutral", ({ id }) => [`${id}_agent`]).stances).toMatchObject([
    { agents: ["speed_agent"], score: 693_147, limit: 150 },
    { agents: ["headroom_agent"], score: -693_147, current: 8, candidate: 4 },
  ]);
});

test("small losses add up from the reference, which a gain or a vote against them moves", () => {
  let unnoticed = NOTHING_UNNOTICED;
  const causes = [1.015, 1.015, 1.015, 1.015, 1.015, 0.9, 1.015, 1.015].map((factor) => {
    const position = moving(SPEED, 50, 50 * factor, { error: 0.002, unnoticed });
    const [stance] = stakesOf([position], "neutral", () => []).stances;
    unnoticed = unnoticedAfter(unnoticed, stance, position.effect);
    return stance.cause;
  });
  expect(causes.join(" ")).toBe(
    "unaffected unaffected accumulated unaffected unaffected gain unaffected unaffected",
  );
});

test.each([
  ["a clear effect", moving(SPEED, 60, 30, { error: 0.1 }), 3, true],
  ["a precise absence of one", moving(SPEED, 50, 50), 3, true],
  ["no events", moving(SPEED, 50, 50, { effect: undefined }), 3, true],
  ["a single window", moving(SPEED, 60, 30, { error: null }), 1, false],
  ["a noisy effect", moving(SPEED, 52, 50, { error: 0.1 }), 3, false],
  ["a noisy effect after many rounds", moving(SPEED, 52, 50, { error: 0.1 }), 20, true],
  ["noise that may hide a loss", moving(SPEED, 50, 50, { error: 0.1, isRelated: true }), 20, false],
  ["a clear effect that ends near the limit", moving(HEADROOM, 6, 3.1, { error: 0.1 }), 3, false],
])("is a vote settled by %s?", (_, position, rounds, isSettled) => {
  expect(isResolved(position, rounds)).toBe(isSettled);
});

test("a step towards a limit makes up for earlier losses only by its own gain", () => {
  expect(
    unnoticedAfter(EARLIER_LOSS.unnoticed, { cause: "nearer" }, { gain: 0.01, error: 0 }).loss,
  ).toBeCloseTo(0.02);
});
