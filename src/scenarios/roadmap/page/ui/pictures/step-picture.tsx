/** The picture of a step: the same fault before and after its phase, or the scorecard. It is one SVG, so that it can be exported whole. */

import type { ReactNode } from "react";
import { Control } from "#dashboard/parts/picture/control.tsx";
import { Picture } from "#dashboard/parts/picture/picture.tsx";
import { Badge, Label } from "#dashboard/parts/picture/shapes.tsx";
import type { FaultStep, Story } from "../../../index.ts";
import type { StepId } from "../../view/steps.ts";
import { describeSide, judgeStep, STEP_TITLES, type Verdict } from "../wording.ts";
import { CallsDrawing } from "./calls.tsx";
import { FailoverDrawing } from "./failover.tsx";
import { NARROW_WIDTH, type Size } from "./parts.tsx";
import { RegistryDrawing } from "./registry.tsx";
import { describeScorecard, ScorecardDrawing } from "./scorecard.tsx";
import { SupervisionDrawing } from "./supervision.tsx";
import "./pictures.css";

export type SideIndex = 0 | 1;

interface StepPictureProps {
  readonly story: Story;
  readonly step: StepId;
  /** Without it, a side has no "Open this run". */
  readonly onOpen?: (side: SideIndex) => void;
}

const WIDE: Size = { width: 1_040, height: 400 };
const NARROW: Size = { width: 360, height: 640 };
const GAP = 12;
const HEADER = 50;
const RADIUS = 12;
const ZOOM_MAX = 1.5;

export function StepPicture({ story, step, onOpen }: StepPictureProps): ReactNode {
  const description =
    step === "scorecard"
      ? describeScorecard(story)
      : judgeStep(story, step)
          .map(({ text, detail }, side) => `${describeSide(story.steps[step], side)}: ${text}. ${detail}`)
          .join(" ");
  return (
    <Picture
      label={STEP_TITLES[step][0]}
      {...{ description }}
      wide={WIDE}
      narrow={NARROW}
      playing={false}
      drawTimeUs={() => 0}
      isFluid
    >
      {({ width, height }) => {
        // A large window or a presentation gets larger text, and not only longer lines.
        const zoom = Math.max(1, Math.min(ZOOM_MAX, width / 1_100, height / 340));
        const size = { width: width / zoom, height: height / zoom };
        return (
          <g transform={`scale(${zoom})`}>
            {step === "scorecard" ? (
              <>
                <Frame {...size} />
                <ScorecardDrawing {...{ story, ...size }} />
              </>
            ) : (
              <Sides {...{ story, step, onOpen, ...size }} />
            )}
          </g>
        );
      }}
    </Picture>
  );
}

function Frame({ width, height }: Size): ReactNode {
  return <rect className="roadmap-frame" x={0.5} y={0.5} width={width - 1} height={height - 1} rx={RADIUS} />;
}

interface SidesProps extends Size {
  readonly story: Story;
  readonly step: FaultStep;
  readonly onOpen: StepPictureProps["onOpen"];
}

function Sides({ story, step, onOpen, width, height }: SidesProps): ReactNode {
  const isStacked = width < 720 && height > 480;
  const size = isStacked ? { width, height: (height - GAP) / 2 } : { width: (width - GAP) / 2, height };
  const offset = isStacked ? `0 ${size.height + GAP}` : `${size.width + GAP} 0`;
  const room = { width: size.width, height: size.height - HEADER };
  const { registry, supervision, calls, failover } = story.steps;
  return judgeStep(story, step).map((verdict, index) => {
    const [side, when] = [index as SideIndex, describeSide(story.steps[step], index)];
    return (
      <g key={when} transform={`translate(${side === 0 ? "0 0" : offset})`}>
        <Frame {...size} />
        <Header {...{ verdict, when }} width={size.width} onOpen={onOpen && (() => onOpen(side))} />
        <g transform={`translate(0 ${HEADER})`}>
          {step === "registry" && <RegistryDrawing facts={registry[side].facts} {...room} />}
          {step === "supervision" && <SupervisionDrawing facts={supervision[side].facts} {...room} />}
          {step === "calls" && <CallsDrawing facts={calls[side].facts} {...room} />}
          {step === "failover" && <FailoverDrawing facts={failover[side].facts} {...room} />}
        </g>
      </g>
    );
  });
}

interface HeaderProps {
  readonly verdict: Verdict;
  readonly when: string;
  readonly width: number;
  readonly onOpen: (() => void) | undefined;
}

function Header({ verdict: { isGood, text }, when, width, onOpen }: HeaderProps): ReactNode {
  const [r, isNarrow] = [RADIUS - 1, width < NARROW_WIDTH + 20];
  const outline = `M1 ${HEADER}V${r + 1}a${r} ${r} 0 0 1 ${r} ${-r}H${width - r - 1}a${r} ${r} 0 0 1 ${r} ${r}V${HEADER}z`;
  return (
    <>
      <path className="roadmap-band" data-good={isGood} d={outline} />
      <Badge at={{ x: isNarrow ? 21 : 28, y: HEADER / 2 }} sign={isGood ? "tick" : "cross"} radius={13} />
      <Label at={{ x: isNarrow ? 42 : 52, y: 15 }} anchor="start" tone="neutral">
        {when}
      </Label>
      <Label at={{ x: isNarrow ? 42 : 52, y: 34 }} anchor="start" size={isNarrow ? 15 : 17} isBold>
        {text}
      </Label>
      {onOpen && (
        <g data-hint>
          <Control label={`Open this run: ${when.toLowerCase()}`} onPress={onOpen}>
            <rect x={width - 116} y={4} width={110} height={HEADER - 8} fill="transparent" />
            <Label at={{ x: width - 16, y: isNarrow ? 15 : HEADER / 2 }} anchor="end" size={14} tone="accent">
              Open this run
            </Label>
          </Control>
        </g>
      )}
    </>
  );
}
