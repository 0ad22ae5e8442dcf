/** English sentences for the events of this folder. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { TREE_EVENTS } from "../model/processes.ts";

export const en = {
  "tree.application_down": "The root supervisor has exited: the application is down.",
  "tree.start_failed": "The application did not start: a worker depends on a process that starts after it.",
} satisfies MessagesFor<typeof TREE_EVENTS>;
