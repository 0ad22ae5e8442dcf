/** Residuals against predictions. Those of a good model form an even band around 0. */
import type { ReactNode } from "react";
import { amountText, type ModelReport, shortened } from "../../platform/mabeam/scoring/index.ts";
import { ValueAxis } from "../picture/axes.tsx";
import { Link } from "../picture/links.tsx";
import { Label } from "../picture/shapes.tsx";
import { StillPicture } from "./still-picture.tsx";

export function ResidualPlot({ report }: { readonly report: ModelReport }): ReactNode {
  const { residuals, target } = report;
  const predictions = residuals.map(({ predicted }) => predicted);
  const [least, most] = [Math.min(...predictions), Math.max(...predictions)];
  const reach = Math.max(...residuals.map(({ residual }) => Math.abs(residual))) || 1;
  const texts = [amountText(-reach), amountText(reach)] as const;
  const description = `For ${residuals.length} rows, predictions run from ${amountText(least)} to ${amountText(most)}, and no residual exceeds ${texts[1]}.`;
  return (
    <StillPicture label="Residual plot" description={description}>
      {({ width, height }) => {
        const [left, right, top, bottom] = [10 + 7 * texts[0].length, width - 6, 10, height - 36];
        const middle = (top + bottom) / 2;
        const xOf = (value: number): number =>
          left + (right - left) * (most > least ? (value - least) / (most - least) : 0.5);
        const points = residuals.map(
          ({ predicted, residual }, key) =>
            ({ key, cx: xOf(predicted), cy: middle - (residual / reach) * (middle - top) }) as const,
        );
        return (
          <>
            <ValueAxis {...{ left, right, top, bottom, texts }} />
            <Link
              from={{ x: left, y: middle }}
              to={{ x: right, y: middle }}
              tone="neutral"
              width={1}
              isDashed
            />
            <Label at={{ x: left - 4, y: middle }} anchor="end" size={11} tone="quiet">
              0
            </Label>
            <g className="report-points">
              {points.map(({ key, ...centre }) => (
                <circle key={key} {...centre} r={2.5} />
              ))}
            </g>
            <Label at={{ x: left, y: bottom + 12 }} anchor="start" size={11} tone="quiet">
              {amountText(least)}
            </Label>
            <Label at={{ x: right, y: bottom + 12 }} anchor="end" size={11} tone="quiet">
              {amountText(most)}
            </Label>
            <Label at={{ x: (left + right) / 2, y: bottom + 27 }} size={12} tone="quiet">
              {`predicted ${shortened(target, 24)}`}
            </Label>
          </>
        );
      }}
    </StillPicture>
  );
}
