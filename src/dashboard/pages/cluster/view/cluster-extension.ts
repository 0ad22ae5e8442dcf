/** What the Cluster page gets on the platform: the picture of the nodes, and where the agents run. */

import { readClusterPicture } from "#analysis/cluster/read-picture.ts";
import { readOutage, readPlacement, readStatus } from "#mabeam/platform/index.ts";
import type { ViewExtension } from "#worker/live-view.ts";
import { hasPlatform } from "../../shared/view/has-platform.ts";

export function createClusterExtension(): ViewExtension<"cluster"> {
  return (run) => {
    if (!hasPlatform(run)) return { platform: null };
    const { word } = readStatus(run.world);
    return {
      platform: {
        word,
        outage: readOutage(run.world),
        picture: readClusterPicture(run),
        placement: readPlacement(run.world.nodes),
      },
    };
  };
}
