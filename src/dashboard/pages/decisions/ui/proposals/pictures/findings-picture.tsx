/** The values that were tried before an uncontested vote, each with a bar for what it gave, beside the ballots. */

import type { ReactNode } from "react";
import { formatSeconds } from "#analysis/figures/numbers.ts";
import { ballotOf } from "#analysis/narration/vote-wording.ts";
import type { SearchData } from "#analysis/trials/search-data.ts";
import type { TriedRow } from "#analysis/trials/tried-rows.ts";
import { figureText } from "#analysis/trials/wording.ts";
import { labelAgent, listed, SECOND_US } from "#beam/base/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { interestFill } from "../../../../../parts/picture/cluster/agents.tsx";
import { type Point, translate } from "../../../../../parts/picture/geometry.ts";
import { BALLOT_MARKS, InterestColour } from "../../../../../parts/picture/interest.tsx";
import { type Canvas, Picture } from "../../../../../parts/picture/picture.tsx";
import { fitted, placeText, textWidth } from "../../../../../parts/picture/search/scales.ts";
import { NO_MOTION } from "../../../../../parts/picture/search/search-layout.ts";
import { AgentShape, Badge, Box, Label } from "../../../../../parts/picture/shapes.tsx";
import type { CoordinationData, Findings, ShownProposal, Voter } from "../../../view/proposals/assigns.ts";
import type { Area } from "../conflict/layout.ts";

interface FindingsProps {
  readonly data: CoordinationData;
  readonly shown: ShownProposal;
  readonly search: SearchData;
  readonly findings: Findings;
}

const SIZES = { wide: { width: 720, height: 300 }, narrow: { width: 360, height: 400 } };
const FAILING = "misses an objective or a constraint";
const ROWS = { top: 50, pitchMax: 104 } as const;
const PANEL = { besideFrom: 660, widthMin: 264, widthMax: 380, heightBelow: 84 } as const;
/** The room beside the longest bar for its failure badge and its number. */
const FIGURE_WIDTH = 104;

function headingOf({ data, search: { specs, titles } }: FindingsProps): string {
  const isLabel = data.variables.some(({ spec, isLabel }) => isLabel && spec.name === specs[0].name);
  return `What each ${isLabel ? "value of " : ""}${listed(titles)} gave`;
}

function figureOf({ mean }: TriedRow, { quantity }: SearchData): string {
  return Number.isFinite(mean) ? figureText(mean, quantity.unit) : "failing";
}

function roleText({ role }: TriedRow, { state }: ShownProposal): string {
  if (role === "other") return "";
  if (role === "base") return state === "open" ? "in force" : state === "rejected" ? "kept" : "before";
  if (state === "open") return "proposed";
  return state === "rejected" ? "rejected" : state === "rolled_back" ? "rolled back" : "chosen";
}

/** Why nobody contested the vote. */
const RULES = {
  slo: "While the service misses an objective, every agent votes for a value that helps.",
  harm: "No agent votes for a value that does harm.",
  other: "All agents judge the same measurements.",
} as const;

function ruleOf({ byInterest }: ShownProposal): keyof typeof RULES {
  return byInterest?.decidedBy === "slo" || byInterest?.decidedBy === "harm" ? byInterest.decidedBy : "other";
}

function ruleText(shown: ShownProposal): string {
  const { decidedUs } = shown;
  const vote = decidedUs === null ? "" : `The vote at ${formatSeconds(decidedUs / 1e6)} was not contested. `;
  return vote + RULES[ruleOf(shown)];
}

function describe(props: FindingsProps): string {
  const { shown, search, findings } = props;
  const rows = findings.rows.map((row) => {
    const role = roleText(row, shown);
    return `${placeText(row.place)}${role && ` (${role})`}: ${figureOf(row, search)}${row.isFailing ? `, which ${FAILING}` : ""}.`;
  });
  return [
    `${headingOf(props)}, as its ${search.quantity.name}.`,
    ...rows,
    ruleText(shown),
    `Ballots: ${describeBallots(shown).join(". ")}`,
  ]
    .join(" ")
    .trim();
}

export function FindingsPicture(props: FindingsProps): ReactNode {
  const failing = { text: FAILING, mark: <Badge at={{ x: 0, y: 0 }} sign="cross" /> };
  const legend = [
    ...(props.findings.rows.some(({ isFailing }) => isFailing) ? [failing] : []),
    { text: RULES[ruleOf(props.shown)], mark: null },
  ];
  return (
    <Picture
      label="Tried values"
      description={describe(props)}
      legend={legend}
      isFluid
      {...SIZES}
      {...NO_MOTION}
    >
      {(canvas) => <BarsAndBallots {...props} canvas={canvas} />}
    </Picture>
  );
}

/** The ballots stand beside the bars, or below them where the picture is narrow. */
function BarsAndBallots(props: FindingsProps & { readonly canvas: Canvas }): ReactNode {
  const { width, height } = props.canvas;
  const side = Math.min(PANEL.widthMax, Math.max(PANEL.widthMin, 0.3 * width));
  const isBeside = width >= PANEL.besideFrom;
  const area = isBeside
    ? { x: width - side - 1, y: 4, width: side, height: height - 6 }
    : { x: 1, y: height - PANEL.heightBelow - 1, width: width - 2, height: PANEL.heightBelow };
  return (
    <>
      <Bars {...props} width={isBeside ? area.x - 20 : width} height={isBeside ? height : area.y - 4} />
      <BallotPanel shown={props.shown} area={area} />
    </>
  );
}

