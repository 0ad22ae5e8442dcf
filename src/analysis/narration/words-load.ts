/** Words for the domain events of work that piles up, fails and is shared: lanes, circuit breakers, data-parallel training. */

import type { TRAINING_EVENTS } from "../../features/data-parallel/model/index.ts";
import type { LOAD_EVENTS } from "../../features/load/model/events.ts";
import type { CIRCUIT_EVENTS } from "../../platform/foundation/circuit-breaker/index.ts";
import type { WordsOf } from "./words.ts";

export const LOAD_WORDS = {
  "load.backlog_grew": {
    told: 2,
    novice: "{waiting} calls now wait for {lane}: more come in than it can answer.",
    operator: "{waiting} messages wait in the mailbox of {lane} on {node}.",
  },
  "load.call_timed_out": {
    told: 3,
    novice:
      "The first caller has given up after {waitedUs}. Its call still stands in line and will be answered to nobody.",
    operator:
      "First call to {lane} timed out after {waitedUs}; it stays in the mailbox, where {waiting} messages wait.",
  },
  "load.call_lost": {
    told: 3,
    novice: "{lane} has no room left: from now on some calls are thrown away.",
    operator: "The mailbox of {lane} on {node} is full: its limit drops messages from now on.",
  },
  "load.source_held": {
    told: 3,
    novice: "{lane} has no room left: whoever sends to it has to wait until there is some.",
    operator: "Back-pressure: the sender of {lane} on {node} was held for {heldUs}.",
  },
  "load.setting_changed": {
    told: 3,
    novice: "{node} has a new setting, and confirms it: {setting}.",
    operator: "{node} confirms the setting “{setting}”.",
  },
  "load.left_unserved": {
    told: 3,
    novice: "{lane} gives no answer on {node}: people leave with empty hands.",
    operator: "First caller of {lane} on {node} left unserved, after {waitedUs}.",
  },
  "load.served_again": {
    told: 3,
    novice: "{lane} answers again on {node}. {left} people had left with empty hands.",
    operator: "{lane} on {node} serves again; {left} callers had left unserved.",
  },
  "load.own_change_missed": {
    told: 3,
    novice: "Somebody has changed something at {lane}, looks at once and does not find it.",
    operator: "First read after an own write at {lane} on {node} that did not see the write.",
  },
} as const satisfies WordsOf<typeof LOAD_EVENTS>;

export const CIRCUIT_WORDS = {
  "circuit.opened": {
    told: 3,
    novice:
      "Too many calls of {node} to {name} have failed: it stops asking for a while and makes do without.",
    operator: "The circuit breaker of {name} on {node} opened; it refuses calls for {openUs}.",
  },
  "circuit.half_opened": {
    novice: "{node} tries one call to see whether {name} is back.",
    operator: "The circuit breaker of {name} on {node} is half-open: a trial call goes through.",
  },
  "circuit.closed": {
    told: 3,
    novice: "{name} answers again, and {node} asks it as before.",
    operator: "The circuit breaker of {name} on {node} closed.",
  },
} as const satisfies WordsOf<typeof CIRCUIT_EVENTS>;

export const TRAINING_WORDS = {
  "training.measured": {
    novice: "The model on {node} was tested: it reads {accuracy:percent} of new digits right.",
    operator:
      "The model on {node} after {updates} updates ({way}): loss {loss}, accuracy {accuracy:percent}[, staleness {staleness}].",
  },
} as const satisfies WordsOf<typeof TRAINING_EVENTS>;
