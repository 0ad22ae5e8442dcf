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
      page: "Roadmap",
      position: 1,
    },
    {
      id: "tests",
      title: "Tests",
      needs: ["platform"],
      hint: "Run test suites and benchmarks against the live platform",
      keywords: ["benchmark", "flaky", "leak", "p99", "regression"],
      page: "Roadmap",
      position: 4,
    },
  ],
} as const satisfies FeatureManifest;
