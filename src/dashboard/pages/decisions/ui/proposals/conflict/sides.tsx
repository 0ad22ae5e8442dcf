/** Each interest's agents, with their ballots and their reason. */

import type { ReactNode } from "react";
import { formatSeconds } from "#analysis/figures/numbers.ts";
import { ballotOf, ballotsText, sentenceOf } from "#analysis/narration/vote-wording.ts";
import { figureText } from "#analysis/trials/wording.ts";
import { labelAgent } from "#beam/base/index.ts";
import type { InterestSide } from "#mabeam/platform/index.ts";
import { interestFill } from "../../../../../parts/picture/cluster/agents.tsx";
import { Control } from "../../../../../parts/picture/control.tsx";
import { translate } from "../../../../../parts/picture/geometry.ts";
import { BALLOT_MARKS, InterestColour } from "../../../../../parts/picture/interest.tsx";
import { fitted } from "../../../../../parts/picture/search/scales.ts";
import { AgentShape, Badge, Box, Label } from "../../../../../parts/picture/shapes.tsx";
import { useMedia } from "../../../../../parts/widgets/use-media.ts";
import type {
  Conflict,
  ConflictInterest,
  CoordinationData,
  ShownProposal,
} from "../../../view/proposals/assigns.ts";
import { valuesText } from "../activity-text.ts";
import { isLiar } from "../tally.ts";
import { type Area, VOTE_ROWS, wrapText } from "./layout.ts";

interface SidesProps {
  readonly data: CoordinationData;
  readonly conflict: Conflict;
  readonly vote: ShownProposal | null;
  readonly area: Area;
  readonly onMove: ((agent: string, to: ConflictInterest) => void) | undefined;
}

const PADDING = 12;
/** A side of this height leads with a large figure, and has its agents at the bottom. */
const LARGE_HEIGHT_MIN = 200;
const BALLOT_TONES = { accept: "vote", reject: "neutral", veto: "bad", abstain: "quiet" } as const;
/** Agents that stand closer are too small to press. The form below the picture moves them too. */
const PITCH_MIN = { mouse: 24, touch: 47 } as const;

function sideOf({ id }: ConflictInterest, vote: ShownProposal | null) {
  return vote?.byInterest?.sides.find(({ ballot }) => ballot.interest === id);
}

const STANCES = { accept: "For", reject: "Against", abstain: "Abstains" } as const;

/** The ballots on a cure and on a harmful change give the rule as their reason, which the headline has. */
function reasonOf({ quantity }: ConflictInterest, { ballot, levels, reason }: InterestSide): string {
  if (ballot.cause === "unaffected") return "Not affected.";
  if (ballot.cause !== "slo" && ballot.cause !== "harm") return sentenceOf(reason);
  return levels.current === null
    ? ""
    : sentenceOf(`${quantity.name} goes from ${levels.current} to ${levels.candidate}`);
}

/** How the interest votes and why, or without a vote what it wants. */
export function positionText(interest: ConflictInterest, vote: ShownProposal | null): string {
  const side = sideOf(interest, vote);
  const { name, isMaximized } = interest.quantity;
  if (side === undefined) return `Wants ${isMaximized ? "higher" : "lower"} ${name}.`;
  const { decision, isVeto } = side.ballot;
  const isSplit = Object.entries(side.counts).some(([cast, count]) => cast !== decision && count > 0);
  const stance = isSplit ? ballotsText([side]) : isVeto ? "Veto" : STANCES[decision];
  return `${stance}. ${reasonOf(interest, side)}`.trim();
}

export function Sides(props: SidesProps): ReactNode {
  const { data, conflict, vote, area } = props;
  const decidedUs = vote?.decidedUs ?? null;
  const title =
    vote === null
      ? "Who wants what"
      : decidedUs === null
        ? `The vote${vote.needsNoTrial ? "" : ` on ${valuesText(data, vote.changes)}`}`
        : `The vote at ${formatSeconds(decidedUs / 1e6)}`;
  return (
    <g className="decisions-sides" transform={translate(area)}>
      <Label at={{ x: 0, y: 11 }} anchor="start" size={15} isBold>
        {fitted(title, area.width, 16)}
      </Label>
      {conflict.interests.map((interest, index) => (
        <Side key={interest.id} {...props} {...{ interest, index }} />
      ))}
      <Agents {...props} />
    </g>
  );
}

/** The measured change as a share of the current level; 0 for an interest that is not affected. */
function changeOf(side: ReturnType<typeof sideOf>): number {
  const { current, candidate, decision } = side?.ballot ?? {};
  return current && candidate != null && decision !== "abstain"
    ? (candidate - current) / Math.abs(current)
    : 0;
}

/** A side's box, and the height of its row of agents within it. */
function rowOf(
  { area, conflict }: SidesProps,
  index: number,
): Readonly<Record<"top" | "height" | "agentsY", number>> {
  const pitch = Math.min(VOTE_ROWS.sideMax, (area.height - VOTE_ROWS.heading) / conflict.interests.length);
  const height = pitch - 6;
  const agentsY =
    height >= LARGE_HEIGHT_MIN ? Math.min(height - 46, height / 2 + 64) : Math.max(52, pitch / 2 - 14);
  return { top: VOTE_ROWS.heading + index * pitch, height, agentsY };
}

