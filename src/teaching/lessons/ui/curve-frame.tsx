/** The axes and point positions of a predicted or measured curve. */
import type { PointerEventHandler, ReactNode, Ref } from "react";
import type { CurveGate } from "../model/lesson.ts";
import { useLesson, useQuantity, useText } from "./lesson-context.ts";

export const CURVE = { width: 360, height: 190, left: 44, right: 14, top: 12, bottom: 34 } as const;

interface CurveFrameProps {
  readonly gate: CurveGate;
  readonly title: string;
  readonly ref?: Ref<SVGSVGElement>;
  readonly onPointerDown?: PointerEventHandler<SVGSVGElement>;
  readonly onPointerMove?: PointerEventHandler<SVGSVGElement>;
  readonly children: ReactNode;
}

export function CurveFrame({ gate, title, children, ...rest }: CurveFrameProps) {
  const { lesson } = useLesson();
  const text = useText();
  const { write, unitOf } = useQuantity();
  const { width, height, left, right, bottom } = CURVE;
  const unit = lesson.figures[gate.figure]?.unit ?? "";
  const floor = height - bottom;
  return (
    <svg className="lesson-curve" viewBox={`0 0 ${width} ${height}`} {...rest}>
      <title>{title}</title>
      {[gate.min, (gate.min + gate.max) / 2, gate.max].map((value) => (
        <g key={value} className="lesson-curve-axis">
          <line x1={left} x2={width - right} y1={yAt(gate, value)} y2={yAt(gate, value)} />
          <text x={left - 6} y={yAt(gate, value) + 4} textAnchor="end">
            {write(value)}
          </text>
        </g>
      ))}
      {curvePoints(gate, gate.x.values).map(([x], i) => (
        <text key={gate.x.values[i]} className="lesson-curve-label" x={x} y={floor + 14} textAnchor="middle">
          {gate.x.values[i]}
        </text>
      ))}
      <text className="lesson-curve-label" x={width - right} y={height - 4} textAnchor="end">
        {text(gate.x.title)}
      </text>
      <text className="lesson-curve-label" x={2} y={height - 4}>
        {unitOf(unit)}
      </text>
      {children}
    </svg>
  );
}

/** The plot positions of these y values, evenly spaced whatever the x values are. */
export function curvePoints(
  gate: CurveGate,
  heights: readonly number[],
): readonly (readonly [number, number])[] {
  const span = CURVE.width - CURVE.left - CURVE.right - 20;
  const gap = span / Math.max(1, gate.x.values.length - 1);
  return heights.map((height, i) => [CURVE.left + 10 + i * gap, yAt(gate, height)]);
}

/** Converts a y position in the plot to a value. */
export function heightAt({ min, max }: CurveGate, y: number): number {
  const room = CURVE.height - CURVE.top - CURVE.bottom;
  return max - ((y - CURVE.top) / room) * (max - min);
}

function yAt({ min, max }: CurveGate, height: number): number {
  const room = CURVE.height - CURVE.top - CURVE.bottom;
  const inside = Math.min(max, Math.max(min, height));
  return CURVE.top + ((max - inside) / (max - min)) * room;
}
