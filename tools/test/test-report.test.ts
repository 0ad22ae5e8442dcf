import { describe, expect, it } from "vitest";
import {
  countPlaywright,
  countStage,
  countVitest,
  playwrightDetails,
  vitestDetails,
} from "./test-report.mjs";

const file = (status: string, ...tests: string[]) => ({
  status,
  assertionResults: tests.map((test) => ({ status: test })),
});

describe("countVitest", () => {
  it("counts tests", () => {
    const report = {
      numPassedTests: 3,
      numFailedTests: 1,
      numPendingTests: 2,
      testResults: [file("failed", "passed", "failed")],
    };
    expect(countVitest(report, 1)).toEqual({ passed: 3, failed: 1, skipped: 2 });
  });

  it("counts a file that could not be loaded as one failure", () => {
    const report = {
      numPassedTests: 3,
      numFailedTests: 0,
      numPendingTests: 0,
      testResults: [file("failed")],
    };
    expect(countVitest(report, 1).failed).toBe(1);
  });

  it("counts an error outside of any test as one failure", () => {
    const report = { numPassedTests: 3, numFailedTests: 0, numPendingTests: 0, testResults: [] };
    expect(countVitest(report, 1)).toEqual({ passed: 3, failed: 1, skipped: 0 });
    expect(countVitest(report, 0)).toEqual({ passed: 3, failed: 0, skipped: 0 });
  });

  it("does not call a run without any test a success", () => {
    const report = { numPassedTests: 0, numFailedTests: 0, numPendingTests: 4, testResults: [] };
    expect(countVitest(report, 0)).toEqual({ passed: 0, failed: 1, skipped: 4 });
    expect(countVitest(undefined, 0).failed).toBe(1);
  });
});

describe("countPlaywright", () => {
  it("counts a test that passed only on a retry as passed", () => {
    const report = { stats: { expected: 4, unexpected: 1, flaky: 1, skipped: 1 }, errors: [] };
    expect(countPlaywright(report, 1)).toEqual({ passed: 5, failed: 1, skipped: 1 });
  });

  it("counts errors that belong to no test, and a report that is missing", () => {
    const report = { stats: { expected: 4, unexpected: 0, flaky: 0, skipped: 0 }, errors: [{}] };
    expect(countPlaywright(report, 1).failed).toBe(1);
    expect(countPlaywright(undefined, 1)).toEqual({ passed: 0, failed: 1, skipped: 0 });
  });
});

describe("countStage", () => {
  it("is one passed or one failed", () => {
    expect(countStage(0)).toEqual({ passed: 1, failed: 0, skipped: 0 });
    expect(countStage(2)).toEqual({ passed: 0, failed: 1, skipped: 0 });
  });
});

it("gives the time of vitest's files, and those that failed", () => {
  const testResults = [
    { name: "/top/src/a.test.ts", status: "passed", startTime: 100, endTime: 350 },
    { name: "/top/src/b.test.ts", status: "failed", startTime: 0, endTime: 5 },
  ];
  expect(vitestDetails({ testResults }, "/top")).toEqual({
    msByFile: { "src/a.test.ts": 250, "src/b.test.ts": 5 },
    failedFiles: ["src/b.test.ts"],
  });
});

it("gives the time, failures and retries of specs, with those of their nested suites", () => {
  const specs = (title, status) => [{ title, tests: [{ status, results: [{ duration: 30 }] }] }];
  const suites = [
    { file: "a.spec.ts", specs: specs("opens", "expected"), suites: [{ specs: specs("closes", "flaky") }] },
    { file: "b.spec.ts", specs: specs("saves", "unexpected") },
  ];
  expect(playwrightDetails({ suites })).toEqual({
    msByFile: { "e2e/a.spec.ts": 60, "e2e/b.spec.ts": 30 },
    failedFiles: ["e2e/b.spec.ts"],
    retried: ["e2e/a.spec.ts › closes"],
  });
});
