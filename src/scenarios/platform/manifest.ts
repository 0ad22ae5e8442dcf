/** What the catalog lists of this folder before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "platform",
  title: "Multi-agent platform",
  provides: ["variables", "raft", "membership"],
  scenarios: [
    {
      id: "platform",
      title: "Multi-agent platform",
      chapter: "agents",
      summary:
        "A team of agents on simulated machines trains a model. They try better settings, vote on each change, and survive crashes.",
      keywords: [
        "MABEAM",
        "agent",
        "health",
        "fault injection",
        "batch_size",
        "voting",
        "telemetry",
        "universal variables",
        "observability",
        "LiveView dashboard",
        "Prometheus",
        "event store",
        "event sourcing",
      ],
      position: 5,
      mainParameters: ["nodes", "agentsPerNode", "protocol"],
      defaultSpeed: 1,
      opensWith: "overview",
      // The landing page. Steps that are too large make accuracy rise at once, and leave the agents something to tune.
      preset: {
        with: "serving",
        learningRate: 0.4,
        momentum: 0.9,
        batchSize: 16,
        taskEveryMs: 500,
        networkVariables: "on",
        initialHiddenUnits: 48,
        trainingShards: 1,
        drawnDigits: "on",
        examplesPerTask: 192,
        warmUpTasks: 2,
        // The sequential test needs about 700 answers for two equal models. With less traffic, an early model is served for long.
        requestsPerSecond: 100,
        trafficPattern: "varying",
        maxBatchSize: 2,
        canaryPercent: 50,
        canaryRequests: 30,
      },
    },
  ],
} as const satisfies FolderManifest;
