/** The training and validation loss after each round, with the round that early stopping keeps. */

import type { ReactNode } from "react";
import { pluralize } from "../../../engine/base/index.ts";
import { ChartFigure } from "../../../web/charts/chart-figure.tsx";
import type { XyData } from "../../../web/charts/chart-types.ts";
import { ValueTable } from "../../../web/charts/value-table.tsx";
import { XyChart } from "../../../web/charts/xy-chart.tsx";
import { formatNumber } from "../../../web/widgets/format.ts";
import type { BoostingData } from "../view/boosting-view.ts";
import { lossName } from "./wording.ts";

const TITLE = "Loss by round";
const HEIGHT = 220;
const ROUNDS_MIN = 10;

function curvesOf(data: BoostingData): XyData {
  const { losses, bestRounds, phase } = data;
  const points = (values: readonly number[]) => values.map((y, index) => ({ x: index + 1, y }));
  const top = Math.max(...losses.train, ...losses.validation, 0) || 1;
  const label = `${phase === "fit" ? "best" : "kept"}: ${bestRounds}`;
  return {
    x: { title: "round", domain: [0, ROUNDS_MIN * Math.ceil((losses.validation.length + 1) / ROUNDS_MIN)] },
    // The hint names the loss, because the rule's label would overprint an axis title.
    y: { domain: [0, 1.05 * top] },
    series: [
      {
        id: "train",
        label: "Training",
        kind: "line",
        points: points(losses.train),
        colour: "var(--series-5)",
        dash: "5 4",
      },
      {
        id: "validation",
        label: "Validation",
        kind: "line",
        points: points(losses.validation),
        colour: "var(--series-1)",
        widthPx: 2,
      },
    ],
    rules: bestRounds === 0 ? [] : [{ axis: "x", at: bestRounds, label, dashed: true }],
  };
}

function stoppingText({ phase, losses, bestRounds, hyperparameters: { patience } }: BoostingData): string {
  if (patience === 0) return "Early stopping is off.";
  const rounds = losses.validation.length;
  if (phase === "tune" || phase === "fit")
    return `The fit stops after ${pluralize(patience, "round")} without a lower validation loss.`;
  return rounds - bestRounds >= patience
    ? `Stopped early after round ${rounds}; round ${bestRounds} was the best.`
    : `The fit reached its limit of ${pluralize(rounds, "round")}.`;
}

export function LossChart({ data }: { readonly data: BoostingData }): ReactNode {
  const { train, validation } = data.losses;
  const rows = validation.map((loss, index) => [
    `${index + 1}`,
    formatNumber(train[index] ?? null),
    formatNumber(loss),
  ]);
  return (
    <ChartFigure
      title={TITLE}
      hint={`${lossName(data)} on the validation rows (solid) and the training rows (dashed). ${stoppingText(data)}`}
      table={
        <ValueTable title={TITLE} height={HEIGHT} columns={["Round", "Training", "Validation"]} rows={rows} />
      }
    >
      <XyChart data={curvesOf(data)} height={HEIGHT} />
    </ChartFigure>
  );
}
