/** Domain events of a study. */

import type { DomainEvent } from "../../../engine/otp/index.ts";

export const STUDY_EVENTS = {
  "study.trial_complete": {
    description:
      "a trial has been trained to its end; errorPercent: of the held-out digits, how many are read wrongly",
    importance: 1,
    measurements: ["trial", "errorPercent"],
    metadata: ["agent"],
  },
  "study.trial_pruned": {
    description: "a trial was stopped early, because others had done better by then",
    importance: 1,
    measurements: ["trial", "reports", "errorPercent"],
    metadata: ["agent"],
  },
  "study.trial_failed": {
    description: "the agent of a trial is gone; the next one who asks tries the same settings again",
    importance: 2,
    measurements: ["trial"],
    metadata: ["agent"],
  },
  "study.improved": {
    description: "a trial has done better than all before it",
    importance: 2,
    measurements: ["trial", "errorPercent"],
    metadata: ["agent"],
  },
  "study.ended": {
    description:
      "all trials have ended, and the settings of the best one go to the vote; accuracyPercent: of new digits, what the agents that vote read rightly until now",
    importance: 3,
    measurements: ["trial", "accuracyPercent"],
    metadata: [],
  },
  "study.answered": {
    description:
      "what has become of that proposal: settled, rejected, rolled_back, or refused before anybody was asked; and what the agents read rightly before it and now",
    importance: 3,
    measurements: ["trial", "accuracyPercent", "beforePercent"],
    metadata: ["proposal", "state", "reason"],
  },
} as const satisfies Readonly<Record<string, DomainEvent>>;
