/** The messages of a team's picture, as arcs at the left of its rows. */
import type { ReactNode } from "react";
import { fitted, textWidth } from "../search/scales.ts";
import { Label } from "../shapes.tsx";

export interface RowArrow {
  /** The ids of two rows. An arrow with an unknown end is not drawn. */
  readonly from: string;
  readonly to: string;
  /** The arrow's label. Only a few are shown: the selected row's first, then others while there is room. Equal labels are shown once. */
  readonly text?: string | undefined;
  /** Whether the message was lost. Its arrow ends in a cross, short of the receiver. */
  readonly isLost?: boolean | undefined;
}

interface ArrowsProps {
  readonly arrows: readonly RowArrow[];
  readonly selected: string | null;
  /** The x-coordinate at which the arcs begin and end. */
  readonly right: number;
  /** The y-coordinate of the middle of each row, by its id. */
  readonly heights: ReadonlyMap<string, number>;
}

/** An arc leaves a little beside the middle of its row, so that it does not hide the head of one that arrives there. */
const APART = 5;
const [TEXTS_MAX, TEXT_HEIGHT] = [3, 20];
/** How far labelled arcs may bulge, which leaves the rest of the width to the labels, and the least width at which labels are drawn. */
const [REACH_BESIDE_TEXT, TEXT_ROOM_MIN] = [62, 56];

export function Arrows({ arrows, selected, right, heights }: ArrowsProps): ReactNode {
  const unique = new Map(arrows.map((arrow) => [`${arrow.from} ${arrow.to} ${arrow.isLost}`, arrow]));
  const hasTexts = right >= TEXT_ROOM_MIN && arrows.some(({ text }) => text);
  const reachMax = Math.min(right - 3, hasTexts ? REACH_BESIDE_TEXT : right);
  const arcs = [...unique].flatMap(([key, arrow]) => {
    const [fromY, toY] = [heights.get(arrow.from), heights.get(arrow.to)];
    if (fromY === undefined || toY === undefined) return [];
    const isOwn = arrow.from === selected || arrow.to === selected;
    const reach = reachMax * (0.3 + 0.7 * Math.min(1, Math.abs(toY - fromY) / 300));
    return { ...arrow, key, isOwn, fromY: fromY + (toY > fromY ? APART : -APART), toY, reach };
  });
  const titled: ((typeof arcs)[number] & { readonly y: number })[] = [];
  for (const arc of arcs.toSorted((a, b) => Number(b.isOwn) - Number(a.isOwn))) {
    const y = (arc.fromY + arc.toY) / 2;
    const hasRoom =
      titled.length < TEXTS_MAX && titled.every((other) => Math.abs(other.y - y) >= TEXT_HEIGHT);
    const isNew = titled.every(({ text }) => text !== arc.text);
    if (hasTexts && arc.text && hasRoom && isNew) titled.push({ ...arc, y });
  }
  return (
    <g className="agent-arrows">
      {arcs
        .toSorted((a, b) => Number(a.isOwn) - Number(b.isOwn))
        .map(({ key, isOwn, isLost, fromY, toY, reach }) => {
          // A cubic curve reaches three quarters of the way to its control points.
          const [controlX, endX] = [right - reach / 0.75, right - (isLost ? 10 : 8)];
          return (
            <g
              key={key}
              data-tone={isLost ? "bad" : isOwn ? "accent" : "quiet"}
              data-own={isOwn}
              data-lost={isLost}
            >
              <path d={`M${right} ${fromY}C${controlX} ${fromY} ${controlX} ${toY} ${endX} ${toY}`} />
              {isLost ? (
                <path className="agent-arrow-cross" d={`M${endX} ${toY - 4}l8 8m0-8l-8 8`} />
              ) : (
                <path className="agent-arrow-head" d={`M${right + 1} ${toY}l-10-5v10z`} />
              )}
            </g>
          );
        })}
      {titled.map(({ key, text = "", y, isOwn, isLost }) => {
        // A text ends before the widest arc at its height. Only in a narrow picture does it begin at the edge, and lie across arcs.
        const passing = arcs.filter(
          ({ fromY, toY }) => Math.abs(y - (fromY + toY) / 2) < Math.abs(toY - fromY) / 2 + 8,
        );
        const room = right - Math.max(...passing.map(({ reach }) => reach)) - 4;
        const isBeside = room >= TEXT_ROOM_MIN;
        const shown = fitted(text, isBeside ? 0.93 * room : right - 16);
        const [x, anchor] =
          isBeside || textWidth(shown) <= room ? ([room, "end"] as const) : ([0, "start"] as const);
        return (
          <Label key={key} at={{ x, y }} anchor={anchor} tone={isLost ? "bad" : isOwn ? "accent" : "neutral"}>
            {shown}
          </Label>
        );
      })}
    </g>
  );
}

/** A small arrow for a legend. */
export const ARROW_MARK: ReactNode = (
  <g className="agent-arrows">
    <g data-tone="quiet">
      <path d="M-10 0H2" />
      <path className="agent-arrow-head" d="M11 0l-10-5v10z" />
    </g>
  </g>
);
