/** English sentences for the events of this folder. */

import type { MessagesFor } from "#beam/world/messages.ts";
import type { STUDY_EVENTS } from "../model/events.ts";

export const en = {
  "study.trial_complete": {
    novice: "{agent} finished trial {trial}: it misclassifies {errorPercent}% of the validation digits.",
    operator: "Trial {trial} complete on {agent}: validation error {errorPercent}%.",
  },
  "study.trial_pruned": {
    novice: "Trial {trial} on {agent} was stopped early: other trials were better at this point.",
    operator:
      "Trial {trial} on {agent} pruned after {reports:evaluation|evaluations}: validation error {errorPercent}%.",
  },
  "study.trial_failed": {
    importance: 3,
    novice: "{agent} went down and trial {trial} was lost. The next free agent will retry it.",
    operator: "Trial {trial} failed on {agent}; its hyperparameters will be retried.",
  },
  "study.improved": {
    importance: 2,
    novice: "New best: trial {trial} misclassifies only {errorPercent}% of the validation digits.",
    operator: "Trial {trial} on {agent} is the best so far: validation error {errorPercent}%.",
  },
  "study.ended": {
    importance: 3,
    novice:
      "The search is over and trial {trial} was the best. The training agents now vote on its hyperparameters[; their accuracy is {accuracyPercent}%].",
    operator: "Study finished: trial {trial} goes to a vote[; the agents' accuracy is {accuracyPercent}%].",
  },
  "study.answered": {
    importance: 3,
    novice: {
      by: "state",
      cases: {
        settled:
          "All agents now use the tuned hyperparameters: their accuracy is {accuracyPercent}%[, compared with {beforePercent}% before].",
        refused: "The tuned hyperparameters could not be put to a vote: {reason}.",
        rolled_back: "The tuned hyperparameters were tried and rolled back.",
      },
      otherwise: "The agents rejected the tuned hyperparameters; nothing changes.",
    },
    operator:
      "The study's proposal ended as {state}[ ({reason})][: accuracy was {beforePercent}%][, now {accuracyPercent}%].",
  },
} satisfies MessagesFor<typeof STUDY_EVENTS>;
