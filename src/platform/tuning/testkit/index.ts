/** Made-up windows for the table tests of the tuning loop. */

export { ANSWERED, LATENCY, STUDY, caseOf, firstVerdict, roundsOf, windowsOf } from "./cases.ts";
export { SPEED_WINS, contestOf } from "./contests.ts";
