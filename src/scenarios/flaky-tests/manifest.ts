/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "flaky-tests",
  title: "Flaky tests",
  scenarios: [
    {
      id: "true-tests",
      title: "Flaky tests: sleep or assert_receive",
      chapter: "finding-bugs",
      summary:
        "A test that sleeps fails at random, and one that waits with assert_receive does not. The charts add a slower service and a process leak.",
      question: "Should a test sleep for a fixed time, or wait for the answer?",
      keywords: [
        "flaky test",
        "ExUnit",
        "race condition",
        "test isolation",
        "process leak",
        "event-driven testing",
        "Process.sleep",
      ],
      position: 380,
      defaultSpeed: 1,
      opensWith: "test-runs",
    },
  ],
  pages: [{ id: "test-runs", title: "Test runs", hint: "Each run of the test, and why some fail" }],
} as const satisfies FolderManifest;
