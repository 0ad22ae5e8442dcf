/** English sentences for the events of this feature. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { AUTOML_EVENTS } from "../model/coordinator.ts";

export const en = {
  "automl.round_finished":
    "Round {round}: {agent} won the {selection} with {pipeline}, which scores {score} on the validation rows.",
  "automl.tested": "The search has ended: {pipeline} scores {score} on the test rows.",
} satisfies MessagesFor<typeof AUTOML_EVENTS>;
