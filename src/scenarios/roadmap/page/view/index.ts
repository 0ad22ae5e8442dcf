/** The worker's side of the Roadmap page, loaded on demand. */

import type { FolderViews } from "#worker/live-view.ts";
import type { RoadmapPageId } from "./steps.ts";

const load =
  <Id extends RoadmapPageId>(id: Id) =>
  async () => {
    const { createRoadmapView } = await import("./roadmap-view.ts");
    return () => createRoadmapView(id);
  };

export const VIEWS: FolderViews = {
  views: {
    roadmap: load("roadmap"),
    registry: load("registry"),
    tests: load("tests"),
    bottlenecks: load("bottlenecks"),
  },
};
