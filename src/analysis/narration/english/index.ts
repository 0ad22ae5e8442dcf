/** English sentences for the events of OTP and the platform. A scenario folder has those of its own events. */

import type { EventMessages } from "#beam/world/messages.ts";
import { AGENTS_MESSAGES } from "./agents.ts";
import { CLUSTER_MESSAGES } from "./cluster.ts";
import { CONSENSUS_MESSAGES } from "./consensus.ts";
import { OTP_MESSAGES } from "./otp.ts";
import { SERVICES_MESSAGES } from "./services.ts";

export const PLATFORM_MESSAGES: EventMessages = {
  ...OTP_MESSAGES,
  ...CONSENSUS_MESSAGES,
  ...SERVICES_MESSAGES,
  ...CLUSTER_MESSAGES,
  ...AGENTS_MESSAGES,
};
