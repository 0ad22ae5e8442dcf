/** The combined event catalogue of the foundation's modules and the OTP behaviours. */

import { OTP_EVENTS } from "#beam/otp/index.ts";
import { RAFT_EVENTS } from "./consensus/index.ts";
import { EVENT_STORE_EVENTS } from "./event-store/index.ts";
import { REGISTRY_EVENTS } from "./registry/index.ts";
import { type Catalogue, composeCatalogue, TELEMETRY_EVENTS } from "./telemetry/index.ts";

/** What the services of every node emit, and the behaviours below them. The layers above compose theirs with it. */
export const FOUNDATION_EVENTS: Catalogue = composeCatalogue(
  OTP_EVENTS,
  RAFT_EVENTS,
  REGISTRY_EVENTS,
  EVENT_STORE_EVENTS,
  TELEMETRY_EVENTS,
);
