/** English sentences for the events of this folder. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { PBFT_SCENARIO_EVENTS } from "../model/events.ts";

export const en = {
  "pbft.request_accepted": {
    operator: "Model {version} (accuracy {accuracy:percent}) was registered after {waitedUs}.",
    importance: 1,
  },
  "pbft.view_started": { operator: "View change: {node} is the primary of view {view}.", importance: 3 },
  "pbft.state_transferred": "{node} caught up from the stable checkpoint at sequence number {sequence}.",
} satisfies MessagesFor<typeof PBFT_SCENARIO_EVENTS>;
