/** The drawn curve against the measured one, with the closed-form one behind them, and all three as a table. */

import type { Stated } from "../../analysis/lessons/figures.ts";
import type { CurveGate, Figure } from "../../analysis/lessons/lesson.ts";
import { CurveFrame, curvePoints } from "./curve-frame.tsx";
import { useLesson, useQuantity, useText } from "./lesson-context.ts";

interface CurveVerdictProps {
  readonly gate: CurveGate;
  readonly figure: Figure;
  readonly stated: Stated;
  readonly guess: readonly number[] | undefined;
}

export function CurveVerdict({ gate, figure, stated, guess }: CurveVerdictProps) {
  const { messages } = useLesson();
  const text = useText();
  const { write } = useQuantity();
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
  return (
    <>
      <CurveFrame gate={gate} title={text(figure.title)}>
        {curves.map(({ mark, heights }) => (
          <polyline
            key={mark}
            className={`lesson-curve-${mark}`}
            points={curvePoints(gate, heights).join(" ")}
          />
        ))}
      </CurveFrame>
      <table className="lesson-verdict-options">
        <thead>
          <tr>
            <th scope="col">{text(gate.x.title)}</th>
            {curves.map(({ mark, name }) => (
              <th key={mark} scope="col" data-mark={mark}>
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {gate.x.values.map((x, i) => (
            <tr key={x}>
              <th scope="row">{x}</th>
              {curves.map(({ mark, heights }) => (
                <td key={mark}>{write(heights[i] ?? null, unit)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {theory === undefined ? null : <p className="lesson-hint">{text(theory.text)}</p>}
    </>
  );
}
