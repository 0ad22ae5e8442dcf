/** The parts of a comparison: one panel for each alternative, and named boxes inside it. */
import type { ReactNode } from "react";
import type { Point } from "./geometry.ts";
import { Box, type Fill, Label } from "./shapes.tsx";
import type { Tone } from "./tone.ts";

/** What came of an alternative, in a few words. */
export interface Verdict {
  readonly text: string;
  readonly tone: Tone;
}

interface PanelProps {
  /** The top left corner. The children are drawn relative to it, and the heading takes the first 26 units. */
  readonly at: Point;
  readonly width: number;
  readonly height: number;
  readonly title: string;
  /** It follows the title, in lighter type. */
  readonly note?: string | undefined;
  readonly verdict: Verdict;
  readonly children: ReactNode;
}

export function Panel({ at, width, height, title, note, verdict, children }: PanelProps): ReactNode {
  return (
    <Box at={at} width={width} height={height} tone="quiet">
      <Label at={{ x: 10, y: 15 }} anchor="start">
        <tspan fontWeight={700}>{title}</tspan>
        {note === undefined ? null : <tspan>{`\u2002${note}`}</tspan>}
      </Label>
      <Label at={{ x: width - 10, y: 15 }} anchor="end" tone={verdict.tone} isBold>
        {verdict.text}
      </Label>
      {children}
    </Box>
  );
}

interface PillProps {
  /** The centre. */
  readonly at: Point;
  readonly width: number;
  readonly text: string;
  readonly tone?: Tone | undefined;
  readonly fill?: Fill | undefined;
}

/** A box with a name in it, 26 units high. */
export function Pill({ at, width, text, tone, fill }: PillProps): ReactNode {
  return (
    <Box
      at={{ x: at.x - width / 2, y: at.y - 13 }}
      height={26}
      radius={6}
      width={width}
      tone={tone}
      fill={fill}
    >
      <Label at={{ x: width / 2, y: 13 }} size={12} isBold>
        {text}
      </Label>
    </Box>
  );
}
