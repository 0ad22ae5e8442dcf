/** The Bottlenecks page. */

import type { LiveView } from "../../../host/live-view.ts";
import { type CallsReading, readCalls } from "../../../platform/cluster/index.ts";
import { createPacedReading } from "./paced-reading.ts";

declare module "../../../host/assigns/views.ts" {
  interface AssignsByView {
    readonly bottlenecks: { readonly data: CallsReading | null };
  }
}

export function createBottlenecksView(): LiveView<"bottlenecks"> {
  const read = createPacedReading(({ world }) => readCalls(world.nodes));
  return { name: "bottlenecks", render: (run, driving, params) => ({ data: read(run, driving, params) }) };
}
