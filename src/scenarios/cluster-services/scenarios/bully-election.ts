/**
 * bully-election: the cluster services with the bully algorithm. The highest live node leads, and takes over again as soon as
 * it is back. During a partition each side has a leader, and only the terms show which one is current.
 */

import { summaryIn } from "#analysis/catalog.ts";
import { optionalScript } from "#beam/world/fault-script.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { manifest } from "../manifest.ts";
import { clusterServices, PARAMETERS } from "./cluster-services.ts";

export const bullyElection: Scenario = {
  ...clusterServices,
  ...summaryIn(manifest, "bully-election"),
  ...optionalScript(
    PARAMETERS.map((spec) => (spec.name === "election" ? { ...spec, initial: "bully" } : spec)),
    `
    at 3 s: crash n5 for 5 s
    at 13 s: cut off n4, n5 for 5 s
  `,
  ),
};
