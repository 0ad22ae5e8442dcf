/** English sentences for the events of this feature. */

import type { MessagesFor } from "../../../engine/world/messages.ts";
import type { STUDY_EVENTS } from "../model/events.ts";

export const en = {
  "study.trial_complete": {
    novice: "{agent} has trained trial {trial} to its end: {errorPercent} % of new digits are read wrongly.",
    operator: "Trial {trial} complete on {agent}: error {errorPercent} %.",
  },
  "study.trial_pruned": {
    novice: "Trial {trial} of {agent} is stopped early: others had done better by then.",
    operator: "Trial {trial} on {agent} pruned after {reports:report|reports}: error {errorPercent} %.",
  },
  "study.trial_failed": {
    importance: 3,
    novice: "{agent} is gone, and trial {trial} with it. Whoever asks next tries the same settings again.",
    operator: "Trial {trial} failed with {agent}; its settings are tried once more.",
  },
  "study.improved": {
    importance: 2,
    novice:
      "Better than all before: with the settings of trial {trial} only {errorPercent} % of new digits are read wrongly.",
    operator: "Trial {trial} on {agent} is the best so far: error {errorPercent} %.",
  },
  "study.ended": {
    importance: 3,
    novice:
      "The search is over: the settings of trial {trial} are the best. Those who would learn with them are asked[; they read {accuracyPercent} % of new digits so far].",
    operator: "The study has ended: trial {trial} goes to the vote[; the agents are at {accuracyPercent} %].",
  },
  "study.answered": {
    importance: 3,
    novice: {
      by: "state",
      cases: {
        settled:
          "The settings that were found are used by all: the agents read {accuracyPercent} % of new digits[; before, it was {beforePercent} %].",
        refused: "Nobody can be asked about the settings that were found: {reason}.",
        rolled_back: "The settings that were found were tried and taken back: the old ones hold again.",
      },
      otherwise: "The agents do not want the settings that were found: all stays as it was.",
    },
    operator:
      "The proposal of the study has ended as {state}[ ({reason})][: the agents were at {beforePercent} %][, now at {accuracyPercent} %].",
  },
} satisfies MessagesFor<typeof STUDY_EVENTS>;
