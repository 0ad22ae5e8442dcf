/** The global model's accuracy so far, beside that of the plain mean, with each change of attack or rule. */

import type { ReactNode } from "react";
import { TimeAxis, ValueAxis } from "#dashboard/parts/picture/axes.tsx";
import { clampShare, type Point, translate } from "#dashboard/parts/picture/geometry.ts";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { scoreText } from "#dashboard/parts/picture/score.ts";
import { Label } from "#dashboard/parts/picture/shapes.tsx";
import type { FederatedData } from "../view/federated-view.ts";
import { RULES } from "./outcome.ts";

interface Props {
  readonly data: FederatedData;
  readonly at: Point;
  readonly width: number;
  readonly height: number;
}

export function AccuracyPlot({ data, at, width, height }: Props): ReactNode {
  const { timeS, isRegression, markers } = data;
  const isLow = height < 200;
  const lines = linesOf(data);
  const [left, top, bottom] = isLow ? [190, 22, height - 18] : [36, 124, height - 22];
  const endS = Math.max(10, timeS.at(-1) ?? 0);
  const xOf = (atS: number): number => left + ((width - left) * atS) / endS;
  const yOf = (score: number): number => bottom - (bottom - top) * clampShare(score);
  const pointsOf = (values: readonly (number | null)[]): string =>
    values
      .flatMap((value, i) =>
        value === null ? [] : `${xOf(timeS[i] ?? 0).toFixed(1)},${yOf(value).toFixed(1)}`,
      )
      .join(" ");
  const marks = markers.map(({ atS, label }) => ({ x: xOf(atS), label }));
  return (
    <g transform={translate(at)}>
      <Label at={{ x: 0, y: 9 }} anchor="start" isBold>
        {isRegression ? "Validation score" : "Validation accuracy"}
      </Label>
      <ValueAxis
        {...{ left, top, bottom }}
        right={width}
        texts={isRegression ? ["0", "1"] : ["0%", "100%"]}
      />
      <TimeAxis left={left} right={width} y={bottom} fromS={0} toS={endS} />
      {marks.map(({ x }) => (
        <Link key={x} from={{ x, y: top - 4 }} to={{ x, y: bottom }} tone="neutral" isDashed />
      ))}
      {placeLabels(marks, left - 36, width).map(({ x, label }) => (
        <Label key={x} at={{ x, y: top - 13 }} size={12} isBold>
          {label}
        </Label>
      ))}
      {lines.map(({ name, values, tone, dashes }, i) => (
        <g key={name} data-tone={tone}>
          <polyline
            className="picture-link"
            points={pointsOf(values)}
            strokeWidth={2.5}
            strokeDasharray={dashes}
          />
          <Label at={{ x: 0, y: isLow ? 32 + 44 * i : 42 + 34 * i }} anchor="start" tone={tone} isBold>
            {name}
          </Label>
          <Label
            at={isLow ? { x: 0, y: 52 + 44 * i } : { x: width, y: 42 + 34 * i }}
            anchor={isLow ? "start" : "end"}
            size={isLow ? 19 : 24}
            tone={tone}
            isBold
          >
            {scoreText(values.at(-1) ?? 0, isRegression)}
          </Label>
        </g>
      ))}
    </g>
  );
}

function linesOf(data: FederatedData) {
  const { summary } = data;
  return [
    { name: RULES[summary.aggregator].name, values: data.accuracy, tone: "accent", dashes: undefined },
    ...(summary.baselineAccuracy === undefined || summary.aggregator === "mean"
      ? []
      : [
          {
            name: "Baseline: plain mean",
            values: data.baselineAccuracy,
            tone: "second",
            dashes: "6 4",
          } as const,
        ]),
  ] as const;
}

// Places the labels of a plot's markers in one row.

interface Mark {
  readonly x: number;
  readonly label: string;
}

const CHARACTER_PX = 7;
const GAP_PX = 6;

/** The centres of the labels. Newer ones have priority: an older one moves left, and is dropped if it would leave its marker. */
export function placeLabels(marks: readonly Mark[], left: number, right: number): readonly Mark[] {
  const placed: Mark[] = [];
  let freeUntil = right;
  for (const { x, label } of marks.toReversed()) {
    const half = (CHARACTER_PX * label.length) / 2;
    if (placed.length > 0 && freeUntil < Math.max(x, left + 2 * half)) continue;
    const centre = Math.min(freeUntil - half, Math.max(left + half, x));
    placed.unshift({ x: centre, label });
    freeUntil = centre - half - GAP_PX;
  }
  return placed;
}
