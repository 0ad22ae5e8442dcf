/**
 * flapping-link: the link between the leader and its likeliest successor is cut and healed in quick succession. With pre-vote,
 * the successor cannot disrupt the cluster, and the leader stays.
 */

import { summaryIn } from "#analysis/catalog.ts";
import { optionalScript } from "#beam/world/fault-script.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { manifest } from "../manifest.ts";
import { registersUnderFire } from "./under-fire.ts";

export const flappingLink: Scenario = {
  ...registersUnderFire,
  ...summaryIn(manifest, "flapping-link"),
  ...optionalScript(
    registersUnderFire.parameters,
    `
    at 3 s: flap n1 - n2 every 700 ms, 10 times
    at 12 s: flap n1 - n3 every 300 ms, 20 times
  `,
  ),
};
