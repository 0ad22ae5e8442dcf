/** English sentences for the events of this feature. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { ML_SESSION_EVENTS } from "../model/events.ts";

export const en = {
  "ml_session.started": "Session {id} has started: {kind}.",
  "ml_session.ended": "Session {id} has ended: {status}.",
  "ml_session.agent_skipped": "Session {id} goes on without {agent}, which did not answer.",
  "ml_session.refused": "The session manager refused a request: {reason}.",
} satisfies MessagesFor<typeof ML_SESSION_EVENTS>;
