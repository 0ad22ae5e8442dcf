/** What the catalog lists of this feature before its code is loaded. */

import type { FolderManifest } from "#analysis/catalog.ts";

export const manifest = {
  id: "serving",
  npm: ["valibot"],
  title: "Model serving",
  platformFeature: {
    id: "serving",
    title: "Model serving",
    summary: "Serves the best model, with canary releases.",
  },
  scenarios: [
    {
      id: "serving",
      title: "Model serving with canary releases",
      chapter: "training",
      summary:
        "Agents publish models, and replicas serve them. Ask for a prediction, or deploy a bad version and watch it roll back.",
      question: "How many users get wrong answers when a bad model is released?",
      keywords: ["inference", "KServe", "model registry", "ONNX", "MLflow"],
      position: 22,
      mainParameters: ["requestsPerSecond", "canaryPercent", "canaryTest"],
      defaultSpeed: 1,
      opensWith: "serving",
      provides: ["platform"],
    },
    {
      id: "tuning-day",
      title: "A day of tuning",
      variantOf: "platform",
      listedOnlyIn: "variants-menu",
      summary:
        "Traffic peaks twice, and the machines slow down in between. The agents tune the batch size as the conditions change.",
      question: "Would a fixed batch size do as well as the agents?",
      keywords: ["autotuning", "AIMD", "batch size", "baseline"],
      position: 6,
      mainParameters: ["maxBatchSize", "latencyObjectiveMs", "protocol"],
      defaultSpeed: 1,
      opensWith: "tuning",
      provides: ["platform"],
    },
  ],
  pages: [
    {
      id: "serving",
      title: "Serving",
      hint: "Predictions, model versions, the canary and the replicas",
      icon: "M3 10h5l5-5h4M8 10l5 5h4",
      // These runs serve requests only to give the agents something to tune.
      unlistedIn: ["platform", "tuning-day"],
    },
  ],
} as const satisfies FolderManifest;
