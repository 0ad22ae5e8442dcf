/** How every picture marks an agent's interest and its ballot. */
import type { ReactNode } from "react";
import type { Point } from "./geometry.ts";
import { Box, Label, type Sign } from "./shapes.tsx";

export const BALLOT_MARKS = {
  accept: { sign: "tick", text: "voted for" },
  reject: { sign: "cross", text: "voted against" },
  veto: { sign: "stop", text: "vetoed" },
  abstain: { sign: "dash", text: "abstained" },
} as const satisfies Record<string, { sign: Sign; text: string }>;

const COLOURS = 4;

/** Within it, the tone `accent` is the colour of the interest with this index. */
export function InterestColour({
  index,
  children,
}: {
  readonly index: number;
  readonly children: ReactNode;
}): ReactNode {
  return <g data-interest={index % COLOURS}>{children}</g>;
}

/** A letter, so that colour alone does not tell interests apart. */
export function InterestTag({
  index,
  at,
  radius,
}: {
  readonly index: number;
  readonly at: Point;
  readonly radius: number;
}): ReactNode {
  return (
    <InterestColour index={index}>
      <Box
        at={{ x: at.x - radius, y: at.y - radius }}
        width={2 * radius}
        height={2 * radius}
        radius={2}
        tone="accent"
        fill="solid"
      >
        <Label at={{ x: radius, y: radius }} size={1.5 * radius} isBold>
          {String.fromCharCode(65 + index)}
        </Label>
      </Box>
    </InterestColour>
  );
}
