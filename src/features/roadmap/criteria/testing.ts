/** The criteria on performance tests and test reliability. */

import { regressionGate } from "../experiments/regression-gate.ts";
import { replay } from "../experiments/replay.ts";
import { supervisionOverhead } from "../experiments/supervision-overhead.ts";
import { testCleanup } from "../experiments/test-cleanup.ts";
import { INTEGRATION_TESTS, waitingStyles } from "../experiments/waiting-styles.ts";
import { type Criterion, defineCriterion, type Target } from "./criterion.ts";

const ZERO: Target = { comparison: "=", value: 0 };

/** The sum of the magnitudes; null if one is missing. */
function total(...counts: readonly (number | null)[]): number | null {
  return counts.reduce((sum, count) => (sum === null || count === null ? null : sum + Math.abs(count)), 0);
}

export const TESTING_CRITERIA: readonly Criterion[] = [
  defineCriterion({
    id: "statistical_performance_tests",
    title: "Statistical performance tests with a p99 +5% gate",
    method:
      "Every service is benchmarked three times. The gate must pass the unchanged second run, and fail the third, on a node that is 10% slower. No decision counts as wrong.",
    phase: 2,
    kind: "simulated",
    unit: "wrong verdicts",
    target: ZERO,
    flags: ["statistical_benchmarks"],
    experiment: regressionGate,
    sample: ({ wrongVerdicts }) => wrongVerdicts,
    combine: "sum",
    details: [
      { reading: "falseAlarms", title: "False alarms", unit: "services", combine: "sum" },
      { reading: "caught", title: "Regression caught in", unit: "services" },
      { reading: "meanMs", title: "Raft read, mean", unit: "ms" },
      { reading: "meanMarginMs", title: "Raft read, 95% margin of the mean", unit: "ms" },
      { reading: "medianMs", title: "Raft read, median", unit: "ms" },
      { reading: "p95Ms", title: "Raft read, p95", unit: "ms" },
      { reading: "p99Ms", title: "Raft read, p99", unit: "ms" },
      { reading: "p99LowMs", title: "Raft read, lower 95% limit of p99", unit: "ms" },
      { reading: "p99HighMs", title: "Raft read, upper 95% limit of p99", unit: "ms" },
    ],
    shownAt: { seconds: 38, page: "tests" },
  }),
  defineCriterion({
    id: "event_driven_tests",
    title: "Event-driven tests",
    method:
      "A test of a Raft read runs 80 times on a healthy cluster, so every failure is a flake. The same test is also run by sleep, by poll and by event.",
    phase: 2,
    kind: "simulated",
    unit: "% flaky",
    target: ZERO,
    flags: ["event_driven_tests"],
    experiment: waitingStyles,
    sample: ({ suiteFlakes }) => suiteFlakes,
    combine: "mean",
    details: [
      { reading: "suiteMs", title: "Time of a test", unit: "ms" },
      { reading: "sleepFlakes", title: "Flake rate by sleep", unit: "%" },
      { reading: "pollFlakes", title: "Flake rate by poll", unit: "%" },
      { reading: "eventFlakes", title: "Flake rate by event", unit: "%" },
      { reading: "sleepMs", title: "Time by sleep", unit: "ms" },
      { reading: "pollMs", title: "Time by poll", unit: "ms" },
      { reading: "eventMs", title: "Time by event", unit: "ms" },
    ],
    shownAt: { seconds: 5, page: "tests", setup: INTEGRATION_TESTS },
  }),
  defineCriterion({
    id: "leak_detection",
    title: "Leak detection against a baseline",
    method:
      "The leak test must pass 24 correct cycles of start and stop, and fail the same cycles when one stop in four is forgotten.",
    phase: 2,
    kind: "simulated",
    unit: "wrong verdicts",
    target: ZERO,
    flags: ["leak_slopes"],
    experiment: testCleanup,
    sample: ({ wrongVerdicts }) => wrongVerdicts,
    combine: "sum",
    details: [
      { reading: "baselineSlope", title: "Slope when idle", unit: "per cycle" },
      { reading: "cleanSlope", title: "Slope of correct cycles", unit: "per cycle" },
      { reading: "leakySlope", title: "Slope with the leak", unit: "per cycle" },
    ],
    shownAt: { seconds: 6, page: "tests" },
  }),
  defineCriterion({
    id: "performance_test_coverage",
    title: "Performance tests for all critical components",
    method:
      "The share of filled cells in the matrix of a node's services against mean, median, p95, p99 and the intervals of mean and p99.",
    phase: 2,
    kind: "simulated",
    unit: "% covered",
    target: { comparison: "=", value: 100 },
    flags: ["statistical_benchmarks"],
    experiment: regressionGate,
    sample: ({ cellsFilled }) => cellsFilled,
    combine: "min",
    details: [{ reading: "services", title: "Components", unit: "services" }],
    shownAt: { seconds: 14, page: "tests" },
  }),
  defineCriterion({
    id: "test_cleanup",
    title: "Supervised test processes and deterministic clean-up",
    method:
      "The cluster's processes, timers and Raft subscriptions are counted before and after tests that start servers. The value is the total difference.",
    phase: 3,
    kind: "simulated",
    unit: "leftovers",
    target: ZERO,
    flags: ["supervised_test_processes"],
    experiment: testCleanup,
    sample: ({ tests, processes, timers, subscriptions }) =>
      tests === null ? null : total(processes, timers, subscriptions),
    combine: "sum",
    details: [
      { reading: "processes", title: "Processes left", unit: "", combine: "sum" },
      { reading: "timers", title: "Timers left", unit: "", combine: "sum" },
      { reading: "subscriptions", title: "Subscriptions left", unit: "", combine: "sum" },
    ],
    shownAt: { seconds: 6, page: "supervision" },
  }),
  defineCriterion({
    id: "test_isolation",
    title: "Test isolation without races",
    method:
      "Tests that register the same name run four at a time, and each seed runs twice. Tests that do not find their own server and differing state hashes are counted.",
    phase: 3,
    kind: "simulated",
    unit: "failures",
    target: ZERO,
    flags: ["isolated_tests"],
    experiment: replay,
    sample: ({ failures, differingHashes }) => total(failures, differingHashes),
    combine: "sum",
    details: [
      { reading: "tests", title: "Tests run", unit: "", combine: "sum" },
      { reading: "foreignServers", title: "Found another test's server", unit: "", combine: "sum" },
      { reading: "differingHashes", title: "Differing hashes", unit: "", combine: "sum" },
    ],
    shownAt: { seconds: 3, page: "tests" },
  }),
  defineCriterion({
    id: "zero_process_leaks",
    title: "Zero process leaks",
    method: "The cluster's processes after the fixture and leak suites, less those before.",
    phase: "global",
    kind: "simulated",
    unit: "leaked processes",
    target: ZERO,
    flags: ["supervised_test_processes"],
    experiment: testCleanup,
    sample: ({ tests, processes }) => (tests === null ? null : total(processes)),
    combine: "sum",
    details: [{ reading: "processesBefore", title: "Processes before", unit: "" }],
    shownAt: { seconds: 6, page: "processes" },
  }),
  defineCriterion({
    id: "supervision_overhead",
    title: "Supervision overhead",
    method:
      "400 supervised tasks against 400 bare spawns. The value is the larger of two differences: p99 in virtual time, and the mean time that this computer takes to simulate one.",
    phase: "global",
    kind: "wall clock",
    unit: "ms",
    target: { comparison: "<", value: 5 },
    flags: [],
    experiment: supervisionOverhead,
    sample: ({ virtualMs, wallMs }) =>
      virtualMs === null || wallMs === null ? null : Math.max(virtualMs, wallMs),
    combine: "max",
    details: [
      { reading: "virtualMs", title: "Virtual time", unit: "ms", combine: "max" },
      { reading: "wallMs", title: "Wall time", unit: "ms", combine: "max" },
    ],
    shownAt: { seconds: 4, page: "tests" },
  }),
  defineCriterion({
    id: "deterministic_execution",
    title: "Deterministic execution",
    method:
      "Each seed runs twice under the same faults, in different slices. The state hashes are compared every second.",
    phase: "global",
    kind: "simulated",
    unit: "differing hashes",
    target: ZERO,
    flags: [],
    experiment: replay,
    sample: ({ differingHashes }) => differingHashes,
    combine: "sum",
    details: [{ reading: "events", title: "Events compared", unit: "", combine: "sum" }],
    shownAt: { seconds: 4, page: "overview" },
  }),
];
