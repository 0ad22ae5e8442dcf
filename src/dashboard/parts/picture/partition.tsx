/** The sides of a network partition, and the gap between them. */
import type { ReactNode } from "react";
import type { Point } from "./geometry.ts";
import { Link } from "./links.tsx";
import type { Verdict } from "./panel.tsx";
import { Badge, Box, Label, type Sign } from "./shapes.tsx";
import type { Tone } from "./tone.ts";

interface SideProps {
  /** The top left corner. The title takes the first 28 units, and the verdict the last 28. */
  readonly at: Point;
  readonly width: number;
  readonly height: number;
  readonly title: string;
  /** Its tone also colours the side. */
  readonly verdict: Verdict;
}

const SIGNS: Readonly<Partial<Record<Tone, Sign>>> = {
  good: "tick",
  warning: "alert",
  bad: "cross",
  vote: "wait",
};

export function Side({ at, width, height, title, verdict: { text, tone } }: SideProps): ReactNode {
  const sign = SIGNS[tone];
  return (
    <Box {...{ at, width, height }} radius={10} tone={sign ? tone : "quiet"} fill={sign ? "pale" : "plain"}>
      <Label at={{ x: 12, y: 16 }} anchor="start" isBold>
        {title}
      </Label>
      {sign && <Badge at={{ x: 20, y: height - 16 }} radius={8} {...{ sign, tone }} />}
      <Label at={{ x: sign ? 34 : 12, y: height - 16 }} anchor="start" size={12} isBold={sign !== undefined}>
        {text}
      </Label>
    </Box>
  );
}

/** A word between two arrows that point apart. `at` is the centre of the word. */
export function PartitionGap(props: {
  readonly at: Point;
  readonly text: string;
  /** The sides are above and below it, not left and right. */
  readonly isStacked: boolean;
}): ReactNode {
  const { at, text, isStacked } = props;
  const arrow = (sign: number): { readonly from: Point; readonly to: Point } =>
    isStacked
      ? { from: { x: at.x - 64, y: at.y + sign }, to: { x: at.x - 64, y: at.y + 12 * sign } }
      : { from: { x: at.x + 5 * sign, y: at.y + 17 }, to: { x: at.x + 30 * sign, y: at.y + 17 } };
  return (
    <>
      <Label at={at} size={12} tone="bad" isBold>
        {text}
      </Label>
      <Link {...arrow(-1)} tone="bad" hasArrow />
      <Link {...arrow(1)} tone="bad" hasArrow />
    </>
  );
}
