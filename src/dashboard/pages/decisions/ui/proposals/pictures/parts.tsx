/** What the pictures of a vote share: the heading, an agent with its ballot, and a bar of shares with its threshold. */

import type { ReactNode } from "react";
import { labelAgent } from "#beam/base/index.ts";
import { Control } from "../../../../../parts/picture/control.tsx";
import type { Point } from "../../../../../parts/picture/geometry.ts";
import type { Canvas } from "../../../../../parts/picture/picture.tsx";
import { AgentShape, Badge, Box, type Fill, Label } from "../../../../../parts/picture/shapes.tsx";
import type { Tone } from "../../../../../parts/picture/tone.ts";
import { useMedia } from "../../../../../parts/widgets/use-media.ts";
import type { CoordinationData, ShownProposal, Voter } from "../../../view/proposals/assigns.ts";
import { proposerText } from "../protocol-text.ts";
import { isLiar, type Share } from "../tally.ts";

export interface SceneProps {
  readonly canvas: Canvas;
  readonly data: CoordinationData;
  /** Before the first proposal, the team without ballots. */
  readonly voters: readonly Voter[];
  readonly controlOf: (agent: string) => { readonly label: string; readonly onPress: () => void };
}

export const MARGIN = 8;

/** Cut to about this width in a picture's units. */
export function fitted(text: string, width: number, size: number): string {
  const length = Math.floor(width / (0.58 * size));
  return text.length <= length ? text : `${text.slice(0, length - 1)}…`;
}

export function Heading({
  canvas,
  shown,
}: {
  readonly canvas: Canvas;
  readonly shown: ShownProposal | null;
}): ReactNode {
  const [x, size] = [canvas.width / 2, canvas.isNarrow ? 15 : 19];
  if (shown === null)
    return (
      <Label at={{ x, y: 14 }} size={size} tone="neutral">
        The agents wait for a proposal
      </Label>
    );
  return (
    <>
      <Label at={{ x, y: 12 }} size={size} isBold>
        {fitted(shown.change, canvas.width - 10, size)}
      </Label>
      <Label at={{ x, y: 32 }} tone="neutral">
        {`proposal ${shown.number}, by ${labelAgent(proposerText(shown.by), "words")}`}
      </Label>
    </>
  );
}

export function toneOf(voter: Voter): Tone {
  if (isLiar(voter) || voter.isMisreported) return "bad";
  return voter.decision === "accept" ? "vote" : voter.decision === "reject" ? "neutral" : "quiet";
}

interface VoterProps extends Pick<SceneProps, "controlOf"> {
  readonly voter: Voter;
  readonly at: Point;
  readonly radius: number;
  readonly isRepresentative?: boolean;
}

const TOUCH_RADIUS_MIN = 17;

export function VoterShape({ voter, at, radius, isRepresentative, controlOf }: VoterProps): ReactNode {
  const { agent, decision, fault } = voter;
  const tone = fault === null ? "accent" : fault === "stopped" || isLiar(voter) ? "bad" : "warning";
  const badge = { at: { x: 0.8 * radius, y: -0.75 * radius }, radius: Math.max(4, 0.38 * radius) };
  const isTouch = useMedia("(pointer: coarse)");
  const shape = (
    <>
      {isRepresentative ? <AgentShape {...{ at, tone }} radius={1.22 * radius} fill="plain" /> : null}
      <AgentShape
        {...{ at, radius, tone }}
        fill={fault === "stopped" ? "down" : "tint"}
        {...(radius >= 12 && { text: labelAgent(agent) })}
      >
        {decision === "accept" ? <Badge {...badge} sign="tick" /> : null}
        {decision === "reject" ? <Badge {...badge} sign="cross" tone="neutral" /> : null}
      </AgentShape>
    </>
  );
  if (!isTouch) return <Control {...controlOf(agent)}>{shape}</Control>;
  // A finger would hit a neighbour. The form below the picture has the same actions.
  if (radius < TOUCH_RADIUS_MIN) return shape;
  return (
    <Control {...controlOf(agent)}>
      <circle cx={at.x} cy={at.y} r={Math.max(24, radius)} fill="transparent" />
      {shape}
    </Control>
  );
}

export interface Segment extends Share {
  readonly x: number;
  readonly width: number;
}

export function segmentsOf(shares: readonly Share[], { width }: Canvas): readonly Segment[] {
  let end = MARGIN;
  return shares.map((one) => {
    const x = end;
    end += one.share * (width - 2 * MARGIN);
    return { ...one, x, width: end - x };
  });
}

interface SegmentProps {
  readonly segment: Segment;
  readonly y: number;
  readonly height: number;
  readonly fill: Fill;
  /** Each is left out where it does not fit. */
  readonly lines: readonly string[];
  /** The threshold. Text keeps to the wider side of it. */
  readonly lineX?: number;
}

/** A 1366×650 window scales the picture by about 1.07, so this is the smallest size that still gives 13 px on screen. */
const NARROW_SEGMENT_FONT_SIZE = 12.2;

export function SegmentBox({
  segment: { voter, x, width },
  y,
  height,
  fill,
  lines,
  lineX = 0,
}: SegmentProps): ReactNode {
  const gap = Math.min(1.5, width / 6);
  const cut = lineX > x && lineX < x + width ? lineX - x : 0;
  const [left, room] = cut > width / 2 ? [0, cut] : [cut, width - cut];
  const size = room > 110 ? 14 : NARROW_SEGMENT_FONT_SIZE;
  const shown = lines.filter((line) => 0.62 * size * line.length < room - 2 * gap);
  return (
    <Box
      at={{ x: x + gap, y }}
      width={width - 2 * gap}
      height={height}
      radius={4}
      tone={toneOf(voter)}
      fill={fill}
    >
      {shown.map((line, at) => (
        <Label
          key={line}
          at={{ x: left + room / 2 - gap, y: height / 2 + 17 * (at - (shown.length - 1) / 2) }}
          size={size}
          isBold={line.endsWith("%")}
        >
          {line}
        </Label>
      ))}
    </Box>
  );
}

type Edge = Pick<Segment, "x" | "width"> & { readonly y: number };

/** Joins one agent's places in two rows. */
export function Ribbon({
  from,
  to,
  tone,
}: {
  readonly from: Edge;
  readonly to: Edge;
  readonly tone: Tone;
}): ReactNode {
  const y = (from.y + to.y) / 2;
  const [right, lowerRight] = [from.x + from.width, to.x + to.width];
  const d = `M${from.x} ${from.y}C${from.x} ${y} ${to.x} ${y} ${to.x} ${to.y}H${lowerRight}C${lowerRight} ${y} ${right} ${y} ${right} ${from.y}z`;
  return <path className="decisions-ribbon" data-tone={tone} d={d} />;
}

export function Threshold({ x, top, bottom }: Readonly<Record<"x" | "top" | "bottom", number>>): ReactNode {
  return <path className="decisions-threshold" d={`M${x} ${top}V${bottom}`} />;
}
