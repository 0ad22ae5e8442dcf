/**
 * bully-election: the cluster services with the older way to elect. The highest node that lives leads, and takes over as
 * soon as it is back. Under a cut each side has a leader; only the terms tell whose word counts.
 */

import { summaryIn } from "../../../analysis/catalog.ts";
import { scriptOf } from "../../../engine/world/fault-script.ts";
import type { Scenario } from "../../../engine/world/scenario.ts";
import { manifest } from "../manifest.ts";
import { clusterServices } from "./cluster-services.ts";

export const bullyElection: Scenario = {
  ...clusterServices,
  ...summaryIn(manifest, "bully-election"),
  parameters: clusterServices.parameters.map((spec) =>
    spec.name === "election" ? { ...spec, initial: "bully" } : spec,
  ),
  script: scriptOf(`
    at 3 s: crash n5 for 5 s
    at 13 s: cut off n4, n5 for 5 s
  `),
};
