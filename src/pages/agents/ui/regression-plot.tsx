/** Predicted against actual values of the validation rows. A perfect model puts every dot on the diagonal. */

import { memo, type ReactNode } from "react";
import { ChartFigure } from "../../../web/charts/chart-figure.tsx";
import type { XyData } from "../../../web/charts/chart-types.ts";
import { fitAxis } from "../../../web/charts/fit-axis.ts";
import { XyChart } from "../../../web/charts/xy-chart.tsx";
import type { Predictions } from "../../shared/view/assigns.ts";
import { rounded } from "../../shared/view/messages.ts";

export const RegressionPlot = memo(function RegressionPlot(props: {
  readonly predictions: Predictions;
}): ReactNode {
  const { samples, target } = props.predictions;
  const actual = samples.map(({ label }) => label);
  const axis = fitAxis(
    samples.map(({ predicted }) => predicted),
    actual,
  );
  const data: XyData = {
    x: { ...axis, title: "actual" },
    y: { ...axis, title: "predicted" },
    series: [
      {
        id: "diagonal",
        kind: "line",
        points: axis.domain.map((x) => ({ x, y: x })),
        colour: "var(--text-hint)",
        dash: "4 4",
      },
    ],
    dots: samples.map(({ label, predicted }, id) => ({
      ...{ id, x: label, y: predicted, colour: "var(--series-1)", radiusPx: 3, fillOpacity: 0.6 },
      label: `actual ${rounded(label)}, predicted ${rounded(predicted)}`,
    })),
  };
  return (
    <ChartFigure title="Predicted against actual" hint={`${target} on ${samples.length} validation rows`}>
      <XyChart data={data} height={240} />
    </ChartFigure>
  );
});
