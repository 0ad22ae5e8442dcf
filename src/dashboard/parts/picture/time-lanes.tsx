/** Lanes with time from left to right, and stretches of time on them. */
import type { ReactNode } from "react";
import type { OutageWindow } from "#analysis/faults/fault.ts";
import { Link } from "./links.tsx";
import { Box, type Fill, Label } from "./shapes.tsx";
import type { Tone } from "./tone.ts";

interface LaneProps {
  /** It stands to the left of `left`. */
  readonly name: string;
  readonly y: number;
  readonly left: number;
  readonly right: number;
}

export function Lane({ name, y, left, right }: LaneProps): ReactNode {
  return (
    <>
      <Label at={{ x: left - 6, y }} anchor="end" isBold>
        {name}
      </Label>
      <Link from={{ x: left, y }} to={{ x: right, y }} width={0.75} />
    </>
  );
}

interface SpanProps {
  readonly left: number;
  readonly right: number;
  /** The middle. */
  readonly y: number;
  readonly height?: number;
  readonly tone: Tone;
  readonly fill: Fill;
  /** From the longest wording to the shortest. The first that fits is drawn. */
  readonly texts?: readonly string[];
}

const TEXT_SIZE = 12;
const CHARACTER_WIDTH = 0.58 * TEXT_SIZE;

const findFitting = (texts: readonly string[], width: number): string | undefined =>
  texts.find(({ length }) => length * CHARACTER_WIDTH + 2 <= width);

export function Span({ left, right, y, height = 18, texts = [], tone, fill }: SpanProps): ReactNode {
  const width = Math.max(2, right - left);
  const text = findFitting(texts, width);
  return (
    <Box at={{ x: left, y: y - height / 2 }} radius={3} {...{ width, height, tone, fill }}>
      {text === undefined ? null : (
        <Label at={{ x: width / 2, y: height / 2 }} size={TEXT_SIZE}>
          {text}
        </Label>
      )}
    </Box>
  );
}

export function FaultLane({
  window,
  height,
  ...lane
}: Omit<LaneProps, "name"> & { readonly window: OutageWindow; readonly height: number }): ReactNode {
  const x = timeScale(window, lane.left, lane.right);
  const spans = window.outages.map(({ input, label, mark, fromUs, toUs }) => {
    return { input, texts: [label, mark], left: x(fromUs), right: x(toUs ?? window.nowUs) };
  });
  return (
    <>
      <Lane name="Faults" {...lane} />
      {spans.map(({ input, texts, left, right }) => {
        // A kill does not last, so its words stand beside it, as far as the next fault leaves room.
        const limits = spans.flatMap((other) =>
          other.input !== input && other.right >= right ? other.left : [],
        );
        const room = Math.min(lane.right, ...limits) - right - 6;
        const beside = findFitting(texts, right - left) ? undefined : findFitting(texts, room);
        return (
          <g key={input}>
            <Span {...{ left, right, height, texts }} y={lane.y} tone="bad" fill="tint" />
            {beside && (
              <Label at={{ x: right + 6, y: lane.y - 8 }} anchor="start" size={TEXT_SIZE} tone="bad">
                {beside}
              </Label>
            )}
          </g>
        );
      })}
    </>
  );
}

/** Maps the times of a window to x. Earlier times go to its left edge. */
export function timeScale(
  { fromUs, toUs }: { readonly fromUs: number; readonly toUs: number },
  left: number,
  right: number,
): (us: number) => number {
  return (us) => left + ((right - left) * Math.max(0, us - fromUs)) / (toUs - fromUs);
}
