/** Adds the study, and the proposal that it made, to the variables view. */

import type { ViewExtension } from "../../../../host/live-view.ts";
import { readVariables } from "../../../../platform/mabeam/variables/index.ts";
import { STUDY } from "../model/index.ts";
import { readStudy } from "../readings/study.ts";
import { createStudyRow } from "./study-row.ts";

export function createStudyExtension(): ViewExtension<"variables"> {
  const studyRow = createStudyRow();
  return ({ world: { nodes, nowUs } }) => {
    const study = studyRow(readStudy(nodes), nowUs);
    const proposal = readVariables(nodes).proposals.findLast(({ proposer }) => proposer === STUDY);
    return { study: study && { ...study, proposal: proposal?.id ?? null } };
  };
}
