/** Chooses the reading that the Telemetry page draws: a throttled one while the run plays, and a recorded one during a seek. */

import { useEffect, useMemo, useRef } from "react";
import { SECOND_US } from "#beam/base/index.ts";
import type { Board } from "#worker/assigns/board.ts";
import type { ViewParams } from "#worker/live-view.ts";
import { spanOf } from "#worker/views/board/params.ts";
import { useThrottled } from "../../../../parts/charts/use-throttled.ts";
import { useRun, useRunState } from "../../../../state/hooks.ts";

const REDRAW_MS = 500;

export function useBoard(newest: Board | undefined, params: ViewParams): Board | undefined {
  const isMoving = useRun((run) => run.playing || run.seekPercent !== null);
  const board = useThrottled(newest, REDRAW_MS, isMoving ? null : newest);
  const targetUs = useRunState(({ scrub }) => scrub?.us);
  const beforeSeek = useRef(newest);
  useEffect(() => {
    if (targetUs === undefined) beforeSeek.current = newest;
  });
  return useMemo(() => {
    const known = beforeSeek.current;
    if (targetUs === undefined || board === undefined || known === undefined) return board;
    const nowS = targetUs / SECOND_US;
    // The rows hold their own past, also of the time in which another page was open and no frame of this one was recorded.
    if (nowS >= known.span[0] && nowS <= known.nowS) return { ...known, nowS };
    // A recorded frame does not know how far the run has come since, and would move the axis.
    const latestS = Math.max(known.latestS, board.latestS);
    return { ...board, latestS, span: spanOf(params, board.nowS, latestS) };
  }, [board, targetUs, params]);
}