/** A narrow picture leaves out where it was measured, before it shortens the name. */
function describeQuantity({ name, isMaximized }: SearchData["quantity"], width: number): string {
  const [whole, room] = [`${name}, on the nodes`, width - 125];
  const text = fitted(whole, room) === whole ? whole : fitted(name, room);
  return `${text} (${isMaximized ? "higher" : "lower"} is better)`;
}

function Bars(props: FindingsProps & Pick<Canvas, "width" | "height">): ReactNode {
  const { shown, search, findings, width } = props;
  const { quantity, target } = search;
  const { rows } = findings;
  const top = target === null ? ROWS.top : ROWS.top + 20;
  const pitch = Math.min(ROWS.pitchMax, (props.height - top - 2) / rows.length);
  const size = Math.max(13, Math.min(width < 420 ? 14 : 18, 0.4 * pitch));
  const roleWidth = 16 + Math.max(...rows.map((row) => textWidth(roleText(row, shown), 14)));
  const placeWidth = Math.max(...rows.map(({ place }) => textWidth(placeText(place), size + 1)));
  const left = Math.min(0.5 * width, roleWidth + placeWidth + 16);
  const right = width - FIGURE_WIDTH;
  const figures = [0, target ?? 0, ...rows.map(({ mean }) => mean).filter(Number.isFinite)];
  const [least, most] = [Math.min(...figures), Math.max(...figures)];
  // A value whose measurement is infinite is worse than all others, so it gets the longest bar.
  const end = rows.every(({ mean }) => Number.isFinite(mean)) ? most : 1.5 * most;
  const xOf = (figure: number): number =>
    left + ((right - left) * (Math.min(figure, end) - least)) / (end - least || 1);
  return (
    <>
      <Label at={{ x: 2, y: 15 }} anchor="start" size={15} isBold>
        {fitted(headingOf(props), width, 15)}
      </Label>
      <Label at={{ x: 2, y: 35 }} anchor="start" tone="neutral">
        {describeQuantity(quantity, width)}
      </Label>
      {rows.map((row, at) => {
        const role = roleText(row, shown);
        const tone = role === "chosen" ? "good" : role === "proposed" ? "vote" : "neutral";
        return (
          <g
            key={String(row.place)}
            transform={translate({ x: 0, y: top + (at + 0.5) * pitch })}
            data-tone={tone}
          >
            {row.role === "candidate" && (
              <rect className="findings-band" y={-0.46 * pitch} width={width} height={0.92 * pitch} rx={10} />
            )}
            <Label
              at={{ x: 10, y: 0 }}
              anchor="start"
              size={14}
              tone={tone}
              isBold={row.role === "candidate"}
            >
              {role}
            </Label>
            <Label at={{ x: left - 10, y: 0 }} anchor="end" size={size} isBold>
              {fitted(placeText(row.place), left - roleWidth, size)}
            </Label>
            <Bar {...{ row, search, xOf, size }} height={Math.min(34, 0.6 * pitch)} />
          </g>
        );
      })}
      {target !== null && (
        <>
          <path className="findings-objective" d={`M${xOf(target)} ${top - 2}v${rows.length * pitch + 2}`} />
          <Label
            at={{ x: xOf(target), y: top - 12 }}
            isBold
          >{`objective ${figureText(target, quantity.unit)}`}</Label>
        </>
      )}
    </>
  );
}

interface BarProps extends Pick<FindingsProps, "search"> {
  readonly row: TriedRow;
  readonly xOf: (figure: number) => number;
  readonly height: number;
  /** Of its figure. */
  readonly size: number;
}

/** Only the part beyond the objective is red. A figure that the objective's line would cross goes into its bar, or else beyond the line. */
function Bar({ row, search, xOf, height, size }: BarProps): ReactNode {
  const { target, quantity } = search;
  const [from, to] = [Math.min(xOf(0), xOf(row.mean)), Math.max(xOf(0), xOf(row.mean))];
  const lineX = target === null ? Number.NaN : xOf(target);
  const text = figureOf(row, search);
  const inset = row.isFailing ? 30 : 10;
  const x = lineX > to && lineX < to + inset + textWidth(text, size) ? lineX : to;
  const isInside = x !== to && !row.isFailing && to - from > textWidth(text, size) + 16;
  const bar = { y: -height / 2, height, rx: Math.min(6, height / 4) };
  return (
    <>
      <rect className="findings-bar" x={from} width={Math.max(2, to - from)} {...bar} />
      {!quantity.isMaximized && lineX < to && (
        <path
          className="findings-miss"
          d={`M${lineX} ${bar.y}H${Math.max(lineX, to - bar.rx)}Q${to} ${bar.y} ${to} ${bar.y + bar.rx}V${-bar.y - bar.rx}Q${to} ${-bar.y} ${Math.max(lineX, to - bar.rx)} ${-bar.y}H${lineX}z`}
        />
      )}
      {row.isFailing && <Badge at={{ x: x + 16, y: 0 }} sign="cross" radius={8} />}
      <g className={isInside ? "findings-inside" : undefined}>
        <Label
          at={{ x: isInside ? to - 8 : x + inset, y: 0 }}
          anchor={isInside ? "end" : "start"}
          size={size}
          isBold={row.role === "candidate"}
        >
          {text}
        </Label>
      </g>
    </>
  );
}

// The agents of an uncontested vote, grouped by interest, each with its ballot as it counts.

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

function BallotPanel({ shown, area }: { readonly shown: ShownProposal; readonly area: Area }): ReactNode {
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
