/** English sentences for the events of OTP's supervisors and applications. */

import type { DeclaredMessages } from "#beam/world/messages.ts";

export const OTP_MESSAGES: DeclaredMessages = {
  "otp.child_started": {
    novice: "On {node}, {supervisor} starts {id} and supervises it.",
    operator: "On {node}, supervisor {supervisor} started child {id}.",
  },
  "otp.child_start_failed": {
    importance: 2,
    novice: "On {node}, {id} could not be started.",
    operator: "On {node}, {id} could not be started: {reason}.",
  },
  "otp.child_terminated": {
    novice: "On {node}, {id} has exited; its supervisor {supervisor} decides whether to restart it.",
    operator: "On {node}, child {id} of supervisor {supervisor} exited with {reason}.",
  },
  "otp.child_restarted": {
    importance: 3,
    novice: "{id} on {node} had stopped; its supervisor {supervisor} has restarted it.",
    operator: "On {node}, supervisor {supervisor} restarted {id} after it exited with {reason}.",
  },
  "otp.restart_delayed": {
    importance: 2,
    novice: "{id} on {node} keeps failing, so {supervisor} waits {delayUs} before it tries again.",
    operator:
      "On {node}, supervisor {supervisor} waits {delayUs} before it restarts {id}[ after {failures:failure|failures} in a row].",
  },
  "otp.restart_intensity_reached": {
    importance: 3,
    novice: "On {node}, processes crash more often than {supervisor} may restart them, so it gives up.",
    operator:
      "On {node}, supervisor {supervisor} exceeded its restart intensity ({intensity} in {period} s) and gives up.",
  },
  "otp.auto_shutdown": {
    novice: "On {node}, {id} has exited, so its supervisor {supervisor} has no work left and shuts down too.",
    operator:
      "On {node}, the exit of significant child {id} shuts supervisor {supervisor} down (auto_shutdown).",
  },
  "otp.supervisor_gave_up": {
    importance: 3,
    novice:
      "On {node}, {supervisor} has stopped with all its children; its own supervisor decides what happens next.",
    operator: "On {node}, supervisor {supervisor} exited; the failure escalates to its parent.",
  },
  "otp.application_stopped": {
    importance: 3,
    novice: "On {node}, the whole application {name} has stopped.",
    operator: "On {node}, application {name} stopped: {reason}.",
  },
};
