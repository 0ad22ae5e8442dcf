/** Words for the domain events of alerts. */

import type { ALERT_EVENTS } from "../../platform/foundation/alerts/index.ts";
import type { Words, WordsOf } from "./words.ts";

export const ALERT_WORDS = {
  "alerts.raised": {
    told: 3,
    novice: {
      by: "when",
      cases: {
        below:
          "Somebody is woken ({rule}). {title}: only {value} {unit}, where {threshold} would be the least.",
      },
      otherwise: "Somebody is woken ({rule}). {title}: {value} {unit}, where {threshold} would be the most.",
    },
    operator:
      "Alert {rule} on {subject}: {title} at {value} {unit}, threshold {threshold} {unit}[, for {lastedUs}].",
  },
  "alerts.resolved": {
    novice: "What somebody was woken for ({rule}) is over after {lastedUs}.",
    operator: "Alert {rule} on {subject} resolved after {lastedUs}.",
  },
  "alerts.silenced": {
    told: 2,
    novice: "For {silentUs} nobody is called for this: {title} ({subject}).",
    operator: "Alert {rule} on {subject} is silenced for {silentUs}.",
  },
  "alerts.threshold_changed": {
    told: 2,
    novice: "From now on somebody is woken at another value ({rule}): {threshold} {unit}.",
    operator: "Rule {rule} has a new threshold: {threshold} {unit}.",
  },
} as const satisfies WordsOf<typeof ALERT_EVENTS>;

export const DRILL_WORDS: Readonly<Record<string, Words>> = {
  "drill.cured": {
    told: 3,
    novice: "Well done: {server} was the ill one. It was ill for {afterUs}, and starts afresh.",
    operator: "{server} was ill for {afterUs} and has been ended; its successor is well.",
  },
};
