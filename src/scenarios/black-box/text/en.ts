/** English sentences for the events of this folder. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { OBJECTIVE_EVENTS } from "../model/events.ts";

export const en = {
  "objective.evaluated": "Trial {trial} on {worker} is complete: value {value}.",
  "objective.improved": "Trial {trial} on {worker} is the best so far: value {value}.",
  "objective.infeasible": "Trial {trial} on {worker} failed: the objective gave no finite number.",
  "objective.trial_failed": "Trial {trial} failed because {worker} is gone; its point is tried once more.",
} satisfies MessagesFor<typeof OBJECTIVE_EVENTS>;