/** The largest radius of an agent in a side of this height. */
const radiusIn = (height: number): number => Math.max(20, Math.min(34, 0.15 * height));

function Side(
  props: SidesProps & { readonly interest: ConflictInterest; readonly index: number },
): ReactNode {
  const {
    interest,
    index,
    vote,
    conflict,
    area: { width },
  } = props;
  const { top, height, agentsY } = rowOf(props, index);
  const change = changeOf(sideOf(interest, vote));
  const isGain = change > 0 === interest.quantity.isMaximized;
  const size = height > 170 ? 16 : 13;
  const isLarge = height >= LARGE_HEIGHT_MIN;
  const inForce = isLarge && vote === null && conflict.points.find(({ isInForce }) => isInForce);
  const level = inForce ? inForce.levels[interest.id] : undefined;
  const figure =
    change === 0
      ? level !== undefined && `${figureText(level, interest.quantity.unit)} now`
      : `${figureText(100 * Math.abs(change), "%", 2)} ${isGain ? "better" : "worse"}`;
  const lines = wrapText(positionText(interest, vote), width - 2 * PADDING, isLarge ? 15 : size);
  const linesY = Math.min(98, agentsY - 68);
  return (
    <InterestColour index={index}>
      <Box at={{ x: 0, y: top }} {...{ width, height }} radius={12} tone="quiet" fill="pale">
        <Label at={{ x: PADDING, y: size + 3 }} anchor="start" size={size + 1} tone="accent" isBold>
          {fitted(interest.title, width - 120, size + 2)}
        </Label>
        {figure && (
          <Label
            at={isLarge ? { x: PADDING, y: linesY / 2 + 10 } : { x: width - PADDING, y: size + 3 }}
            anchor={isLarge ? "start" : "end"}
            size={isLarge ? 34 : size}
            tone={change !== 0 && isGain ? "good" : "neutral"}
            isBold
          >
            {figure}
          </Label>
        )}
        {lines.slice(0, 3).map((line, row) => (
          <Label
            key={line}
            at={{
              x: PADDING,
              y: isLarge ? linesY + 18 * row : agentsY + radiusIn(height) + size * (1.2 + 1.3 * row),
            }}
            anchor="start"
            size={isLarge ? 15 : size}
          >
            {line}
          </Label>
        ))}
      </Box>
    </InterestColour>
  );
}

/** All agents are one list in a fixed order, so that an agent keeps the focus when it changes sides. */
function Agents(props: SidesProps): ReactNode {
  const {
    conflict: { interests },
    vote,
    area,
    onMove,
  } = props;
  const pitchMin = PITCH_MIN[useMedia("(pointer: coarse)") ? "touch" : "mouse"];
  const seats = interests.flatMap(({ agents }, index) => {
    const { top, height, agentsY } = rowOf(props, index);
    const pitch = Math.min(2.25 * radiusIn(height), (area.width - 2 * PADDING) / agents.length);
    return agents.map((agent, seat) => ({
      agent,
      index,
      pitch,
      at: { x: PADDING + pitch * (seat + 0.5), y: top + agentsY },
    }));
  });
  return seats
    .sort((a, b) => a.agent.localeCompare(b.agent))
    .map(({ agent, index, pitch, at }) => {
      const voter = vote?.voters.find((one) => one.agent === agent);
      const ballot = voter && ballotOf(voter, vote?.byInterest);
      const [radius, next] = [0.44 * pitch, interests[(index + 1) % interests.length]];
      const shape = (
        <InterestColour key={agent} index={index}>
          <circle cx={at.x} cy={at.y} r={pitch / 2} fill="transparent" />
          <AgentShape
            {...{ at, radius }}
            tone={voter && isLiar(voter) ? "bad" : "accent"}
            fill={interestFill(index)}
          >
            {radius >= 12 && (
              <Label at={{ x: 0, y: 0 }} size={Math.max(13, 0.6 * radius)} isBold>
                {labelAgent(agent)}
              </Label>
            )}
            {ballot && (
              <Badge
                at={{ x: 0.68 * radius, y: -0.68 * radius }}
                radius={0.42 * radius}
                sign={BALLOT_MARKS[ballot].sign}
                tone={BALLOT_TONES[ballot]}
              />
            )}
          </AgentShape>
        </InterestColour>
      );
      if (onMove === undefined || next === undefined || pitch < pitchMin) return shape;
      const cast = ballot ? `${agent} ${BALLOT_MARKS[ballot].text}. ` : "";
      return (
        <Control
          key={agent}
          label={`${cast}Move ${agent} to ${next.title}`}
          onPress={() => onMove(agent, next)}
        >
          {shape}
        </Control>
      );
    });
}
