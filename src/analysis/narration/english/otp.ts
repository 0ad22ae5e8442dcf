/** English sentences for the events of OTP's supervisors and applications. */

import type { EventMessages } from "../../../engine/world/messages.ts";

export const OTP_MESSAGES: EventMessages = {
  "otp.child_started": {
    novice: "On {node}, {supervisor} starts {id} and watches over it from now on.",
    operator: "On {node}, supervisor {supervisor} started child {id}.",
  },
  "otp.child_start_failed": {
    importance: 2,
    novice: "On {node}, {id} could not be started.",
    operator: "On {node}, {id} could not be started: {reason}.",
  },
  "otp.child_terminated": {
    novice: "On {node}, {id} has ended; {supervisor}, which watches over it, decides what to do.",
    operator: "On {node}, child {id} of supervisor {supervisor} ended with {reason}.",
  },
  "otp.child_restarted": {
    importance: 3,
    novice: "{id} on {node} had stopped; {supervisor}, which watches over it, has started it afresh.",
    operator: "On {node}, supervisor {supervisor} restarted {id} after it ended with {reason}.",
  },
  "otp.restart_delayed": {
    importance: 2,
    novice: "{id} on {node} keeps failing, so {supervisor} waits {delayUs} before it tries again.",
    operator:
      "On {node}, supervisor {supervisor} waits {delayUs} before it restarts {id}[ after {failures:failure|failures} in a row].",
  },
  "otp.restart_intensity_reached": {
    importance: 3,
    novice: "On {node}, things fail faster than {supervisor} may start them again, so it gives up.",
    operator:
      "On {node}, supervisor {supervisor} has seen more than {intensity} restarts in {period} s and gives up.",
  },
  "otp.auto_shutdown": {
    novice: "On {node}, {id} has ended, and without it {supervisor} has nothing left to do: it ends too.",
    operator:
      "On {node}, the end of significant child {id} shuts supervisor {supervisor} down (auto_shutdown).",
  },
  "otp.supervisor_gave_up": {
    importance: 3,
    novice: "On {node}, {supervisor} has stopped with all it watched over; the one above it decides now.",
    operator: "On {node}, supervisor {supervisor} ended; its own supervisor decides now.",
  },
  "otp.application_stopped": {
    importance: 3,
    novice: "On {node}, the whole application {name} has stopped.",
    operator: "On {node}, application {name} stopped: {reason}.",
  },
};
