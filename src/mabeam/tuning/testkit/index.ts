/** Made-up windows and pulses for the table tests of the tuning loop. */

export { ANSWERED, caseOf, firstVerdict, LATENCY, pulsesOf, roundsOf, STUDY, windowsOf } from "./cases.ts";
export { contestOf, SPEED_WINS } from "./contests.ts";
