/** Adds the study to the variables view. */

import type { ViewExtension } from "../../../../host/live-view.ts";
import { readStudy } from "../readings/study.ts";
import { createStudyRow } from "./study-row.ts";

export function createStudyExtension(): ViewExtension<"variables"> {
  const studyRow = createStudyRow();
  return ({ world: { nodes, nowUs } }) => ({ study: studyRow(readStudy(nodes), nowUs) });
}
