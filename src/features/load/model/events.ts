/** Domain events of a lane. They are rare: what happens to every single call is in the lane's figures. */

import type { DomainEvent } from "../../../engine/otp/index.ts";

export const LOAD_EVENTS = {
  "load.backlog_grew": {
    description: "ten times as many calls wait as when this was told last",
    importance: 2,
    measurements: ["waiting"],
    metadata: ["lane"],
  },
  "load.call_timed_out": {
    description:
      "a caller has given up for the first time; its call still waits and will be served for nobody",
    importance: 3,
    measurements: ["sentUs", "waitedUs", "waiting"],
    metadata: ["lane"],
  },
  "load.call_lost": {
    description: "a call was dropped for the first time because the mailbox was full",
    importance: 3,
    measurements: ["lost"],
    metadata: ["lane"],
  },
  "load.source_held": {
    description: "a source was held back for the first time until there was room again",
    importance: 3,
    measurements: ["heldUs"],
    metadata: ["lane"],
  },
  "load.setting_changed": {
    description: "somebody has confirmed a new setting, whether or not anything follows from it",
    importance: 3,
    measurements: [],
    metadata: ["setting"],
  },
  "load.left_unserved": {
    description: "somebody has left because nobody answered, for the first time since somebody was answered",
    importance: 3,
    measurements: ["waitedUs"],
    metadata: ["lane"],
  },
  "load.served_again": {
    description: "somebody was answered after others had left unserved",
    importance: 3,
    measurements: ["left"],
    metadata: ["lane"],
  },
  "load.own_change_missed": {
    description:
      "somebody has looked right after a change of their own and has seen an older value, for the first time",
    importance: 3,
    measurements: [],
    metadata: ["lane"],
  },
} as const satisfies Readonly<Record<string, DomainEvent>>;
