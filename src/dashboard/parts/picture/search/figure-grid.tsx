/** The horizontal lines of a plot: its ticks, and the objective. */
import type { ReactNode } from "react";
import { figureText } from "#analysis/trials/wording.ts";
import { Label } from "../shapes.tsx";
import { type FigureAxis, textWidth } from "./scales.ts";
import "./search.css";

/** The room at the sides of a plot. The handle below it has the same. */
export const MARGIN = { left: 48, right: 18 } as const;

interface FigureGridProps {
  readonly axis: FigureAxis;
  readonly right: number;
  readonly target: number | null;
  readonly unit: string;
}

export function FigureGrid({ axis: { ticks, yOf }, right, target, unit }: FigureGridProps): ReactNode {
  const { left } = MARGIN;
  return (
    <>
      {ticks.map((tick) => (
        <g key={tick}>
          <path className="search-grid" d={`M${left} ${yOf(tick)}H${right}`} />
          <Label at={{ x: left - 6, y: yOf(tick) }} anchor="end" tone="quiet">
            {figureText(tick, unit === "%" ? unit : "", 4)}
          </Label>
        </g>
      ))}
      {target === null ? null : <path className="search-target" d={`M${left} ${yOf(target)}H${right}`} />}
    </>
  );
}

/** The labels of marks take this much room at the top of a plot, so a target that high is labelled below its line. */
const MARKS_PX = 34;

interface TargetLabelProps extends FigureGridProps {
  readonly name: string;
  /** Where vertical lines cross the plot. The label takes the first gap between them that is wide enough. */
  readonly crossings: readonly number[];
  readonly isBelow?: boolean;
}

/** Drawn after any curves, so that they do not strike it through. */
export function TargetLabel(props: TargetLabelProps): ReactNode {
  const { axis, right, target, unit, name, crossings, isBelow } = props;
  if (target === null) return null;
  const text = `${name} ${figureText(target, unit)}`;
  const [left, width, y] = [MARGIN.left + 2, textWidth(text), axis.yOf(target)];
  const isFree = (from: number): boolean =>
    from + width <= right && crossings.every((x) => x < from - 2 || x > from + width);
  const x = [left, right - width, ...crossings.map((one) => one + 6)].find(isFree) ?? left;
  return (
    <Label at={{ x, y: y + (isBelow || y < MARKS_PX ? 9 : -8) }} anchor="start">
      {text}
    </Label>
  );
}
