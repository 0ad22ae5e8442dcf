/** Adds the study to the Tuning view. */

import type { ViewExtension } from "../../../../host/live-view.ts";
import { readStudy } from "../readings/study.ts";
import { createStudyRow } from "./study-row.ts";

export function createStudyExtension(): ViewExtension<"tuning"> {
  const studyRow = createStudyRow();
  return ({ world: { nodes, nowUs } }) => ({ study: studyRow(readStudy(nodes), nowUs) });
}
