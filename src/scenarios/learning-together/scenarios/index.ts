/** learning-together: ten agents that each train on three digits, and begin alone. */

import { summaryIn } from "#analysis/catalog.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { platformPreset } from "../../platform/index.ts";
import { FEATURE } from "../feature.ts";
import { manifest } from "../manifest.ts";

export const SCENARIOS: readonly Scenario[] = [
  platformPreset({
    summary: summaryIn(manifest, "learning-together"),
    features: [FEATURE],
    // A task of one gradient step between two averagings keeps a model from drifting towards its own digits.
    defaults: {
      learningRate: 0.3,
      momentum: 0.5,
      batchSize: 32,
      examplesPerTask: 32,
      taskEveryMs: 100,
      initialHiddenUnits: 32,
      drawnDigits: "on",
    },
    // Tuning lowers the learning rate, so the agents would forget less when sharing stops, which hides the effect.
    defaultsAlone: { tuning: "off" },
  }),
];
