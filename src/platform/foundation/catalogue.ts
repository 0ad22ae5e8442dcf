/** The combined event catalogue of the foundation's modules and the OTP behaviours. */

import { OTP_EVENTS } from "../../engine/otp/index.ts";
import { RAFT_EVENTS } from "./consensus/index.ts";
import { DETECTOR_EVENTS } from "./detectors/index.ts";
import { PLACEMENT_EVENTS } from "./distributed-supervision/index.ts";
import { ELECTION_EVENTS } from "./election/index.ts";
import { EVENT_STORE_EVENTS } from "./event-store/index.ts";
import { MEMBERSHIP_EVENTS } from "./membership/index.ts";
import { PRIMITIVE_EVENTS } from "./primitives/index.ts";
import { REGISTRY_EVENTS } from "./process-registry/index.ts";
import { SHARED_DATA_EVENTS } from "./shared-data/index.ts";
import { type Catalogue, composeCatalogue, TELEMETRY_EVENTS } from "./telemetry/index.ts";

/** What the services of every node emit, and the behaviours below them. The layers above compose theirs with it. */
export const FOUNDATION_EVENTS: Catalogue = composeCatalogue(
  OTP_EVENTS,
  RAFT_EVENTS,
  REGISTRY_EVENTS,
  EVENT_STORE_EVENTS,
  TELEMETRY_EVENTS,
);

/** What the services emit that a platform starts where it wants them: who is alive, who leads, who runs what where. */
export const COORDINATION_EVENTS: Catalogue = /* @__PURE__ */ composeCatalogue(
  DETECTOR_EVENTS,
  MEMBERSHIP_EVENTS,
  ELECTION_EVENTS,
  PLACEMENT_EVENTS,
  PRIMITIVE_EVENTS,
  SHARED_DATA_EVENTS,
);
