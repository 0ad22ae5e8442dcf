/** The German text for OTP and the platform. */

import type { Translation } from "../../../engine/world/messages.ts";
import { AGENTS_MESSAGES } from "./agents.ts";
import { CLUSTER_MESSAGES } from "./cluster.ts";
import { CONSENSUS_MESSAGES } from "./consensus.ts";
import { OTP_MESSAGES } from "./otp.ts";
import { SERVICES_MESSAGES } from "./services.ts";

export const GERMAN_MESSAGES: Translation["events"] = {
  ...OTP_MESSAGES,
  ...CONSENSUS_MESSAGES,
  ...SERVICES_MESSAGES,
  ...CLUSTER_MESSAGES,
  ...AGENTS_MESSAGES,
};
export { germanFigures } from "./figures.ts";
export { GERMAN_OUTCOMES } from "./outcomes.ts";
export { germanReason } from "./reasons.ts";
export { tellRecordInGerman } from "./tell-record.ts";
