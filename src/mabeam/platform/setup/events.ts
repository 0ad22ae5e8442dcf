/** The platform's event catalogue. */

import { PLACEMENT_EVENTS } from "#foundation/distributed-supervision/index.ts";
import type { Catalogue } from "#foundation/telemetry/index.ts";
import { AGENT_EVENTS } from "../../agents/core/index.ts";
import { COORDINATION_HEALTH_EVENTS } from "../../coordination/index.ts";
import { PROTOCOL_EVENTS } from "../../protocols/index.ts";
import { VARIABLE_EVENTS } from "../../variables/index.ts";
import { CALL_CATALOGUE } from "../calls/wiring.ts";
import { PLATFORM_EVENTS } from "../model/events.ts";
import { BENCH_EVENTS } from "../registry/events.ts";

/** The events of the layers above the Foundation. */
export const CLUSTER_EVENTS: Catalogue = {
  ...VARIABLE_EVENTS,
  ...AGENT_EVENTS,
  ...PLACEMENT_EVENTS,
  ...PLATFORM_EVENTS,
  ...CALL_CATALOGUE,
  ...BENCH_EVENTS,
  ...COORDINATION_HEALTH_EVENTS,
  ...PROTOCOL_EVENTS,
};
