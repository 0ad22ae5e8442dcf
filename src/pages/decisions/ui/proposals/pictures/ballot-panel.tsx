/** The agents of an uncontested vote, grouped by interest, each with its ballot as it counts. */

import type { ReactNode } from "react";
import { formatSeconds } from "../../../../../analysis/figures/numbers.ts";
import { ballotOf } from "../../../../../analysis/tuning/vote-wording.ts";
import { labelAgent, SECOND_US } from "../../../../../engine/base/index.ts";
import { sumBy } from "../../../../../engine/numeric/index.ts";
import { interestFill } from "../../../../../web/picture/cluster/agents.tsx";
import { type Point, translate } from "../../../../../web/picture/geometry.ts";
import { BALLOT_MARKS, InterestColour } from "../../../../../web/picture/interest.tsx";
import { fitted } from "../../../../../web/picture/search/scales.ts";
import { AgentShape, Badge, Box, Label } from "../../../../../web/picture/shapes.tsx";
import type { ShownProposal, Voter } from "../../../view/proposals/assigns.ts";
import type { Area } from "../conflict/layout.ts";

const PADDING = 16;
const SEAT = { min: 8, max: 84 } as const;
const COLUMNS_MIN = 4;
/** A lower panel has one line of text, and no titles of interests. */
const FULL_HEIGHT_MIN = 200;
const TITLE_HEIGHT = 28;

export function describeBallots(shown: ShownProposal): readonly [tally: string, rest: string] {
  const missing = shown.voters.filter((voter) => ballotOf(voter, shown.byInterest) === null).length;
  const rest =
    shown.decidedUs === null
      ? `Waiting for ${missing} more.`
      : `Decided before ${missing} more ${missing === 1 ? "was" : "were"} counted.`;
  return [`${shown.for} for, ${shown.against} against`, missing === 0 ? "" : rest];
}

/** The widest seat with which all groups fit. */
export function fitSeats(counts: readonly number[], width: number, height: number) {
  const at = (seat: number) => {
    const columns = Math.max(1, Math.floor(width / seat));
    return { seat, columns, height: seat * sumBy(counts, (count) => Math.ceil(count / columns)) };
  };
  let seat = Math.min(SEAT.max, Math.floor(width / COLUMNS_MIN));
  while (seat > SEAT.min && at(seat).height > height) seat -= 2;
  return at(seat);
}

export function BallotPanel({
  shown,
  area,
}: {
  readonly shown: ShownProposal;
  readonly area: Area;
}): ReactNode {
  const { voters, byInterest, decidedUs } = shown;
  const { width, height } = area;
  const isFull = height >= FULL_HEIGHT_MIN;
  const sides = (byInterest?.sides ?? [])
    .map(({ title, agents }) => ({ title, members: voters.filter(({ agent }) => agents.includes(agent)) }))
    .filter(({ members }) => members.length > 0);
  const hasTitles =
    isFull && sides.length > 1 && sumBy(sides, ({ members }) => members.length) === voters.length;
  const groups = hasTitles ? sides : [{ title: "", members: voters }];
  const [top, titleHeight] = [isFull ? 92 : 34, hasTitles ? TITLE_HEIGHT : 0];
  const room = height - top - 8 - groups.length * titleHeight;
  const counts = groups.map(({ members }) => members.length);
  const { seat, columns, height: used } = fitSeats(counts, width - 2 * PADDING, room);
  const gap = Math.min(36, (room - used) / (groups.length + 1));
  const topOf = (index: number): number =>
    top +
    gap +
    sumBy(counts.slice(0, index), (count) => Math.ceil(count / columns) * seat + titleHeight + gap);
  const [tally, rest] = describeBallots(shown);
  return (
    <Box at={{ x: area.x, y: area.y }} {...{ width, height }} radius={12} tone="quiet" fill="pale">
      <Label at={{ x: PADDING, y: 19 }} anchor="start" size={15} isBold>
        {decidedUs === null ? "The vote" : `The vote at ${formatSeconds(decidedUs / SECOND_US)}`}
      </Label>
      <Label
        at={isFull ? { x: PADDING, y: 50 } : { x: width - PADDING, y: 19 }}
        anchor={isFull ? "start" : "end"}
        size={isFull ? 26 : 15}
        tone="vote"
        isBold
      >
        {tally}
      </Label>
      {isFull && (
        <Label at={{ x: PADDING, y: 77 }} anchor="start" tone="neutral">
          {rest}
        </Label>
      )}
      {groups.map(({ title, members }, index) => (
        <g key={title} transform={translate({ x: PADDING, y: topOf(index) })}>
          <Label at={{ x: 0, y: 14 }} anchor="start" size={14} isBold>
            {fitted(title, width - 2 * PADDING, 15)}
          </Label>
          {members.map((voter, place) => (
            <Seat
              key={voter.agent}
              at={{
                x: ((place % columns) + 0.42) * seat,
                y: titleHeight + (Math.floor(place / columns) + 0.5) * seat,
              }}
              radius={0.43 * seat}
              {...{ voter, shown }}
            />
          ))}
        </g>
      ))}
    </Box>
  );
}

interface SeatProps {
  readonly voter: Voter;
  readonly shown: ShownProposal;
  readonly at: Point;
  readonly radius: number;
}

function Seat({ voter, shown: { byInterest }, at, radius }: SeatProps): ReactNode {
  const ballot = ballotOf(voter, byInterest);
  const interest = Math.max(
    0,
    byInterest?.sides.findIndex(({ agents }) => agents.includes(voter.agent)) ?? 0,
  );
  return (
    <InterestColour index={interest}>
      <AgentShape {...{ at, radius }} fill={voter.fault === "stopped" ? "down" : interestFill(interest)}>
        {radius >= 11 && (
          <Label at={{ x: 0, y: 0 }} size={Math.max(13, 0.6 * radius)} isBold>
            {fitted(labelAgent(voter.agent), 2 * radius, 13)}
          </Label>
        )}
        {ballot && (
          <Badge
            at={{ x: 0.68 * radius, y: -0.68 * radius }}
            radius={0.4 * radius}
            sign={BALLOT_MARKS[ballot].sign}
            tone="vote"
          />
        )}
      </AgentShape>
    </InterestColour>
  );
}
