/** security: the platform behind access control, with a viewer who oversteps and an operator who forges votes. */

import { summaryIn } from "#analysis/catalog.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { platformPreset } from "../../platform/index.ts";
import { ACTIONS } from "../actions.ts";
import { FEATURE } from "../feature.ts";
import { manifest } from "../manifest.ts";

const SCRIPT = `
  at 2 s: have bob propose weight_decay = 0.1
  at 4 s: forge votes for learning_rate = 0.00001`;

export const SCENARIOS: readonly Scenario[] = [
  platformPreset({
    summary: summaryIn(manifest, "security"),
    features: [FEATURE],
    defaults: { nodes: 3 },
    script: scriptOf(SCRIPT, ACTIONS),
  }),
];
