/**
 * The input for drawing a predicted curve, with one point per x value, moved by pointer or arrow keys. Each point is a
 * slider, so the curve also works with a screen reader.
 */
import { type KeyboardEvent, type PointerEvent, useRef } from "react";
import type { CurveGate } from "../model/lesson.ts";
import { CURVE, CurveFrame, curvePoints, heightAt } from "./curve-frame.tsx";
import { readGuess, writeGuess } from "./guess.ts";
import { useGuess, useLesson, useQuantity, useText } from "./lesson-context.ts";

export function CurveField({ gate }: { readonly gate: CurveGate }) {
  const { lesson, messages } = useLesson();
  const text = useText();
  const { write } = useQuantity();
  const [guess, setGuess] = useGuess(gate);
  const picture = useRef<SVGSVGElement>(null);
  const { min, max, step, x } = gate;
  const drawn = readGuess(gate, guess) as readonly number[] | undefined;
  const heights = drawn ?? x.values.map(() => min + (max - min) / 2);
  const unit = lesson.figures[gate.figure]?.unit ?? "";
  const put = (index: number, height: number): void => {
    const inside = Math.min(max, Math.max(min, Math.round(height / step) * step));
    setGuess(writeGuess(heights.map((one, i) => (i === index ? inside : one))));
  };
  const draw = (event: PointerEvent<SVGSVGElement>): void => {
    const box = picture.current?.getBoundingClientRect();
    if (box === undefined || event.buttons === 0) return;
    const [px, py] = [
      ((event.clientX - box.left) / box.width) * CURVE.width,
      ((event.clientY - box.top) / box.height) * CURVE.height,
    ];
    const distances = curvePoints(gate, heights).map(([at]) => Math.abs(at - px));
    put(distances.indexOf(Math.min(...distances)), heightAt(gate, py));
  };
  const onKeyDown = (event: KeyboardEvent, index: number): void => {
    const by = { ArrowUp: step, ArrowDown: -step, PageUp: 5 * step, PageDown: -5 * step }[event.key];
    if (by === undefined) return;
    event.preventDefault();
    put(index, (heights[index] ?? min) + by);
  };
  return (
    <div className="lesson-gate-curve">
      <CurveFrame
        gate={gate}
        title={text(gate.question)}
        ref={picture}
        onPointerDown={draw}
        onPointerMove={draw}
      >
        <polyline
          className="lesson-curve-you"
          data-empty={drawn === undefined}
          points={curvePoints(gate, heights).join(" ")}
        />
        {curvePoints(gate, heights).map(([cx, cy], i) => (
          <circle
            key={x.values[i]}
            className="lesson-curve-point"
            cx={cx}
            cy={cy}
            r="9"
            role="slider"
            tabIndex={0}
            aria-orientation="vertical"
            aria-label={`${text(x.title)} ${x.values[i]}`}
            aria-valuemin={min}
            aria-valuemax={max}
            aria-valuenow={heights[i]}
            aria-valuetext={drawn === undefined ? "–" : write(heights[i] ?? 0, unit)}
            onKeyDown={(event) => onKeyDown(event, i)}
          />
        ))}
      </CurveFrame>
      <p className="hint">{messages.draw}</p>
    </div>
  );
}
