/** The drawn curve against the measured one, with the closed-form one behind them, and all three as a table. */

import type { XyAxis, XySeries } from "../../../web/charts/chart-types.ts";
import { XyChart } from "../../../web/charts/xy-chart.tsx";
import { PlainTable } from "../../../web/parts/plain-table.tsx";
import type { Stated } from "../model/figures.ts";
import type { CurveGate, Figure } from "../model/lesson.ts";
import { CURVE } from "./curve-frame.tsx";
import { useLesson, useQuantity, useText } from "./lesson-context.ts";

interface CurveVerdictProps {
  readonly gate: CurveGate;
  readonly figure: Figure;
  readonly stated: Stated;
  readonly guess: readonly number[] | undefined;
}

const STYLES = {
  formula: { colour: "var(--text-secondary)", dash: "3 3" },
  measured: { colour: "var(--text)" },
  you: { colour: "var(--accent)" },
} as const;

export function CurveVerdict({ gate, figure, stated, guess }: CurveVerdictProps) {
  const { messages } = useLesson();
  const text = useText();
  const { write, unitOf } = useQuantity();
  const { theory, unit } = figure;
  const curves = (
    [
      ["formula", messages.formula, theory?.value],
      ["measured", messages.measured, stated.value],
      ["you", messages.you, guess],
    ] as const
  ).flatMap(([mark, name, heights]) =>
    heights === undefined ? [] : [{ mark, name, heights: heights as readonly number[] }],
  );
  // The points are evenly spaced whatever their x values, as in the field where the guess was drawn.
  const ticks = gate.x.values.map((_, i) => i);
  const xAxis: XyAxis = {
    domain: [0, ticks.length - 1],
    title: text(gate.x.title),
    ticks,
    format: (i) => String(gate.x.values[i] ?? ""),
  };
  const yAxis: XyAxis = {
    domain: [gate.min, gate.max],
    title: unitOf(unit),
    ticks: [gate.min, (gate.min + gate.max) / 2, gate.max],
    format: (value) => write(value),
  };
  const series = curves.map(({ mark, name, heights }): XySeries => {
    return {
      id: mark,
      label: name,
      kind: "line",
      points: heights.map((y, x) => ({ x, y })),
      ...STYLES[mark],
    };
  });
  return (
    <>
      <XyChart data={{ x: xAxis, y: yAxis, series }} height={CURVE.height} />
      <PlainTable
        className="ruled lesson-verdict-options"
        columns={[
          { title: text(gate.x.title), cell: String },
          ...curves.map(({ name, heights }) => ({
            title: name,
            cell: (_x: unknown, i: number) => write(heights[i] ?? null, unit),
          })),
        ]}
        rows={gate.x.values}
        rowId={String}
      />
      {theory === undefined ? null : <p className="hint">{text(theory.text)}</p>}
    </>
  );
}
