import { expect, test } from "vitest";
import { withWindow } from "../measure/index.ts";
import { judgeByNodes, watchNodes } from "./judge.ts";

const latency = { key: "ms", statistic: "mean", isMaximized: false, limit: null };
const errors = { key: "errors", statistic: "ratio", isMaximized: false, limit: 0.01 };
const criteria = { study: { objective: latency, constraints: [errors] }, constraints: [errors] };

/** Eight windows within 2% of `ms`. `shareAt` gives each window's share of errors. */
function samplesAt(ms, shareAt = (_window: number) => 0) {
  const windows = Array.from({ length: 8 }, (_, at) => ({
    values: { ms: ms * (at % 2 === 0 ? 0.98 : 1.02), errors: shareAt(at) },
  }));
  return windows.reduce((samples, window) => withWindow([latency, errors], samples, window), {});
}

/** The first two of five nodes hold the lease. */
function trialOf(
  during,
  { before = [100, 100, 100, 100, 100], leasedErrors = undefined, purpose = "vote" } = {},
) {
  const nodes = during.map((ms, node) => ({
    node,
    windows: 8,
    before: samplesAt(before[node]),
    during: samplesAt(ms, node < 2 ? leasedErrors : undefined),
  }));
  return { purpose, rounds: 8, roundsMax: 8, leased: purpose === "probation" ? [] : [0, 1], nodes };
}

const verdictOn = (...given) => judgeByNodes(trialOf(...given), criteria, () => false).verdict;

test("the trial nodes are compared with the others over the same seconds", () => {
  expect(verdictOn([80, 80, 100, 100, 100])).toBe("better");
  expect(verdictOn([120, 120, 100, 100, 100])).toBe("worse");
  expect(verdictOn([900, 900, 100, 100, 100])).toBe("harmful");
  expect(verdictOn([500, 500, 500, 500, 500])).toBe("no_gain");
});

test("a node that was slow before, or another that gets slow, does not decide", () => {
  expect(verdictOn([500, 100, 100, 100, 100], { before: [500, 100, 100, 100, 100] })).toBe("no_gain");
  expect(verdictOn([100, 100, 100, 100, 900])).not.toBe("better");
});

test("a faster value that breaks a constraint is harmful", () => {
  expect(verdictOn([50, 50, 100, 100, 100], { leasedErrors: () => 0.05 })).toBe("harmful");
});

test("a faster value does not win while it is beyond a constraint, even if that may be chance", () => {
  const withOneBadWindow = (share: number) =>
    verdictOn([50, 50, 100, 100, 100], { leasedErrors: (at: number) => (at === 3 ? share : 0) });
  expect(withOneBadWindow(0.07)).toBe("better");
  expect(withOneBadWindow(0.09)).toBe("not_sure");
});

test("probation only suspects, and a holdback convicts if the old value does better", () => {
  const watched = (during) => watchNodes(trialOf(during, { purpose: "probation" }), criteria);
  expect(watched([100, 100, 100, 100, 100]).verdict).toBe("harmless");
  expect(watched([100, 100, 300, 100, 100])).toMatchObject({ verdict: "suspect", suspects: [2] });
  const holdback = { purpose: "holdback", before: [300, 300, 300, 300, 300] };
  expect(verdictOn([300, 300, 300, 300, 300], holdback)).toBe("harmless");
  expect(verdictOn([100, 100, 300, 300, 300], holdback)).toBe("harmful");
});
