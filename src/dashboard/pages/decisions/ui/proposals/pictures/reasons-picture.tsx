/** A vote of a user's own agents, which measure nothing: who voted how, with the reason that its code gave. */

import type { ReactNode } from "react";
import { labelAgent, pluralize } from "#beam/base/index.ts";
import { sum } from "#beam/numeric/index.ts";
import { type Canvas, Picture } from "../../../../../parts/picture/picture.tsx";
import { fitted } from "../../../../../parts/picture/search/scales.ts";
import { NO_MOTION } from "../../../../../parts/picture/search/search-layout.ts";
import { AgentShape, Box, Label } from "../../../../../parts/picture/shapes.tsx";
import type { ShownProposal, Voter } from "../../../view/proposals/assigns.ts";
import type { Area } from "../conflict/layout.ts";
import { namesText, proposerText } from "../protocol-text.ts";
import { isLiar } from "../tally.ts";

/** The agents of one side that gave the same reason. */
interface Row {
  readonly voters: readonly Voter[];
  readonly text: string;
}

interface Side {
  readonly title: string;
  readonly tone: "vote" | "neutral";
  readonly rows: readonly Row[];
}

const SIDES = [
  ["accept", "For"],
  ["reject", "Against"],
  ["abstain", "Abstained"],
  [null, "No ballot"],
] as const;
const SIZES = { wide: { width: 720, height: 300 }, narrow: { width: 360, height: 400 } };
const PITCH = { min: 24, max: 44 } as const;
const [TOP, TITLE_HEIGHT, GAP, PADDING] = [28, 32, 8, 12];
const STACKED_BELOW = 600;
const SHAPES_MAX = 3;

function reasonOf(voter: Voter, { reasons }: ShownProposal): string {
  const note = isLiar(voter) ? "lying" : voter.stage === "late" ? "after the decision" : voter.fault;
  const reason = reasons?.[voter.agent];
  return reason && note ? `${reason} (${note})` : (reason ?? note ?? "");
}

function sidesOf(shown: ShownProposal): readonly Side[] {
  return SIDES.flatMap(([decision, name]): Side | [] => {
    const voters = shown.voters.filter((one) => one.decision === decision);
    if (voters.length === 0) return [];
    const late = voters.filter(({ stage }) => stage === "late").length;
    const texts = new Set(voters.map((one) => reasonOf(one, shown)));
    return {
      title: `${name}: ${voters.length - late}${late > 0 ? `, and ${late} too late to count` : ""}`,
      tone: decision === "accept" ? "vote" : "neutral",
      rows: [...texts].map((text) => ({
        text,
        voters: voters.filter((one) => reasonOf(one, shown) === text),
      })),
    };
  });
}

function describe(heading: string, sides: readonly Side[]): string {
  const rowText = ({ voters, text }: Row): string =>
    `${namesText(voters.map(({ agent }) => agent))}${text && `: ${text}`}.`;
  return [`${heading}.`, ...sides.flatMap(({ title, rows }) => [`${title}.`, ...rows.map(rowText)])].join(
    " ",
  );
}

/** The box of each side of the vote: side by side, or on a phone stacked, each with a height that suits its rows. */
function areasOf(sides: readonly Side[], { width, height }: Canvas): readonly Area[] {
  if (width >= STACKED_BELOW) {
    const pitch = (width - 2 + GAP) / sides.length;
    const longest = Math.max(...sides.map(({ rows }) => rows.length));
    const size = {
      width: pitch - GAP,
      height: Math.min(height - TOP - 1, TITLE_HEIGHT + longest * PITCH.max),
    };
    return sides.map((_, at) => ({ x: 1 + at * pitch, y: TOP, ...size }));
  }
  const counts = sides.map(({ rows }) => Math.min(rows.length, 6));
  const room = height - TOP - sides.length * (TITLE_HEIGHT + GAP);
  const pitch = Math.min(PITCH.max, room / sum(counts));
  let y = TOP;
  return counts.map((count) => {
    const area = { x: 1, y, width: width - 2, height: TITLE_HEIGHT + count * pitch };
    y += area.height + GAP;
    return area;
  });
}

export function ReasonsPicture({ shown }: { readonly shown: ShownProposal }): ReactNode {
  const sides = sidesOf(shown);
  const heading = `Proposed by ${proposerText(shown.by)}`;
  return (
    <Picture
      label="The ballots and their reasons"
      description={describe(heading, sides)}
      isFluid
      {...SIZES}
      {...NO_MOTION}
    >
      {(canvas) => (
        <>
          <Label at={{ x: 0, y: 11 }} anchor="start" size={15} isBold>
            {heading}
          </Label>
          {areasOf(sides, canvas).map((area, at) => (
            <SideBox key={sides[at]?.title} side={sides[at] as Side} area={area} />
          ))}
        </>
      )}
    </Picture>
  );
}

function SideBox({ side, area }: { readonly side: Side; readonly area: Area }): ReactNode {
  const { x, y, width, height } = area;
  const room = Math.max(1, Math.floor((height - TITLE_HEIGHT) / PITCH.min));
  const rows = side.rows.length > room ? side.rows.slice(0, room - 1) : side.rows;
  const hidden = side.rows.slice(rows.length).flatMap(({ voters }) => voters).length;
  const pitch = Math.min(PITCH.max, (height - TITLE_HEIGHT) / (rows.length + Math.sign(hidden)));
  const radius = Math.min(16, pitch / 2 - 1);
  const yOf = (row: number): number => TITLE_HEIGHT - 3 + (row + 0.5) * pitch;
  const xOf = (seat: number): number => PADDING + (seat + 0.5) * 2 * radius;
  const most = Math.max(0, ...rows.map(({ voters }) => voters.length));
  const left = xOf(Math.min(most, SHAPES_MAX + 1)) - radius + 8;
  return (
    <Box at={{ x, y }} {...{ width, height }} tone="quiet" fill="pale">
      <Label at={{ x: PADDING, y: 16 }} anchor="start" size={14} tone={side.tone} isBold>
        {fitted(side.title, width - 2 * PADDING, 14)}
      </Label>
      {rows.map(({ voters, text }, row) => (
        <g key={text}>
          {voters.slice(0, SHAPES_MAX).map((voter, seat) => (
            <AgentShape
              key={voter.agent}
              at={{ x: xOf(seat), y: yOf(row) }}
              radius={radius}
              tone={isLiar(voter) ? "bad" : side.tone}
            >
              <Label at={{ x: 0, y: 0 }} size={Math.min(13, radius)} isBold>
                {labelAgent(voter.agent)}
              </Label>
            </AgentShape>
          ))}
          {voters.length > SHAPES_MAX && (
            <Label at={{ x: xOf(SHAPES_MAX), y: yOf(row) }}>{`+${voters.length - SHAPES_MAX}`}</Label>
          )}
          <Label at={{ x: left, y: yOf(row) }} anchor="start" size={14}>
            {fitted(text, width - left - PADDING, 14)}
          </Label>
        </g>
      ))}
      {hidden > 0 && (
        <Label at={{ x: PADDING, y: yOf(rows.length) }} anchor="start" tone="neutral">
          {pluralize(hidden, "more agent")}
        </Label>
      )}
    </Box>
  );
}
