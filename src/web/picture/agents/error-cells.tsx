/** What an agent still gets wrong: a disc for each class, whose area is the share of that class that it misreads. */
import type { ReactNode } from "react";
import { Label } from "../shapes.tsx";
import type { BodySize } from "./agent-rows.tsx";

export interface ErrorScale {
  /** A disc fills its cell at this percentage. Beyond it, only its figure grows. */
  readonly fullPercent: number;
  /** From this percentage of wrong answers, a class is drawn as trouble. */
  readonly highPercent: number;
}

/** The agents learn the digits almost without errors. */
export const DIGITS_SCALE: ErrorScale = { fullPercent: 25, highPercent: 20 };

/** A table may be hard to learn, so its scale is the smallest at which three quarters of the team's discs differ in size. */
export function chooseErrorScale(errors: readonly (number | null)[]): ErrorScale {
  const drawn = errors.filter((percent) => percent !== null && percent > 0) as readonly number[];
  const fits = (full: number): boolean =>
    4 * drawn.filter((percent) => percent > full).length <= drawn.length;
  const fullPercent = [25, 50].find(fits) ?? 100;
  return { fullPercent, highPercent: 0.8 * fullPercent };
}

/** A high figure that its disc cannot hold is written smaller, on a capsule of this height. */
const CAPSULE = { height: 13, fontSize: 11, digitWidth: 6.6 } as const;
/** The least radius of a disc that holds a text, by the text's length. */
const TEXT_RADIUS = [0, 7.5, 9.5, 15, 18] as const;

interface ErrorCellsProps extends BodySize {
  /** The percentage that it gets wrong of each class; null for a class without rows. */
  readonly errors: readonly (number | null)[];
  readonly isWorking: boolean;
  readonly scale: ErrorScale;
}

/** A row's discs are two paths, because an element for each would be costly in a large team. */
export function ErrorCells({ errors, isWorking, scale, width, height }: ErrorCellsProps): ReactNode {
  const step = width / errors.length;
  const radiusMax = Math.max(0, Math.min(step - 2, 1.08 * height) / 2);
  const discs = errors.flatMap((percent, label) => {
    if (!percent) return [];
    const r = Math.round(10 * radiusMax * Math.sqrt(Math.min(1, percent / scale.fullPercent))) / 10;
    const at = { x: Math.round(step * (label + 0.5) - 1), y: Math.round(height / 2) };
    const path = `M${at.x} ${at.y}m${-r} 0a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;
    const isHigh = isWorking && percent >= scale.highPercent;
    // Without its sign, a figure below 10 would be taken for a digit that the agent has read.
    const texts = isHigh ? [`${percent}%`, `${percent}`] : [`${percent}%`];
    // "8%" needs the room of "10%", or else the smaller error would have a figure and the larger none.
    const fits = ({ length }: string): boolean =>
      r >= (TEXT_RADIUS[isHigh ? length : Math.max(3, length)] ?? 0);
    const text = texts.find(fits);
    const needsCapsule = isHigh && text === undefined && height >= CAPSULE.height - 1;
    const capsuleWidth = needsCapsule ? Math.min(step - 1, 5 + CAPSULE.digitWidth * `${percent}`.length) : 0;
    return { label, at, path, isHigh, capsuleWidth, text: needsCapsule ? `${percent}` : text };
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
        .map(({ label, text, at, isHigh, capsuleWidth }) => (
          <g key={label} className={isHigh ? "agent-errors-high" : undefined}>
            {capsuleWidth > 0 && (
              <rect
                x={at.x - capsuleWidth / 2}
                y={at.y - CAPSULE.height / 2}
                width={capsuleWidth}
                height={CAPSULE.height}
                rx={CAPSULE.height / 2}
              />
            )}
            <Label at={at} isBold={isHigh} {...(capsuleWidth > 0 && { size: CAPSULE.fontSize })}>
              {text}
            </Label>
          </g>
        ))}
    </>
  );
}
