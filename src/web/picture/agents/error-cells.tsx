/** What an agent still gets wrong: a disc for each class, whose area is the share of that class that it misreads. */
import type { ReactNode } from "react";
import { Label } from "../shapes.tsx";
import type { BodySize } from "./agent-rows.tsx";

/** From this percentage of wrong answers, a class is drawn as trouble. */
export const ERROR_PERCENT_HIGH = 20;
/** A disc fills its cell at this percentage. Beyond it, only its figure grows. */
const ERROR_PERCENT_FULL = 25;
/** The least radius of a disc that holds a text, by the text's length. */
const TEXT_RADIUS = [0, 7.5, 9.5, 15, 18] as const;

interface ErrorCellsProps extends BodySize {
  /** The percentage that it gets wrong of each class; null for a class without rows. */
  readonly errors: readonly (number | null)[];
  readonly isWorking: boolean;
}

/** A row's discs are two paths, because an element for each would be costly in a large team. */
export function ErrorCells({ errors, isWorking, width, height }: ErrorCellsProps): ReactNode {
  const step = width / errors.length;
  const radiusMax = Math.max(0, Math.min(step - 2, 1.08 * height) / 2);
  const discs = errors.flatMap((percent, label) => {
    if (!percent) return [];
    const r = Math.round(10 * radiusMax * Math.sqrt(Math.min(1, percent / ERROR_PERCENT_FULL))) / 10;
    const at = { x: Math.round(step * (label + 0.5) - 1), y: Math.round(height / 2) };
    const path = `M${at.x} ${at.y}m${-r} 0a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;
    const isHigh = isWorking && percent >= ERROR_PERCENT_HIGH;
    // Without its sign, a figure below 10 would be taken for a digit that the agent has read.
    const texts = isHigh ? [`${percent}%`, `${percent}`] : [`${percent}%`];
    // "8%" needs the room of "10%", or else the smaller error would have a figure and the larger none.
    const fits = ({ length }: string): boolean =>
      r >= (TEXT_RADIUS[isHigh ? length : Math.max(3, length)] ?? 0);
    return { label, at, path, isHigh, text: texts.find(fits) };
  });
  const pathOf = (isHigh: boolean): string =>
    discs.map((disc) => (disc.isHigh === isHigh ? disc.path : "")).join("");
  return (
    <>
      <path className="agent-errors-track" d={`M0 ${Math.round(height / 2)}H${width}`} />
      <path className={isWorking ? "agent-errors-low" : "agent-cells-idle"} d={pathOf(false)} />
      <path className="agent-errors-high" d={pathOf(true)} />
      {discs
        .filter(({ text }) => text)
        .map(({ label, text, at, isHigh }) => (
          <g key={label} className={isHigh ? "agent-errors-high" : undefined}>
            <Label at={at} isBold={isHigh}>
              {text}
            </Label>
          </g>
        ))}
    </>
  );
}
