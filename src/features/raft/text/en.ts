/** English sentences for the events of this feature. */

import type { MessagesFor } from "../../../engine/world/messages.ts";
import type { TRAINER_EVENTS } from "../scenarios/seven-trainers.ts";

export const en = {
  "trainer.change_agreed": {
    importance: 3,
    novice: "Most of them know the new {variable}, {value}: from one agreed moment on all use it.",
    operator: "A majority has {variable} = {value} in its log; it holds from {fromUs} on.",
  },
  "trainer.change_refused": {
    importance: 3,
    novice: "Too few answer to agree on a new {variable}. Nobody changes anything.",
    operator: "{variable} = {value} was not agreed upon: {reason}. {node} will ask again.",
  },
  "trainer.switched": {
    importance: 2,
    novice: "{node} now learns with a {variable} of {value}.",
    operator: "{node} trains with {variable} = {value} from here on.",
  },
} satisfies MessagesFor<typeof TRAINER_EVENTS>;

export const TRAINER_OUTCOMES = {
  some_switched: "{some} of {count} trainers use {variable} {value}…",
  all_switched:
    "All {count} trainers changed to {variable} {value}, {together}, {after} after it was asked for.",
  at_once: "at the same moment",
  apart: "the last {time} after the first",
  change_agreed: "A majority has agreed after {after}. All change together {later} later…",
  change_refused:
    "The change was refused, {times} times so far: without a majority {variable} stays as it is.",
} as const;
