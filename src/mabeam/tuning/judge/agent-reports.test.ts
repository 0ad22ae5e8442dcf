import { expect, test } from "vitest";
import { testGain } from "../measure/index.ts";
import { judgeByAgents, outliersAmong, withReport } from "./agent-reports.ts";

const reportsOf = (gains, more = {}) =>
  gains.map((gain, at) => ({
    agent: `a${at}`,
    round: 1,
    baseLoss: 1,
    gain,
    variance: 0.000_1,
    samples: 8,
    isExact: false,
    ...more,
  }));
const times = (count, value) => Array(count).fill(value);

function verdictOn(reports, { elapsedUs = 0, ...trial } = {}) {
  const agents = reports.reduce(withReport, []);
  const metric = { name: "cost", isMaximized: false };
  return judgeByAgents(
    { source: "measure", purpose: "vote", rounds: 1, roundsMax: 8, metric, agents, ...trial },
    { teamSize: 10, elapsedUs },
    () => false,
  ).verdict;
}

test("ten agents find a gain that one cannot, and not sure means measure more", () => {
  expect(testGain({ gain: 0.015, error: 0.01 }, { gainMin: 0.001, rounds: 1, roundsMax: 8 })).toBeUndefined();
  expect(verdictOn(reportsOf(times(10, 0.015)))).toBe("better");
  expect(verdictOn(reportsOf(times(10, -0.015)))).toBe("worse");
  expect(verdictOn(reportsOf(times(10, 0.006)))).toBeNull();
  expect(verdictOn(reportsOf(times(10, 0.006)), { rounds: 8 })).toBe("not_sure");
});

test("a report counts once, however often it is sent", () => {
  const [report] = reportsOf([0.1]);
  const [evidence] = [report, report, { ...report, round: 2, gain: 0.3 }].reduce(withReport, []);
  expect(evidence).toMatchObject({ gains: { count: 2, mean: 0.2 }, samples: 16 });
});

test("an outlier is audited; it counts in full if confirmed, and not at all if refuted", () => {
  const reports = reportsOf([...times(9, 0.05), -99]);
  expect(outliersAmong(reports, [])).toEqual([reports[9]]);
  const audited = (audit) => verdictOn(reports.with(9, { ...reports[9], audit }));
  expect(["confirmed", "refuted", undefined].map(audited)).toEqual(["worse", "better", null]);
});

test("a gain waits for agents that have not reported, and a loss does not", () => {
  expect([0, 2e6, 2.5e6].map((elapsedUs) => verdictOn(reportsOf(times(6, 0.1)), { elapsedUs }))).toEqual([
    null,
    null,
    "better",
  ]);
  expect(verdictOn(reportsOf(times(6, -0.1)))).toBe("worse");
});

test.each([
  [[...times(3, 10), ...times(7, -0.1)], "worse"],
  [[...times(3, -10), ...times(7, 0.1)], "better"],
  [[...times(4, 10), ...times(6, -0.1)], "worse"],
  [[...times(4, -10), ...times(6, 0.1)], "worse"],
])("comparisons of training %j are %s", (gains, verdict) => {
  expect(verdictOn(reportsOf(gains), { source: "training", rounds: 8 })).toBe(verdict);
});

test("a probation of training fails when more agents lose accuracy than can be liars", () => {
  const withRuined = (count) =>
    verdictOn(reportsOf([...times(count, -0.8), ...times(10 - count, 10)]), {
      source: "training",
      purpose: "probation",
      rounds: 8,
    });
  expect([3, 4].map(withRuined)).toEqual(["harmless", "harmful"]);
});

test("a probation does not keep a large loss because it rests on two rare events", () => {
  const reports = reportsOf(times(10, 0.1)).map((one, at) =>
    at < 2 ? { ...one, gain: -8, variance: 64, audit: "confirmed" } : one,
  );
  expect(verdictOn(reports, { purpose: "probation", rounds: 8 })).toBe("harmful");
});
