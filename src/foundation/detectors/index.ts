/** Failure detectors: the policies, the per-node server, and their invariants. */

export { phiPolicy } from "./detector.ts";
export type { DetectorView } from "./detector-client.ts";
export { readDetector, subscribeSuspicions } from "./detector-client.ts";
export { detectorChild, FAILURE_DETECTOR, failureDetectorModule } from "./detector-server.ts";
export { detectorViolationOf } from "./detector-violation.ts";
export { DETECTOR_EVENTS } from "./events.ts";
export { DETECTOR_BUGS } from "./peer.ts";
