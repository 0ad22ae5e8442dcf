/** The short notes that the cluster pictures put on a node's rim. */
import type { ReactNode } from "react";
import type { Point } from "../geometry.ts";
import { Box, Label } from "../shapes.tsx";
import type { Tone } from "../tone.ts";

export const NOTE_HEIGHT = 17;
const CHARACTER_WIDTH = 7.2;
export const NOTE_PADDING = 14;

export interface PlacedNote {
  readonly key: string;
  readonly text: string;
  readonly tone: Tone;
  /** Its top left corner. */
  readonly at: Point;
  readonly width: number;
}

export function measureNote(text: string): number {
  return Math.ceil(CHARACTER_WIDTH * text.length + NOTE_PADDING);
}

/** Of a note without an outline. */
export function countNoteCharacters(width: number): number {
  return Math.floor(width / CHARACTER_WIDTH);
}

/** A note that `isBare` has no outline, and ends at its right edge. */
export function Notes(props: {
  readonly notes: readonly PlacedNote[];
  readonly isBare?: boolean;
}): ReactNode {
  return props.notes.map(({ key, at, width, text, tone }) =>
    props.isBare ? (
      <Label key={key} at={{ x: at.x + width, y: at.y + NOTE_HEIGHT / 2 }} anchor="end" tone={tone} isBold>
        {text}
      </Label>
    ) : (
      <Box key={key} height={NOTE_HEIGHT} radius={NOTE_HEIGHT / 2} {...{ at, width, tone }}>
        <Label at={{ x: width / 2, y: NOTE_HEIGHT / 2 }} tone={tone} isBold>
          {text}
        </Label>
      </Box>
    ),
  );
}
