/**
 * The platform feature “Learning together”: gossip learning on non-IID data. Each agent trains on only some classes, its
 * speciality, and learns the others by averaging its model with a peer's. The visitor can turn that sharing on and off.
 */

import { createDatasetModule } from "#mabeam/agents/core/index.ts";
import type { PlatformFeature } from "#mabeam/platform/index.ts";
import { ACTIONS } from "./actions.ts";
import { CHECKERS } from "./checkers.ts";
import { manifest } from "./manifest.ts";
import { SPECIALIST_EVENTS } from "./model/events.ts";
import { specialistRole } from "./model/role.ts";
import { specialitiesOf, specialityName } from "./model/specialities.ts";
import { summarizeTogether, takeTogetherSample, togetherResults } from "./readings.ts";
import { en } from "./text/en.ts";
import { outcome } from "./text/outcome.ts";

export const FEATURE: PlatformFeature = {
  ...manifest.platformFeature,
  // `task` is the learning problem, with its training rows.
  cluster({ task }) {
    const specialities = specialitiesOf(task.train);
    return {
      modules: specialities.map((rows, index) => createDatasetModule(specialityName(index), rows)),
      role: specialistRole(specialities.length),
      catalogue: SPECIALIST_EVENTS,
      // Agents usually validate less often once their score is steady, but sharing can change it at any time. A validation waits
      // for the next training step, about 100 ms later, so this interval gives one a second.
      agentSettings: { validateEveryMs: 900, isValidationAdaptive: false },
    };
  },
  checkers: CHECKERS,
  actions: ACTIONS,
  messages: en,
  outcome,
  sample: takeTogetherSample,
  results: togetherResults,
  summarize: (nodes) => ({ together: summarizeTogether(nodes) }),
  // The fields of the summary that are shown first. A pair gives a field another label.
  keyResults: ["sharing", "accuracy", ["aloneAccuracy", "accuracy alone"], "r2", ["aloneR2", "R² alone"]],
};
