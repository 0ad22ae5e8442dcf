/** The Trials tab of Decisions: the search on the variable in play, or on the one that the user has chosen. */

import type { LiveView } from "../../../host/live-view.ts";
import { ownTeamOf } from "../../../platform/cluster/index.ts";
import { hasPlatform } from "../../shared/view/has-platform.ts";
import type { SearchReading } from "../../shared/view/search-reading.ts";
import { createSearchReading } from "../../shared/view/search-reading.ts";

export function createTrialsView(): LiveView<"search"> {
  const read = createSearchReading();
  return {
    name: "search",
    render: (run, _driving, params) => ({
      data: hasPlatform(run) ? read(run, params) : null,
      hasOwnTeam: ownTeamOf(run.world.nodes[0]) !== undefined,
    }),
  };
}

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    readonly search: { readonly data: SearchReading | null; readonly hasOwnTeam: boolean };
  }
}
