/** The data of the Events page's Replay tab. Parameter `replayUntil`: the second at which the replay stops. */

import type { Run } from "#analysis/run/run.ts";
import { readStoredHistory, type StoredHistory } from "#mabeam/platform/index.ts";
import { textParam, type ViewParams } from "#worker/live-view.ts";

export interface ReplayData {
  readonly history: StoredHistory;
  readonly nowUs: number;
  /** Null when all events are replayed. */
  readonly untilS: number | null;
}

declare module "#worker/assigns/events.ts" {
  interface EventsAssigns {
    readonly replay?: ReplayData | null;
  }
}

export function readReplay({ world: { nodes, nowUs } }: Run, params: ViewParams): ReplayData {
  const wantedS = Number(textParam(params, "replayUntil"));
  const untilS = wantedS > 0 && wantedS * 1_000_000 < nowUs ? wantedS : null;
  return {
    history: readStoredHistory(nodes, untilS === null ? undefined : untilS * 1_000_000),
    nowUs,
    untilS,
  };
}
