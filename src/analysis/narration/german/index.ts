/** The German text for OTP and the platform. Loaded on demand, and used through `../translations.ts`. */

import { AGENTS_MESSAGES } from "./agents.ts";
import { CLUSTER_MESSAGES } from "./cluster.ts";
import { CONSENSUS_MESSAGES } from "./consensus.ts";
import { OTP_MESSAGES } from "./otp.ts";
import { GERMAN_OUTCOMES } from "./outcomes.ts";
import { germanReason } from "./reasons.ts";
import { SERVICES_MESSAGES } from "./services.ts";
import { tellRecordInGerman } from "./tell-record.ts";

export const GERMAN = {
  events: {
    ...OTP_MESSAGES,
    ...CONSENSUS_MESSAGES,
    ...SERVICES_MESSAGES,
    ...CLUSTER_MESSAGES,
    ...AGENTS_MESSAGES,
  },
  outcomes: GERMAN_OUTCOMES,
  reason: germanReason,
  tellRecord: tellRecordInGerman,
};
