/**
 * asymmetric-cut: the leader can send but not receive. Its heartbeats prevent elections, yet it can commit nothing, and without
 * check-quorum this lasts for ever. Later, a follower can receive but not send.
 */

import { summaryIn } from "#analysis/catalog.ts";
import { optionalScript } from "#beam/world/fault-script.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { manifest } from "../manifest.ts";
import { registersUnderFire } from "./under-fire.ts";

export const asymmetricCut: Scenario = {
  ...registersUnderFire,
  ...summaryIn(manifest, "asymmetric-cut"),
  ...optionalScript(
    registersUnderFire.parameters,
    `
    at 3 s: cut the links n2>n1, n3>n1, n4>n1, n5>n1 for 4 s
    at 10 s: cut the links n5>n1, n5>n2, n5>n3, n5>n4 for 4 s
  `,
  ),
};
