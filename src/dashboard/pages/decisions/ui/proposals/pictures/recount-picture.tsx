/**
 * A table of the two newest votes between agents with opposed interests (columns), and how majority, negotiation and auction decide
 * each (rows).
 */

import type { ReactNode } from "react";
import type { PageProps } from "../../../../../page.ts";
import { type Canvas, Picture } from "../../../../../parts/picture/picture.tsx";
import { AgentShape, Badge, Box, Label } from "../../../../../parts/picture/shapes.tsx";
import { valueText } from "../../../../../parts/variables/variable-values.ts";
import type { ComparedVote, CoordinationData } from "../../../view/proposals/assigns.ts";
import { titleOf } from "../activity-text.ts";
import { CONTRASTED, reasonUnder } from "../conflict/recount.tsx";
import { PROTOCOL_TEXT, SHORT_RULES } from "../protocol-text.ts";
import { fitted } from "./parts.tsx";

const WIDE = { width: 960, height: 345 };
const NARROW = { width: 360, height: 396 };
const GAP = 8;
const BALLOTS = { accept: "for", reject: "against", abstain: "abstain" } as const;
const LEGEND = [
  {
    mark: null,
    text: "All agents read the same measurements. In an auction, each bids what it would gain or lose.",
  },
];

interface RecountProps extends Pick<PageProps<"coordination">, "playing" | "drawTimeUs"> {
  readonly data: CoordinationData;
  readonly votes: readonly ComparedVote[];
}

function changeText(data: CoordinationData, { changes }: ComparedVote): string {
  return changes
    .map(
      ({ variable, baseValue, value }) =>
        `${titleOf(data, variable)} ${valueText(baseValue)} → ${valueText(value)}`,
    )
    .join(", ");
}

function sideText({ agents, decision }: ComparedVote["sides"][number]): string {
  return `${agents.length} ${BALLOTS[decision]}`;
}

function describe({ data, votes }: RecountProps): string {
  const texts = votes.map((vote) => {
    const { sides, recount } = vote;
    if (recount === null) return `${changeText(data, vote)} is being tried.`;
    const ballots = sides.map((side) => `${side.title}: ${sideText(side)}.`);
    const verdicts = CONTRASTED.map(
      (one) => `${PROTOCOL_TEXT[one].name}: ${recount.verdicts[one]}. ${reasonUnder(one, recount)}`,
    );
    return [`${changeText(data, vote)}.`, ...ballots, ...verdicts].join(" ");
  });
  return texts.join(" ") || "The agents wait for a proposal.";
}

/** The table's geometry. On a phone, a protocol's name stands above its verdicts instead of beside them. */
function layoutOf({ width, height, isNarrow }: Canvas) {
  const [left, top] = isNarrow ? [GAP, 126] : [240, 128];
  const [pitchX, pitchY] = [(width - left) / 2, (height - top) / CONTRASTED.length];
  const cell = { y: isNarrow ? 28 : 7, width: pitchX - GAP, height: pitchY - (isNarrow ? 40 : 20) };
  return { left, top, pitchX, pitchY, cell };
}

export function RecountPicture(props: RecountProps): ReactNode {
  const { data, votes, playing, drawTimeUs } = props;
  return (
    <Picture
      label="The same ballots under three protocols"
      description={describe(props)}
      legend={LEGEND}
      wide={WIDE}
      narrow={NARROW}
      {...{ playing, drawTimeUs }}
    >
      {(canvas) => (
        <>
          <InterestTitles {...{ canvas, votes }} />
          {[0, 1].map((column) => (
            <Ballots key={column} {...{ canvas, data, column }} vote={votes[column]} />
          ))}
          {CONTRASTED.map((protocol) => (
            <ProtocolRow key={protocol} {...{ canvas, data, votes, protocol }} />
          ))}
        </>
      )}
    </Picture>
  );
}

interface BallotsProps extends Pick<RecountProps, "data"> {
  readonly canvas: Canvas;
  readonly column: number;
  readonly vote: ComparedVote | undefined;
}

