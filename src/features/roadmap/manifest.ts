/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

export const manifest = {
  id: "roadmap",
  title: "Roadmap",
  scenarios: [],
  pages: [
    {
      id: "roadmap",
      title: "Before and after",
      needs: ["learning-team"],
      hint: "The same crash before and after the roadmap, its success criteria, and the running stage",
      keywords: ["roadmap", "stage", "phase", "feature flags", "rollback", "technical debt", "tour"],
      page: "Roadmap",
      position: 1,
    },
    {
      id: "registry",
      title: "Registry debt",
      needs: ["learning-team"],
      hint: "A registry that ignores its backends: drills, and a switch under load",
      keywords: ["ProcessRegistry", "lookup", "test bench"],
      page: "Roadmap",
      position: 2,
    },
    {
      id: "tests",
      title: "Supervision debt",
      needs: ["learning-team"],
      hint: "Unsupervised processes, and test suites on the running system",
      keywords: ["tests", "benchmark", "flaky", "leak", "p99", "regression"],
      page: "Roadmap",
      position: 3,
    },
    {
      id: "bottlenecks",
      title: "Blocking-call debt",
      needs: ["learning-team"],
      hint: "How long hot calls take until their result; Comms; the data service",
      keywords: ["bottlenecks", "mailbox"],
      page: "Roadmap",
      position: 4,
    },
  ],
} as const satisfies FeatureManifest;
