/** What the pictures of the steps share. */

import type { ReactNode } from "react";
import { SECOND_US } from "#beam/base/index.ts";
import { TimeAxis } from "#dashboard/parts/picture/axes.tsx";
import type { Point } from "#dashboard/parts/picture/geometry.ts";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { Box, type Fill, Label } from "#dashboard/parts/picture/shapes.tsx";
import type { Tone } from "#dashboard/parts/picture/tone.ts";

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** One side of a step lays itself out in any size from 340 × 200. */
export interface DrawingProps<Facts> extends Size {
  readonly facts: Facts;
}

/** Below this width a drawing has a phone's labels. */
export const NARROW_WIDTH = 460;

interface TagProps {
  /** The middle of its left edge. */
  readonly at: Point;
  readonly width: number;
  readonly height?: number;
  readonly tone: Tone;
  readonly fill?: Fill;
  readonly children: string;
}

/** A box with the name of a process. */
export function Tag({ at, width, height = 30, tone, fill = "tint", children }: TagProps): ReactNode {
  return (
    <Box at={{ x: at.x, y: at.y - height / 2 }} {...{ width, height, tone, fill }}>
      <Label at={{ x: width / 2, y: height / 2 }} size={width < 115 ? 13 : 14} isBold>
        {children}
      </Label>
    </Box>
  );
}

interface NoteProps {
  readonly at: Point;
  readonly tone: Tone;
  readonly anchor?: "start" | "middle" | "end";
  readonly children: string;
}

/** A cause or an effect, written where it happens. */
export function Note({ at, tone, anchor = "middle", children }: NoteProps): ReactNode {
  return (
    <Label {...{ at, tone, anchor }} size={14} isBold>
      {children}
    </Label>
  );
}

interface StretchProps {
  readonly left: number;
  readonly right: number;
  readonly y: number;
}

/** The time in which a process runs. */
export function Life({
  left,
  right,
  y,
  tone = "accent",
}: StretchProps & { readonly tone?: Tone }): ReactNode {
  return (
    <rect
      className="picture-fill"
      data-tone={tone}
      x={left}
      y={y - 3.5}
      width={right - left}
      height={7}
      rx={3.5}
    />
  );
}

export function Hang({ left, right, y, text }: StretchProps & { readonly text: string }): ReactNode {
  return (
    <Box at={{ x: left, y: y - 15 }} width={right - left} height={30} radius={6} tone="warning" fill="tint">
      <Note at={{ x: 10, y: 15 }} anchor="start" tone="warning">
        {text}
      </Note>
    </Box>
  );
}

/** It takes 20 units below `y`. */
export function Axis(props: StretchProps & { readonly fromUs: number; readonly toUs: number }): ReactNode {
  const { left, right, y, fromUs, toUs } = props;
  return (
    <>
      <Link from={{ x: left, y }} to={{ x: right, y }} width={0.5} />
      <TimeAxis
        {...{ left, right }}
        y={y + 1}
        fromS={fromUs / SECOND_US}
        toS={toUs / SECOND_US}
        textSize={13}
      />
    </>
  );
}

/** "agent_03" is "3". */
export function numberAgent(name: string): string {
  return name.replace(/^agent_0*/, "");
}
