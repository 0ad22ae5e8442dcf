/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../../analysis/catalog.ts";

export const manifest = {
  id: "flaky-tests",
  title: "Flaky tests",
  scenarios: [
    {
      id: "true-tests",
      title: "Flaky tests: sleep or assert_receive",
      chapter: "finding-bugs",
      summary:
        "One test runs repeatedly in four variants: with a fixed sleep, with assert_receive, against a slower service and with a process leak.",
      keywords: ["flaky test", "ExUnit", "race condition", "test isolation", "process leak"],
      position: 380,
      defaultSpeed: 1,
      opensWith: "test-runs",
    },
  ],
  pages: [{ id: "test-runs", title: "Test runs", hint: "Each run of the test, and why some fail" }],
} as const satisfies FeatureManifest;
