/** The data dialog: what the open run learns from, and the Agents page behind it. */

import { describeData } from "#mabeam/platform/index.ts";
import type { TaskDescription } from "#ml/learning/index.ts";
import type { LiveView } from "#worker/live-view.ts";
import { createAgentsView } from "./agents-view.ts";

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    /** `task` is null for the digits. */
    readonly data: AssignsByView["agents"] & { readonly task: TaskDescription | null };
  }
}

export function createDataView(): LiveView<"data"> {
  const agents = createAgentsView();
  return {
    name: "data",
    render: (run, driving, params) => ({
      ...agents.render(run, driving, params),
      task: describeData(run.world.nodes, run.world) ?? null,
    }),
  };
}
