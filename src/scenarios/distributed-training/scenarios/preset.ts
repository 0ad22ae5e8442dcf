/** The settings that the training presets have in common. */

import type { Parameters, Scenario } from "#beam/world/scenario.ts";
import { type PlatformFeature, type Preset, VARIABLES_SETTINGS } from "#mabeam/platform/index.ts";
import { platformPreset } from "../../platform/index.ts";

type TrainingPreset = Preset & Pick<Scenario, "invitation">;

/** The learning rate is far too small, so that there is a better one to find. */
const SLOW_TRAINING: Parameters = {
  learningRate: 0.002,
  momentum: 0.9,
  batchSize: 16,
  examplesPerTask: 128,
  taskEveryMs: 500,
  trialEveryTasks: 8,
  deadlineMs: 15_000,
};

/** The platform without serving, with agents that learn slowly. */
export function trainingPreset(preset: TrainingPreset): Scenario {
  return platformPreset({ ...preset, defaults: { ...SLOW_TRAINING, ...preset.defaults } });
}

/** A user can propose a momentum at which training diverges. */
const HIGH_MOMENTUM: PlatformFeature = {
  id: "high-momentum",
  title: "High momentum",
  summary: "The momentum can be as high as 0.999.",
  hooks: () => [
    VARIABLES_SETTINGS.add((args) => ({
      ...args,
      specs: args.specs.map((spec) => (spec.name === "momentum" ? { ...spec, max: 0.999 } : spec)),
    })),
  ],
};

/** Tasks are frequent, so that a gain or harm shows soon. The agents make no proposals, which would disturb the one in view. */
export function rolloutPreset(preset: TrainingPreset): Scenario {
  const features = [...(preset.features ?? []), HIGH_MOMENTUM];
  return trainingPreset({
    ...preset,
    features,
    defaults: { taskEveryMs: 250, trialEveryTasks: 0, ...preset.defaults },
  });
}
