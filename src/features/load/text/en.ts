/** English sentences for the events of this feature. */

import type { MessagesFor } from "../../../engine/world/messages.ts";
import type { LOAD_EVENTS } from "../model/events.ts";

export const en = {
  "load.backlog_grew": {
    importance: 2,
    novice: "{waiting} calls now wait for {lane}: more come in than it can answer.",
    operator: "{waiting} messages wait in the mailbox of {lane} on {node}.",
  },
  "load.call_timed_out": {
    importance: 3,
    novice:
      "The first caller has given up after {waitedUs}. Its call still stands in line and will be answered to nobody.",
    operator:
      "First call to {lane} timed out after {waitedUs}; it stays in the mailbox, where {waiting} messages wait.",
  },
  "load.call_lost": {
    importance: 3,
    novice: "{lane} has no room left: from now on some calls are thrown away.",
    operator: "The mailbox of {lane} on {node} is full: its limit drops messages from now on.",
  },
  "load.source_held": {
    importance: 3,
    novice: "{lane} has no room left: whoever sends to it has to wait until there is some.",
    operator: "Back-pressure: the sender of {lane} on {node} was held for {heldUs}.",
  },
  "load.setting_changed": {
    importance: 3,
    novice: "{node} has a new setting, and confirms it: {setting}.",
    operator: "{node} confirms the setting “{setting}”.",
  },
  "load.left_unserved": {
    importance: 3,
    novice: "{lane} gives no answer on {node}: people leave with empty hands.",
    operator: "First caller of {lane} on {node} left unserved, after {waitedUs}.",
  },
  "load.served_again": {
    importance: 3,
    novice: "{lane} answers again on {node}. {left} people had left with empty hands.",
    operator: "{lane} on {node} serves again; {left} callers had left unserved.",
  },
  "load.own_change_missed": {
    importance: 3,
    novice: "Somebody has changed something at {lane}, looks at once and does not find it.",
    operator: "First read after an own write at {lane} on {node} that did not see the write.",
  },
} satisfies MessagesFor<typeof LOAD_EVENTS>;
