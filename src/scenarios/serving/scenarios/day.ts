/** tuning-day: the landing run on a day with two peaks and slow machines, which no fixed batch size suits. */

import { summaryIn } from "#analysis/catalog.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { LANDING_PRESET, platformPreset } from "../../platform/index.ts";
import { ACTIONS } from "../actions.ts";
import { FEATURE } from "../feature.ts";
import { manifest } from "../manifest.ts";

const PLAN = `at 6 s: generate 300 inference requests per second
              at 8 s: generate 600 inference requests per second
              at 10 s: generate 900 inference requests per second
              at 12 s: generate 1200 inference requests per second
              at 26 s: generate 200 inference requests per second
              at 30 s: slow every machine by 2 for 30 s
              at 62 s: generate 600 inference requests per second
              at 64 s: generate 900 inference requests per second
              at 66 s: generate 1200 inference requests per second`;

const { with: _serving, ...LANDING_DEFAULTS } = LANDING_PRESET;

export const tuningDay: Scenario = platformPreset({
  summary: summaryIn(manifest, "tuning-day"),
  features: [FEATURE],
  defaults: { ...LANDING_DEFAULTS, trafficPattern: "steady", approvedRange: "declared" },
  script: () => scriptOf(PLAN, ACTIONS),
});
