/** The flags that change how the platform's test suites wait, measure and clean up. */

import type { Flag } from "./flag.ts";

export const TESTING_FLAGS: readonly Flag[] = [
  {
    id: "statistical_benchmarks",
    title: "Statistical benchmarks",
    phase: 2,
    what: "A benchmark warms up and takes 400 samples, instead of timing one call.",
  },
  {
    id: "event_driven_tests",
    title: "Event-driven tests",
    phase: 2,
    what: "A test waits for the message that it expects, instead of sleeping for a fixed time.",
  },
  {
    id: "leak_slopes",
    title: "Leak detection by slope",
    phase: 2,
    what: "A leak test compares the growth per cycle with an idle baseline, instead of checking a fixed limit once.",
  },
  {
    id: "supervised_test_processes",
    title: "Supervised test processes",
    phase: 3,
    what: "A test starts its processes under a supervisor that ends with the test.",
    breaks: ["no_orphan"],
  },
  {
    id: "isolated_tests",
    title: "Isolated tests",
    phase: 3,
    what: "Each test registers its processes in a namespace of its own.",
  },
];