/** A column's heading: the change, and a line of agents for each interest. */
function Ballots({ canvas, data, column, vote }: BallotsProps): ReactNode {
  const { isNarrow } = canvas;
  const { left, top, pitchX, cell } = layoutOf(canvas);
  const x = left + pitchX * column;
  const centre = x + cell.width / 2;
  if (vote === undefined)
    return (
      <Label at={{ x: centre, y: top / 2 }} tone="neutral">
        {column === 0 ? "No proposal yet" : "No second proposal yet"}
      </Label>
    );
  const size = isNarrow ? 14 : 19;
  const largest = Math.max(1, ...vote.sides.map(({ agents }) => agents.length));
  const countWidth = isNarrow ? 72 : 120;
  const pitch = Math.min(36, (cell.width - countWidth) / largest);
  const badge = { at: { x: 0.3 * pitch, y: -0.28 * pitch }, radius: Math.max(5, 0.22 * pitch) };
  return (
    <>
      <Label at={{ x: centre, y: 15 }} size={size} isBold>
        {fitChange(changeText(data, vote), cell.width, size)}
      </Label>
      {vote.recount === null && (
        <Label at={{ x: centre, y: top / 2 + 12 }} tone="neutral">
          {isNarrow ? "being tried" : "is being tried on a few nodes before the vote"}
        </Label>
      )}
      {vote.sides.map((side, row) => {
        const y = sideY(canvas, row, vote.sides.length) + (isNarrow ? 10 : 0);
        return (
          <g key={side.title}>
            <Label
              at={{ x: x + countWidth - (isNarrow ? 5 : 12), y }}
              anchor="end"
              size={isNarrow ? 13 : 16}
              isBold
            >
              {sideText(side)}
            </Label>
            {side.agents.map((agent, at) => (
              <AgentShape
                key={agent}
                at={{ x: x + countWidth + pitch * (at + 0.5), y }}
                radius={0.42 * pitch}
              >
                {side.decision === "accept" && <Badge {...badge} sign="tick" />}
                {side.decision === "reject" && <Badge {...badge} sign="cross" tone="neutral" />}
              </AgentShape>
            ))}
          </g>
        );
      })}
    </>
  );
}

/** The y-coordinate of the middle of one interest's line of agents. */
function sideY(canvas: Canvas, row: number, rows: number): number {
  return 32 + ((layoutOf(canvas).top - 38) * (row + 0.5)) / rows;
}

function InterestTitles({
  canvas,
  votes,
}: Pick<RecountProps, "votes"> & { readonly canvas: Canvas }): ReactNode {
  const { isNarrow } = canvas;
  const sides = votes.find(({ recount }) => recount !== null)?.sides ?? [];
  return sides.map(({ title }, row) => (
    <Label
      key={title}
      at={{ x: isNarrow ? GAP : 15, y: sideY(canvas, row, sides.length) - (isNarrow ? 10 : 0) }}
      anchor="start"
      size={isNarrow ? 13 : 16}
    >
      {title}
    </Label>
  ));
}

interface RowProps extends Pick<RecountProps, "data" | "votes"> {
  readonly canvas: Canvas;
  readonly protocol: (typeof CONTRASTED)[number];
}

function ProtocolRow({ canvas, data, votes, protocol }: RowProps): ReactNode {
  const { isNarrow } = canvas;
  const { left, top, pitchX, pitchY, cell } = layoutOf(canvas);
  const isInUse = protocol === data.protocol;
  const name = `${PROTOCOL_TEXT[protocol].name}${isInUse ? ", in use" : ""}`;
  const middle = cell.height / 2;
  return (
    <Box
      at={{ x: 1, y: top + pitchY * CONTRASTED.indexOf(protocol) }}
      width={canvas.width - 2}
      height={pitchY - 6}
      tone={isInUse ? "accent" : "quiet"}
      fill={isInUse ? "pale" : "plain"}
    >
      <Label
        at={{ x: isNarrow ? GAP : 14, y: isNarrow ? 15 : 23 }}
        anchor="start"
        size={isNarrow ? 14 : 17}
        isBold
      >
        {name}
      </Label>
      <Label
        at={isNarrow ? { x: canvas.width - 10, y: 15 } : { x: 14, y: 45 }}
        anchor={isNarrow ? "end" : "start"}
        size={isNarrow ? 13 : 14}
      >
        {SHORT_RULES[protocol]}
      </Label>
      {[0, 1].map((column) => {
        const recount = votes[column]?.recount;
        const isAccepted = recount?.verdicts[protocol] === "accepted";
        return (
          <Box
            key={column}
            at={{ x: left + pitchX * column - 1, y: cell.y }}
            width={cell.width}
            height={cell.height}
            tone={isAccepted ? "good" : recount ? "neutral" : "quiet"}
            fill={isAccepted ? "solid" : recount ? "plain" : "dashed"}
          >
            {recount && (
              <>
                <Label at={{ x: cell.width / 2, y: middle - 10 }} size={isNarrow ? 15 : 17} isBold>
                  {recount.verdicts[protocol]}
                </Label>
                <Label at={{ x: cell.width / 2, y: middle + 11 }}>{reasonUnder(protocol, recount)}</Label>
              </>
            )}
          </Box>
        );
      })}
    </Box>
  );
}

/** A single change ends with its values, so one that is too long loses its first words. */
function fitChange(text: string, width: number, size: number): string {
  const endings = (text.includes(", ") ? [] : text.split(" ")).map((_, at, words) =>
    words.slice(at).join(" "),
  );
  return endings.find((one) => fitted(one, width, size) === one) ?? fitted(text, width, size);
}
