/**
 * gc-pause-leader: the leader pauses for two seconds, as in a long garbage collection, and resumes as if no time had passed. For
 * a moment two servers believe that they are leader. Which one do the others follow?
 */

import { summaryIn } from "#analysis/catalog.ts";
import { optionalScript } from "#beam/world/fault-script.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { manifest } from "../manifest.ts";
import { registersUnderFire } from "./under-fire.ts";

export const gcPauseLeader: Scenario = {
  ...registersUnderFire,
  ...summaryIn(manifest, "gc-pause-leader"),
  ...optionalScript(
    registersUnderFire.parameters,
    `
    at 3 s: pause n1 for 2 s
    at 9 s: pause n2 for 250 ms
  `,
  ),
};
