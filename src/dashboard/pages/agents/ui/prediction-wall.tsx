/** What one agent makes of the first validation samples, with its mistakes marked. */
import { memo, type ReactNode } from "react";
import { ChartFigure } from "../../../parts/charts/chart-figure.tsx";
import type { XyData } from "../../../parts/charts/chart-types.ts";
import { fitAxis } from "../../../parts/charts/fit-axis.ts";
import { XyChart } from "../../../parts/charts/xy-chart.tsx";
import { Digit } from "../../shared/ui/digit.tsx";
import type { Predictions } from "../../shared/view/assigns.ts";
import { rounded } from "../../shared/view/messages.ts";
import "./prediction-wall.css";

export const PredictionWall = memo(function PredictionWall(props: {
  readonly predictions: Predictions;
}): ReactNode {
  const { samples, classes, target, agent } = props.predictions;
  if (classes.length === 0) return <RegressionPlot predictions={props.predictions} />;
  return (
    <ol className="prediction-wall" aria-label={`Predictions of ${agent}`} data-named={target !== null}>
      {[...samples.entries()].map(([row, { pixels, label, predicted }]) => (
        <li key={row} data-wrong={label !== predicted}>
          {target === null ? <Digit pixels={pixels} label={label} /> : null}
          <span>
            <span className="visually-hidden">predicted </span>
            <b>{classes[predicted]}</b> {label === predicted ? "✓" : "✕"}
            <small>{label === predicted ? null : ` is ${classes[label]}`}</small>
          </span>
        </li>
      ))}
    </ol>
  );
});

/** Predicted against actual values of the validation rows. A perfect model puts every dot on the diagonal. */
const RegressionPlot = memo(function RegressionPlot(props: { readonly predictions: Predictions }): ReactNode {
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
