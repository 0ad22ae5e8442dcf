/** The criteria on performance tests and test reliability. */

import { GATE_END_S, regressionGate } from "../experiments/regression-gate.ts";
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
      "Each service's real operation is benchmarked three times. Every service must pass twice, within its latency budget. On a node that is 10% slower, most of the node's own services must fail.",
    phase: 2,
    kind: "simulated",
    unit: "wrong verdicts",
    target: ZERO,
    flags: ["statistical_benchmarks"],
    defects: ["event_store_slows_down"],
    experiment: regressionGate,
    // One outlier widens a baseline's interval by more than 10%, so the gate cannot catch it in every service.
    sample: ({ failedUnchanged, missed, caught }) =>
      Number(failedUnchanged) + Number(Number(caught) <= Number(missed)),
    combine: "sum",
    details: [
      {
        reading: "failedUnchanged",
        title: "Not passed on the unchanged node",
        unit: "services",
        combine: "sum",
      },
      { reading: "missed", title: "Regression within the noise in", unit: "services" },
      { reading: "caught", title: "Regression caught in", unit: "services" },
      { reading: "storeMs", title: "Storing and finding an event, median", unit: "ms" },
      { reading: "meanMs", title: "Raft read, mean", unit: "ms" },
      { reading: "meanMarginMs", title: "Raft read, 95% margin of the mean", unit: "ms" },
      { reading: "medianMs", title: "Raft read, median", unit: "ms" },
      { reading: "p95Ms", title: "Raft read, p95", unit: "ms" },
      { reading: "p99Ms", title: "Raft read, p99", unit: "ms" },
      { reading: "p99LowMs", title: "Raft read, lower 95% limit of p99", unit: "ms" },
      { reading: "p99HighMs", title: "Raft read, upper 95% limit of p99", unit: "ms" },
    ],
    shownAt: { seconds: GATE_END_S, page: "tests" },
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
    defects: ["event_wait_gives_up_early"],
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
      "The leak test counts the node's live processes. It must pass 24 correct cycles of start and stop, and fail them when one stop in four is forgotten.",
    phase: 2,
    kind: "simulated",
    unit: "wrong verdicts",
    target: ZERO,
    flags: ["leak_slopes"],
    defects: ["fixture_leaks_process"],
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
      "The share of a node's services whose real operation is benchmarked, completes without an error, has mean, median, p95, p99 and their intervals, and passes the gate twice.",
    phase: 2,
    kind: "simulated",
    unit: "% covered",
    target: { comparison: "=", value: 100 },
    flags: ["statistical_benchmarks"],
    defects: ["event_store_slows_down"],
    experiment: regressionGate,
    sample: ({ covered }) => covered,
    combine: "min",
    details: [{ reading: "services", title: "Components", unit: "services" }],
    shownAt: { seconds: 15, page: "tests" },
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
    defects: ["fixture_leaks_process"],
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
    defects: ["tests_share_namespace"],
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
    title: "Processes that tests leak",
    method: "The cluster's processes after the fixture and leak suites, less those before.",
    phase: "global",
    kind: "simulated",
    unit: "leaked processes",
    target: ZERO,
    flags: ["supervised_test_processes"],
    defects: ["fixture_leaks_process"],
    experiment: testCleanup,
    sample: ({ tests, processes }) => (tests === null ? null : total(processes)),
    combine: "sum",
    details: [{ reading: "processesBefore", title: "Processes before", unit: "" }],
    shownAt: { seconds: 6, page: "processes" },
  }),
  defineCriterion({
    id: "supervision_overhead",
    title: "Cost of supervision (modelled)",
    method: "The p99 of 400 supervised tasks, less that of 400 bare spawns.",
    phase: "global",
    kind: "model",
    unit: "ms",
    target: { comparison: "<", value: 5 },
    flags: [],
    standIn:
      "A simulator cannot time a real BEAM. The supervisor's extra messages, at the assumed 15 µs each, stand in for it.",
    experiment: supervisionOverhead,
    sample: ({ overheadMs }) => overheadMs,
    combine: "max",
    shownAt: { seconds: 3, page: "tests" },
  }),
  defineCriterion({
    id: "deterministic_execution",
    title: "Deterministic execution",
    method:
      "Each seed runs twice under the same faults: once straight, and once in small slices with a rewind in every second. The state hashes are compared every second.",
    phase: "global",
    kind: "simulated",
    unit: "differing hashes",
    target: ZERO,
    flags: [],
    defects: ["rewind_skips_network"],
    experiment: replay,
    sample: ({ differingHashes }) => differingHashes,
    combine: "sum",
    details: [{ reading: "events", title: "Events compared", unit: "", combine: "sum" }],
    shownAt: { seconds: 4, page: "overview" },
  }),
];
