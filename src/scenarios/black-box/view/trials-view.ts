/** The Trials page: the study of an objective function. */

import type { StudyData } from "#analysis/trials/study-data.ts";
import type { LiveView } from "#worker/live-view.ts";
import { createStudyReader } from "../model/trials.ts";

declare module "#worker/assigns/views.ts" {
  interface AssignsByView {
    /** Null while the study is down, and in other scenarios. */
    readonly trials: { readonly study: StudyData | null };
  }
}

export function createTrialsView(): LiveView<"trials"> {
  const read = createStudyReader();
  return { name: "trials", render: ({ world }) => ({ study: read(world) }) };
}
