/** The overview's chart of the validation score. */
import { memo, type ReactNode, useRef } from "react";
import { TimeSeries } from "../../../web/parts/time-series.tsx";
import { useContainerSize } from "../../../web/widgets/use-container-size.ts";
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
  const container = useRef<HTMLDivElement>(null);
  const size = useContainerSize(container, true);
  const { timeS, lines, baselines, band, markers } = history;
  const { name, unit } = METRICS[history.metric];
  return (
    <div className="overview-chart" ref={container}>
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
