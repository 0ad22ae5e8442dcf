/** Learning together as a feature of the platform: each agent trains on only some classes, and sharing can be switched. */

import type { PlatformFeature } from "../../platform/cluster/index.ts";
import { createDatasetModule } from "../../platform/mabeam/agents/index.ts";
import { ACTIONS } from "./actions.ts";
import { CHECKERS } from "./checkers.ts";
import { manifest } from "./manifest.ts";
import { SPECIALIST_EVENTS } from "./model/events.ts";
import { specialistRole } from "./model/role.ts";
import { specialitiesOf, specialityName } from "./model/specialities.ts";
import { summarizeTogether, takeTogetherSample, togetherResults } from "./readings.ts";
import { en } from "./text/en.ts";

export const FEATURE: PlatformFeature = {
  ...manifest.platformFeature,
  // Right after a task, a model leans towards the agent's own classes.
  defaults: { validateAveraged: "on" },
  cluster({ task }) {
    const specialities = specialitiesOf(task.train);
    return {
      modules: specialities.map((rows, index) => createDatasetModule(specialityName(index), rows)),
      role: specialistRole(specialities.length),
      catalogue: SPECIALIST_EVENTS,
      // Sharing can change at any time, so validations must not become rarer. With tasks 100 ms apart, this is one a second.
      agentSettings: { validateEveryMs: 900, isValidationAdaptive: false },
    };
  },
  checkers: CHECKERS,
  actions: ACTIONS,
  messages: en,
  sample: takeTogetherSample,
  results: togetherResults,
  summarize: (nodes) => ({ together: summarizeTogether(nodes) }),
  keyResults: ["sharing", "accuracy", ["aloneAccuracy", "accuracy alone"]],
};
