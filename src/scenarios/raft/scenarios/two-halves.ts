/**
 * two-halves: five servers of a replicated log and a client on each that never stops writing, with the election timeouts
 * of the Raft paper (150–300 ms). Small and quick, to cut in two and to look at what each half can still do.
 */

import { summaryIn } from "#analysis/catalog.ts";
import { inviteToCutMinority } from "#analysis/run/invitations.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { manifest } from "../manifest.ts";
import { type ConsensusFiveParameters, consensusFive } from "./consensus-five.ts";

/** Timeouts are 4 to 8 heartbeats. */
const HEARTBEAT_MS = 37.5;

export const twoHalves: Scenario = {
  ...consensusFive,
  ...summaryIn(manifest, "two-halves"),
  parameters: consensusFive.parameters.map((parameter) =>
    parameter.name === ("heartbeatMs" satisfies keyof ConsensusFiveParameters)
      ? { ...parameter, initial: HEARTBEAT_MS }
      : parameter,
  ),
  invitation: inviteToCutMinority,
};
