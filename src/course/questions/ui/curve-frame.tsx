/** The axes and point positions of a predicted or measured curve. */
import type { PointerEventHandler, ReactNode, Ref } from "react";
import { formatNumber } from "#dashboard/parts/widgets/format.ts";
import type { CurveQuestion } from "../model/question.ts";

export const CURVE = { width: 360, height: 190, left: 44, right: 14, top: 12, bottom: 34 } as const;

interface CurveFrameProps {
  readonly question: CurveQuestion;
  readonly title: string;
  readonly ref?: Ref<SVGSVGElement>;
  readonly onPointerDown?: PointerEventHandler<SVGSVGElement>;
  readonly onPointerMove?: PointerEventHandler<SVGSVGElement>;
  readonly children: ReactNode;
}

export function CurveFrame({ question, title, children, ...rest }: CurveFrameProps) {
  const { width, height, left, right, bottom } = CURVE;
  const floor = height - bottom;
  return (
    <svg className="question-curve" viewBox={`0 0 ${width} ${height}`} {...rest}>
      <title>{title}</title>
      {[question.min, (question.min + question.max) / 2, question.max].map((value) => (
        <g key={value} className="question-curve-axis">
          <line x1={left} x2={width - right} y1={yAt(question, value)} y2={yAt(question, value)} />
          <text x={left - 6} y={yAt(question, value) + 4} textAnchor="end">
            {formatNumber(value)}
          </text>
        </g>
      ))}
      {curvePoints(question, question.x.values).map(([x], i) => (
        <text
          key={question.x.values[i]}
          className="question-curve-label"
          x={x}
          y={floor + 14}
          textAnchor="middle"
        >
          {question.x.values[i]}
        </text>
      ))}
      <text className="question-curve-label" x={width - right} y={height - 4} textAnchor="end">
        {question.x.title}
      </text>
      <text className="question-curve-label" x={2} y={height - 4}>
        {question.unit}
      </text>
      {children}
    </svg>
  );
}

/** The plot positions of these y values, evenly spaced whatever the x values are. */
export function curvePoints(
  question: CurveQuestion,
  heights: readonly number[],
): readonly (readonly [number, number])[] {
  const span = CURVE.width - CURVE.left - CURVE.right - 20;
  const gap = span / Math.max(1, question.x.values.length - 1);
  return heights.map((height, i) => [CURVE.left + 10 + i * gap, yAt(question, height)]);
}

/** Converts a y position in the plot to a value. */
export function heightAt({ min, max }: CurveQuestion, y: number): number {
  const room = CURVE.height - CURVE.top - CURVE.bottom;
  return max - ((y - CURVE.top) / room) * (max - min);
}

function yAt({ min, max }: CurveQuestion, height: number): number {
  const room = CURVE.height - CURVE.top - CURVE.bottom;
  const inside = Math.min(max, Math.max(min, height));
  return CURVE.top + ((max - inside) / (max - min)) * room;
}
