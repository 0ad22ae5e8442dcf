/** The life of a process along a time axis, which may run in any direction, and the tree that supervises it. */
import type { ReactNode } from "react";
import type { Point } from "./geometry.ts";

/** `first` is the process that was there at the start, `new` one that has replaced it, and `down` the time without any. */
export type Life = "first" | "new" | "down";

interface LifelineProps {
  readonly from: Point;
  readonly to: Point;
  readonly life: Life;
  readonly width?: number;
}

const TONES = { first: "accent", new: "good", down: "bad" } as const;

export function Lifeline({ from, to, life, width = 5 }: LifelineProps): ReactNode {
  return (
    <path
      className="picture-lifeline"
      d={`M${from.x.toFixed(1)} ${from.y.toFixed(1)}L${to.x.toFixed(1)} ${to.y.toFixed(1)}`}
      data-tone={TONES[life]}
      strokeWidth={life === "down" ? 1.5 : width}
      strokeDasharray={life === "down" ? "2 4" : undefined}
    />
  );
}

/** The edges from a supervisor down to its children. */
export function Branches({ from, to }: { readonly from: Point; readonly to: readonly Point[] }): ReactNode {
  const edges = to.map(({ x, y }) => `M${from.x} ${from.y}V${(from.y + y) / 2}H${x}V${y}`);
  return <path className="picture-link" data-tone="quiet" strokeWidth={1.5} d={edges.join("")} />;
}
