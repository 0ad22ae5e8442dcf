/** A study as observers see it: its log, and where its server runs. Read without a message. */

import type { Node } from "#beam/kernel/index.ts";
import { readStudy as readState, STUDY, type StudyState } from "../model/index.ts";

export interface StudyReading extends StudyState {
  /** Process that keeps the study. */
  readonly pid: string;
}

/** Undefined in a world without a study, and while its server is down. */
export function readStudy(nodes: readonly Node[]): StudyReading | undefined {
  for (const node of nodes) {
    const pid = node.up ? node.names.get(STUDY) : undefined;
    const process = pid === undefined ? undefined : node.find(pid);
    const state = process === undefined ? undefined : readState(process);
    if (pid !== undefined && state !== undefined) return { ...state, pid: pid.toString() };
  }
  return undefined;
}
