/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

export const manifest = {
  id: "roadmap",
  title: "Roadmap",
  scenarios: [],
  pages: [
    {
      id: "roadmap",
      title: "Roadmap",
      needs: ["platform"],
      hint: "Apply a stage, switch feature flags, and measure the success criteria before and after",
      keywords: ["stage", "phase", "feature flags", "rollback", "technical debt", "tour"],
      icon: "M5 17V3M5 4h10l-2.5 3L15 10H5",
      group: "Overview",
      position: 20,
    },
    {
      id: "tests",
      title: "Tests",
      needs: ["platform"],
      hint: "Run test suites and benchmarks against the live platform",
      keywords: ["benchmark", "flaky", "leak", "p99", "regression"],
      icon: "M4 10.5l4 4 8-9",
      group: "Observe",
      position: 80,
    },
  ],
} as const satisfies FeatureManifest;
