/** English sentences for the events of this folder. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { LOAD_EVENTS } from "../model/events.ts";

export const en = {
  "load.backlog_grew": {
    importance: 2,
    novice: "{waiting} calls are now waiting for {lane}: they arrive faster than it can answer.",
    operator: "{waiting} messages are queued in the mailbox of {lane} on {node}.",
  },
  "load.call_timed_out": {
    importance: 3,
    novice:
      "The first caller gave up after {waitedUs}. Its request is still queued and will be processed anyway.",
    operator:
      "First call to {lane} timed out after {waitedUs}; it stays in the mailbox, which holds {waiting} messages.",
  },
  "load.call_lost": {
    importance: 3,
    novice: "{lane} is full: from now on some messages are dropped.",
    operator: "The mailbox of {lane} on {node} is full and is dropping messages.",
  },
  "load.source_held": {
    importance: 3,
    novice: "{lane} is full: senders must wait until there is room.",
    operator: "Backpressure: the producer of {lane} on {node} was blocked for {heldUs}.",
  },
  "load.setting_changed": {
    importance: 3,
    novice: "{node} confirms its new setting: {setting}.",
    operator: "{node} confirms the setting “{setting}”.",
  },
  "load.left_unserved": {
    importance: 3,
    novice: "{lane} on {node} is not answering, and clients are giving up.",
    operator: "First timeout at {lane} on {node}, after {waitedUs}.",
  },
  "load.served_again": {
    importance: 3,
    novice: "{lane} on {node} is answering again. {left} clients gave up in the meantime.",
    operator: "{lane} on {node} recovered after {left} timeouts.",
  },
  "load.own_change_missed": {
    importance: 3,
    novice: "A client changed a value at {lane}, read it straight back and got the old one.",
    operator: "First read-your-writes violation at {lane} on {node}.",
  },
} satisfies MessagesFor<typeof LOAD_EVENTS>;
