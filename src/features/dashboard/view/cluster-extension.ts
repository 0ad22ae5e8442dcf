/** What the Cluster page gets on the platform: the picture of the nodes, and where the agents run. */

import { readClusterPicture } from "../../../analysis/cluster/read-picture.ts";
import type { ViewExtension } from "../../../host/live-view.ts";
import { readPlacement, readStatus } from "../../../platform/cluster/index.ts";
import { hasPlatform } from "./has-platform.ts";

export function createClusterExtension(): ViewExtension<"cluster"> {
  return (run) => {
    if (!hasPlatform(run)) return { platform: null };
    const { word, cause } = readStatus(run.world);
    return {
      platform: { word, cause, picture: readClusterPicture(run), placement: readPlacement(run.world.nodes) },
    };
  };
}
