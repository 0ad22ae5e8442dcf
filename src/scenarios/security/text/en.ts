/** English sentences for the events of this feature. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { SECURITY_EVENTS } from "../model/events.ts";

export const en = {
  "security.denied": { operator: "Denied in the name of {principal}: {request} ({reason}).", importance: 3 },
  "security.failed": "The request of {principal} was not carried out: {reason}.",
} satisfies MessagesFor<typeof SECURITY_EVENTS>;
