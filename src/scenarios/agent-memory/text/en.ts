/** English sentences for the events of this feature. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { MEMORY_EVENTS } from "../model/role.ts";

export const en = {
  "memory.trial_skipped": "{agent} skipped the trial of {settings}: {neighbours} similar ones had failed.",
  "memory.vote_changed":
    "{agent} changed its vote on proposal {number} to {decision} after retrieving {neighbours:trial|trials}.",
} satisfies MessagesFor<typeof MEMORY_EVENTS>;
