/** The overview's chart of the validation score. */
import { memo, type ReactNode, useRef } from "react";
import { useRoomSize } from "../../../web/pages/stage/use-room-size.ts";
import { TimeSeries } from "../../../web/parts/time-series.tsx";
import type { History } from "../view/assigns.ts";
import { METRICS } from "../view/messages.ts";

/** The chart's padding, title and legend. */
const CHART_FRAME_PX = 60;
/** Below this width the legend takes a second line. */
const LEGEND = { widthPx: 410, linePx: 18 };

export const AccuracyChart = memo(function AccuracyChart({
  history,
}: {
  readonly history: History;
}): ReactNode {
  const room = useRef<HTMLDivElement>(null);
  const size = useRoomSize(room, true);
  const { timeS, lines, baselines, band, markers } = history;
  const { name, unit } = METRICS[history.metric];
  return (
    <div className="overview-chart" ref={room}>
      {size === null ? null : (
        <TimeSeries
          {...{ timeS, lines, baselines, band, markers }}
          title={`Validation ${name}`}
          unit={unit}
          height={size.height - CHART_FRAME_PX - (size.width < LEGEND.widthPx ? LEGEND.linePx : 0)}
        />
      )}
    </div>
  );
});
