/** What the catalog lists of this feature before its code is loaded. */

import type { FeatureManifest } from "../../analysis/catalog.ts";

export const manifest = {
  id: "dashboard",
  title: "Multi-agent platform",
  provides: ["variables", "raft", "membership"],
  scenarios: [
    {
      id: "platform",
      title: "Multi-agent platform",
      group: "Multi-agent ML",
      summary:
        "Supervised agents on a simulated Elixir/OTP cluster train a neural network and vote on its hyperparameters through Raft.",
      keywords: ["MABEAM", "agent", "health", "fault injection", "batch_size", "voting", "telemetry"],
      position: 5,
      defaultSpeed: 1,
      opensWith: "overview",
      // The landing page. Steps that are too large make accuracy rise at once, and leave the agents something to tune.
      preset: {
        edition: 2,
        with: "serving",
        learningRate: 0.4,
        momentum: 0.9,
        batchSize: 16,
        taskEveryMs: 500,
        networkVariables: "on",
        initialHiddenUnits: 48,
        trainingShards: 1,
        examplesPerTask: 192,
        warmUpTasks: 2,
        // The sequential test needs about 700 answers for two equal models. With less traffic, an early model is served for long.
        requestsPerSecond: 100,
        maxBatchSize: 2,
        canaryPercent: 50,
        canaryRequests: 30,
      },
    },
  ],
  pages: [
    {
      id: "overview",
      title: "Overview",
      hint: "Agent coordination, variable optimisation and telemetry on one screen",
      keywords: ["batch_size", "dashboard", "propose", "momentum", "home"],
      page: "Overview",
      position: 1,
    },
    {
      id: "agents",
      title: "Agents",
      hint: "Predictions, status and votes of each agent, and your own data",
      keywords: ["lifecycle", "predictions", "accuracy"],
      page: "Agents",
      position: 1,
    },
    {
      id: "data",
      title: "Data",
      hint: "Train a model on your CSV file, and predict",
      keywords: [
        "CSV",
        "train",
        "predict",
        "upload",
        "import",
        "dataset",
        "own data",
        "penguins",
        "regression",
      ],
      page: "Agents",
      position: 2,
      isDialog: true,
    },
    {
      id: "services",
      title: "Services",
      hint: "Every service on every node, firing alerts and six charts",
      keywords: [
        "objectives",
        "health",
        "SLO",
        "ConfigServer",
        "EventStore",
        "dependencies",
        "reset the configuration",
        "settings",
      ],
      page: "Health",
      position: 1,
    },
    {
      id: "alerts",
      title: "Alerts",
      hint: "Alerts on coordination, and your own Prometheus rules",
      keywords: ["alarm", "firing", "threshold", "PromQL", "Prometheus rules"],
      page: "Health",
      position: 2,
    },
  ],
} as const satisfies FeatureManifest;
