/** English sentences for the events of this folder. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { TRAINER_EVENTS } from "../scenarios/seven-trainers.ts";

export const en = {
  "trainer.change_agreed": {
    importance: 3,
    novice: "A majority has stored the new {variable}, {value}. All nodes will switch at the agreed time.",
    operator: "{variable} = {value} is committed and takes effect at {fromUs}.",
  },
  "trainer.change_refused": {
    importance: 3,
    novice: "Too few nodes are reachable to agree on a new {variable}, so nothing changes.",
    operator: "{variable} = {value} was not committed: {reason}. {node} will retry.",
  },
  "trainer.switched": {
    importance: 2,
    novice: "{node} now trains with a {variable} of {value}.",
    operator: "{node} now trains with {variable} = {value}.",
  },
} satisfies MessagesFor<typeof TRAINER_EVENTS>;
