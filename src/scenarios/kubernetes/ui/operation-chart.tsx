/** One rollout or drain over time: a row for each voter's pod, and the quorum that they add up to. */

import type { ReactNode } from "react";
import { TimeAxis } from "#dashboard/parts/picture/axes.tsx";
import { type Point, translate } from "#dashboard/parts/picture/geometry.ts";
import { Badge, Box, type Fill, Label } from "#dashboard/parts/picture/shapes.tsx";
import type { Tone } from "#dashboard/parts/picture/tone.ts";
import { formatDuration } from "#dashboard/parts/widgets/format.ts";
import type { Probe } from "../model/names.ts";
import type { Step, VoterState } from "../timeline.ts";
import type { OperationRow } from "../view/pods-view.ts";
import { causeOfLoss, probeOf } from "./rollout.ts";

const LEFT = 62;

const TITLES: Readonly<Record<Probe, string>> = {
  port: "Port probe: Ready once the port is open",
  caught_up: "Raft probe: Ready once Raft has caught up",
  none: "No probe: Ready once the container runs",
};

export const LOOKS = {
  voting: { tone: "accent", fill: "tint" },
  away: { tone: "neutral", fill: "down" },
  falsely_ready: { tone: "warning", fill: "solid" },
} as const satisfies Record<VoterState, object>;

interface Span<T> {
  readonly value: T;
  /** Since the start of the operation. */
  readonly fromUs: number;
  readonly toUs: number;
}

function spansOf<T>(
  { steps, startedUs, durationUs }: OperationRow,
  pick: (step: Step) => T,
): readonly Span<T>[] {
  const changes = steps.filter((step, index) => index === 0 || pick(step) !== pick(steps[index - 1] as Step));
  const sinceStartUs = (step: Step | undefined): number =>
    step ? Math.max(0, step.atUs - startedUs) : durationUs;
  return changes.map((step, index) => ({
    value: pick(step),
    fromUs: sinceStartUs(step),
    toUs: sinceStartUs(changes[index + 1]),
  }));
}

function Verdict({ operation, y }: { readonly operation: OperationRow; readonly y: number }): ReactNode {
  const { quorumLostUs, isOver, durationUs } = operation;
  const isLost = quorumLostUs > 0;
  const held = `Quorum held ${isOver ? "throughout" : "so far"} (${formatDuration(durationUs)})`;
  const cause = causeOfLoss(operation);
  return (
    <>
      <Badge at={{ x: 9, y }} sign={isLost ? "cross" : isOver ? "tick" : "wait"} radius={8} />
      <Label at={{ x: 23, y }} anchor="start" isBold tone={isLost ? "bad" : isOver ? "good" : undefined}>
        {isLost ? `No quorum for ${formatDuration(quorumLostUs)}: nothing committed` : held}
      </Label>
      {cause === undefined ? null : (
        <Label at={{ x: 23, y: y + 16 }} anchor="start" size={12}>
          {`because ${cause}`}
        </Label>
      )}
    </>
  );
}

const WORDS: Readonly<Record<VoterState, readonly string[]>> = {
  voting: ["voting"],
  away: ["not Ready", "down"],
  falsely_ready: ["Ready, but Raft is not up", "no Raft"],
};

interface BarProps {
  readonly span: Span<unknown>;
  readonly unitsPerUs: number;
  readonly y: number;
  readonly height: number;
  readonly tone: Tone;
  readonly fill: Fill;
  /** The first that fits is written in it. */
  readonly texts: readonly string[];
}

function Bar({ span: { fromUs, toUs }, unitsPerUs, y, height, texts, ...look }: BarProps): ReactNode {
  const width = (toUs - fromUs) * unitsPerUs;
  const text = height < 13 ? undefined : texts.find((one) => one.length * 6.6 + 6 < width);
  return (
    <Box at={{ x: LEFT + fromUs * unitsPerUs, y }} {...{ width, height }} radius={2} {...look}>
      {text === undefined ? null : (
        <Label at={{ x: width / 2, y: height / 2 }} size={12}>
          {text}
        </Label>
      )}
    </Box>
  );
}

interface Props {
  readonly operation: OperationRow;
  readonly at: Point;
  readonly width: number;
  readonly height: number;
  /** The time that the whole width stands for. Charts that are compared share it. */
  readonly spanUs: number;
}

export function OperationChart({ operation, at, width, height, spanUs }: Props): ReactNode {
  const probe = probeOf(operation);
  const ordinals = [...(operation.steps[0]?.voters.keys() ?? [])];
  const row = Math.min(30, (height - 95) / Math.max(1, ordinals.length));
  const quorumY = 22 + ordinals.length * row + 2;
  const unitsPerUs = (width - LEFT) / spanUs;
  return (
    <g transform={translate(at)}>
      <Label at={{ x: 0, y: 8 }} anchor="start" isBold>
        {probe === undefined
          ? `Drain with ${operation.safeguard}`
          : `${width > 400 ? "Rollout. " : ""}${TITLES[probe]}`}
      </Label>
      {ordinals.map((ordinal) => (
        <g key={ordinal}>
          {row < 13 && ordinal % 2 === 1 ? null : (
            <Label
              at={{ x: LEFT - 6, y: 22 + (ordinal + 0.5) * row - 1.5 }}
              anchor="end"
              size={12}
              tone="neutral"
            >
              {`pod ${ordinal}`}
            </Label>
          )}
          {spansOf(operation, ({ voters }) => voters[ordinal] ?? "away").map((span) => (
            <Bar
              key={span.fromUs}
              {...{ span, unitsPerUs }}
              y={22 + ordinal * row}
              height={row - 3.5}
              {...LOOKS[span.value]}
              texts={WORDS[span.value]}
            />
          ))}
        </g>
      ))}
      <Label at={{ x: LEFT - 6, y: quorumY + 8 }} anchor="end" size={12} isBold>
        Quorum
      </Label>
      {spansOf(operation, ({ hasQuorum }) => hasQuorum).map((span) => (
        <Bar
          key={span.fromUs}
          {...{ span, unitsPerUs }}
          y={quorumY}
          height={16}
          tone={span.value ? "accent" : "bad"}
          fill="solid"
          texts={[span.value ? "held" : "lost"]}
        />
      ))}
      <TimeAxis left={LEFT} right={width} y={quorumY + 17} fromS={0} toS={spanUs / 1_000_000} />
      <Verdict operation={operation} y={quorumY + 47} />
    </g>
  );
}
