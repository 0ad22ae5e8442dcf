/** The Data page: what the open run learns from. */

import type { LiveView } from "../../../host/live-view.ts";
import type { TaskDescription } from "../../../platform/mabeam/learning/index.ts";
import { describeData } from "../scenarios/task.ts";

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    /** Null for the digits. */
    readonly data: { readonly task: TaskDescription | null };
  }
}

export function createDataView(): LiveView<"data"> {
  return {
    name: "data",
    render: ({ world }) => ({ task: describeData(world.parameters, world.resources) ?? null }),
  };
}
