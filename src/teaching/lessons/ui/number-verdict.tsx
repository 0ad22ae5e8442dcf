/** One scale with up to three lines: the prediction, the measured value with its interval, and the closed-form value. */

import { Terms } from "../../../web/glossary/terms.tsx";
import type { Stated } from "../model/figures.ts";
import type { Figure, NumberGate } from "../model/lesson.ts";
import { useLesson, useQuantity, useText } from "./lesson-context.ts";

const WIDTH = 360;
const PAD = 10;
const LINE_Y = 34;

interface NumberVerdictProps {
  readonly gate: NumberGate;
  readonly figure: Figure;
  readonly stated: Stated;
  readonly guess: number | undefined;
}

export function NumberVerdict({ gate: { min, max }, figure, stated, guess }: NumberVerdictProps) {
  const { messages } = useLesson();
  const text = useText();
  const { unit, theory } = figure;
  // A single seed gives no confidence interval.
  const interval = stated.interval !== null && stated.interval.count > 1 ? stated.interval : null;
  const measured = Number(stated.value);
  const formula = theory === undefined ? undefined : Number(theory.value);
  const [low, high] = [Math.min(min, measured), Math.max(max, measured)];
  const x = (value: number): number => PAD + ((value - low) / (high - low)) * (WIDTH - 2 * PAD);
  const { write } = useQuantity();
  return (
    <>
      <svg className="lesson-scale" viewBox={`0 0 ${WIDTH} 58`} aria-hidden="true">
        <line className="lesson-scale-axis" x1={PAD} x2={WIDTH - PAD} y1={LINE_Y} y2={LINE_Y} />
        <text x={PAD} y="54">
          {write(low)}
        </text>
        <text x={WIDTH - PAD} y="54" textAnchor="end">
          {write(high, unit)}
        </text>
        {interval === null ? null : (
          <rect
            className="lesson-scale-interval"
            x={x(Math.max(low, interval.low))}
            width={Math.max(2, x(Math.min(high, interval.high)) - x(Math.max(low, interval.low)))}
            y="14"
            height="24"
          />
        )}
        {formula === undefined ? null : (
          <line className="lesson-scale-formula" x1={x(formula)} x2={x(formula)} y1="6" y2="42" />
        )}
        <line className="lesson-scale-measured" x1={x(measured)} x2={x(measured)} y1="10" y2="40" />
        {guess === undefined ? null : <path className="lesson-scale-you" d={`M${x(guess)} 32l-7 -13h14z`} />}
      </svg>
      <dl className="lesson-verdict-values">
        {guess === undefined ? null : <Value mark="you" name={messages.you} value={write(guess, unit)} />}
        <Value mark="measured" name={messages.measured} value={write(measured, unit)}>
          {interval === null
            ? null
            : `${interval.count}\u00a0${messages.seeds}, ${messages.interval} ${write(interval.low)}\u00a0${messages.to}\u00a0${write(interval.high)}`}
        </Value>
        {formula === undefined ? null : (
          <Value mark="formula" name={messages.formula} value={write(formula, unit)} />
        )}
      </dl>
      {theory === undefined ? null : <p className="hint">{text(theory.text)}</p>}
    </>
  );
}

interface ValueProps {
  readonly mark: "you" | "measured" | "formula";
  readonly name: string;
  readonly value: string;
  readonly children?: string | null;
}

/** A value with the mark it has in the picture. */
function Value({ mark, name, value, children }: ValueProps) {
  const { language } = useLesson();
  return (
    <div>
      <dt data-mark={mark}>{name}</dt>
      <dd>
        {value}
        {children ? (
          <span className="hint">
            <Terms text={children} language={language} />
          </span>
        ) : null}
      </dd>
    </div>
  );
}
