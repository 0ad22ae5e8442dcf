/** The Data page: what the open run learns from. */

import type { LiveView } from "../../../host/live-view.ts";
import { describeData } from "../../../platform/cluster/index.ts";
import type { TaskDescription } from "../../../platform/mabeam/learning/index.ts";

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    /** Null for the digits. */
    readonly data: { readonly task: TaskDescription | null };
  }
}

export function createDataView(): LiveView<"data"> {
  return {
    name: "data",
    render: ({ world }) => ({ task: describeData(world.nodes, world) ?? null }),
  };
}
