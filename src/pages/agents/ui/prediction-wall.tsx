/** What one agent makes of the first validation samples, with its mistakes marked. */
import { memo, type ReactNode } from "react";
import { Digit } from "../../shared/ui/digit.tsx";
import type { Predictions } from "../../shared/view/assigns.ts";
import { RegressionPlot } from "./regression-plot.tsx";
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
