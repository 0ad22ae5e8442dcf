/** The overview's chart of the validation score. */
import { memo, type ReactNode, useRef } from "react";
import { ScoreSeries } from "../../../web/report/score-series.tsx";
import { useBaselines } from "../../../web/report/use-baselines.ts";
import { useContainerSize } from "../../../web/widgets/use-container-size.ts";
import type { History } from "../view/assigns.ts";
import { METRICS } from "../view/messages.ts";

/** The chart's padding, title and legend. */
const CHART_FRAME_PX = 60;
/** Below this width the legend takes a second line. A table's two baselines widen it. */
const LEGEND = { widthPx: 410, baselinesPx: 150, linePx: 18 };

export const AccuracyChart = memo(function AccuracyChart({
  history,
}: {
  readonly history: History;
}): ReactNode {
  const container = useRef<HTMLDivElement>(null);
  const size = useContainerSize(container, true);
  const { timeS, lines, baselines, band, markers } = history;
  const { name, unit } = METRICS[history.metric];
  const legendPx = LEGEND.widthPx + (useBaselines() === undefined ? 0 : LEGEND.baselinesPx);
  return (
    <div className="overview-chart" ref={container}>
      {size === null ? null : (
        <ScoreSeries
          {...{ timeS, lines, baselines, band, markers }}
          title={`Validation ${name}`}
          unit={unit}
          height={size.height - CHART_FRAME_PX - (size.width < legendPx ? LEGEND.linePx : 0)}
        />
      )}
    </div>
  );
});
