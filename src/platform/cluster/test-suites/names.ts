/** What the platform and its pages know of the test suites before their code is loaded. */

import type { MetricDefinition } from "../../foundation/telemetry/index.ts";

/** The module, and the name under which its operations leave their traces. */
export const BENCHMARKS = "benchmarks";

export const FIXTURE_TESTS = "fixture_tests";
export const LEAK_TESTS = "leak_tests";
export const WAITING_TESTS = "waiting_tests";

export const BARE_TASKS = "Bare spawn";
export const SUPERVISED_TASKS = "Supervised task";
export const CLEAN_CYCLES = "Start and stop";
export const LEAKY_CYCLES = "Start and stop, with a planted leak";

export const BENCHMARK_SAMPLES: MetricDefinition = {
  id: "benchmark.samples",
  title: "Benchmark samples",
  hint: "Values that the benchmark of telemetry has recorded.",
  kind: "counter",
  unit: "",
  event: "benchmark.sampled",
};
