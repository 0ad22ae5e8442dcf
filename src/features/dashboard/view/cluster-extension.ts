/** What the Cluster page gets on the platform: the picture of the nodes, and where the agents run. */

import { readClusterPicture } from "../../../analysis/cluster/read-picture.ts";
import type { ViewExtension } from "../../../host/live-view.ts";
import { readPlacement, readStatus } from "../../../platform/cluster/index.ts";
import { createPacedReading } from "./paced-reading.ts";

export function createClusterExtension(): ViewExtension<"cluster"> {
  const read = createPacedReading((run) => {
    const { word, cause } = readStatus(run.world);
    return { word, cause, picture: readClusterPicture(run), placement: readPlacement(run.world.nodes) };
  });
  return (run, params, { driving }) => ({ platform: read(run, driving, params) });
}
