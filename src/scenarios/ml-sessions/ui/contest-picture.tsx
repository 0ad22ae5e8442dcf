/** Two ways to use many models, side by side: a tournament picks one, and an ensemble asks all. Their scores stand below. */

import type { ReactNode } from "react";
import { formatSeconds } from "#analysis/figures/numbers.ts";
import { labelAgent } from "#beam/base/index.ts";
import { type Bar, Bars } from "#dashboard/parts/picture/bars.tsx";
import type { Point } from "#dashboard/parts/picture/geometry.ts";
import { Picture, type PictureProps } from "#dashboard/parts/picture/picture.tsx";
import { scoreText } from "#dashboard/parts/picture/score.ts";
import { Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import { ENTRANTS_MAX } from "../model/names.ts";
import type { Tournament } from "../view/contest.ts";
import type { ContestData } from "../view/sessions-view.ts";
import { Guesses } from "./guesses.tsx";
import { figuresOf } from "./outcome.ts";

function barsOf(data: ContestData): readonly Bar[] {
  const { average, best, winner } = figuresOf(data) ?? {};
  const rows = [
    ["Average agent", average, "quiet"],
    ["Tournament winner", winner, "second"],
    ["Best in hindsight", best, "quiet"],
    ["Ensemble", data.scores?.ensemble, "accent"],
  ] as const;
  return rows.map(([label, score, tone]) => ({
    label,
    tone,
    share: score ?? 0,
    value: score == null ? "–" : scoreText(score, data.isRegression),
  }));
}

function describe(data: ContestData): string {
  const matches = (data.tournament?.matches ?? []).map(
    ({ winner, players }) => `${winner} beat ${players.find(({ name }) => name !== winner)?.name}.`,
  );
  const scores = barsOf(data).map(({ label, value }) => `${label}: ${value}.`);
  return data.scores === null ? "No models have been compared yet." : [...matches, ...scores].join(" ");
}

export function ContestPicture({
  data,
  ...clock
}: { readonly data: ContestData } & Pick<PictureProps, "playing" | "drawTimeUs">): ReactNode {
  const { scores } = data;
  const tournament = data.tournament ?? {
    entrants: data.agents.slice(0, ENTRANTS_MAX),
    matches: [],
    winner: null,
  };
  const bracketHeight = Math.max(120, 14 * tournament.entrants.length);
  const rows = `${data.rows} validation ${data.isDigits ? "digits" : "rows"}`;
  const title = `${data.isRegression ? "Score" : "Accuracy"} on ${rows}${scores === null ? "" : `, at ${formatSeconds(scores.atUs / 1e6)}`}`;
  return (
    <Picture
      label="Tournament and ensemble"
      description={describe(data)}
      wide={{ width: 960, height: 376 }}
      narrow={{ width: 360, height: bracketHeight + 348 }}
      {...clock}
    >
      {({ isNarrow, width, height }) => {
        const right = isNarrow ? { x: 2, y: bracketHeight + 38 } : { x: 500, y: 0 };
        const size = isNarrow ? 12 : 13;
        return (
          <>
            <Label at={{ x: 2, y: 9 }} anchor="start" size={size}>
              <tspan fontWeight={700}>Tournament:</tspan> the lower loss (error) wins a match
            </Label>
            <Label at={{ x: 2, y: 25 }} anchor="start" size={size - 1} tone="neutral">
              Each round tests on another sample, so the losses change
            </Label>
            <Bracket
              tournament={tournament}
              top={34}
              width={isNarrow ? 356 : 456}
              height={isNarrow ? bracketHeight : 272}
            />
            <Label at={{ x: right.x, y: right.y + 9 }} anchor="start" size={size}>
              <tspan fontWeight={700}>Ensemble:</tspan> all answer, and their answers are averaged
            </Label>
            <Guesses
              data={data}
              at={{ x: right.x, y: right.y + 22 }}
              width={width - right.x - 2}
              height={isNarrow ? 194 : 286}
            />
            <Bars
              at={{ x: 2, y: height - (isNarrow ? 88 : 56) }}
              width={width - 4}
              columns={isNarrow ? 2 : 4}
              title={title}
              bars={barsOf(data)}
            />
          </>
        );
      }}
    </Picture>
  );
}

// A tournament as a bracket. Each box is an agent in one round, with the loss that decided its match.

interface Entry {
  readonly name: string;
  /** The round that it has won; 0 for an entrant. */
  readonly round: number;
  /** The two whose match it has won, with their losses in it. */
  readonly players: readonly Entry[];
  readonly loss?: number;
}

interface Placed extends Entry {
  readonly row: number;
  readonly next?: { readonly round: number; readonly row: number; readonly name: string };
}

/** The entries that have no later match yet: one at the end. */
function treesOf({ entrants, matches }: Tournament): readonly Entry[] {
  let trees: readonly Entry[] = entrants.map((name) => ({ name, round: 0, players: [] }));
  for (const { round, winner, players } of matches) {
    const pair = players.flatMap(({ name, loss }) =>
      trees.filter((tree) => tree.name === name).map((tree) => ({ ...tree, loss })),
    );
    const others = trees.filter(
      ({ name }) => name === winner || !pair.some((player) => player.name === name),
    );
    trees = others.map((tree) => (tree.name === winner ? { name: winner, round, players: pair } : tree));
  }
  return trees;
}

/** Entrants get consecutive rows, and a winner stands between its two players. */
function placed(tournament: Tournament): readonly Placed[] {
  let rows = 0;
  const visit = (entry: Entry): readonly [Placed, ...Placed[]] => {
    const below = entry.players.map(visit);
    const row =
      below.length === 0 ? rows++ : below.reduce((sum, [player]) => sum + player.row, 0) / below.length;
    const next = { round: entry.round, row, name: entry.name };
    return [{ ...entry, row }, ...below.flatMap(([player, ...earlier]) => [{ ...player, next }, ...earlier])];
  };
  return treesOf(tournament).flatMap(visit);
}

interface Props {
  readonly tournament: Tournament;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

const GAP = 14;

function resultOf(loss: number | undefined, isWinner: boolean, boxWidth: number): string {
  if (loss === undefined) return isWinner ? "wins" : "";
  return `${boxWidth < 90 ? "" : "loss "}${loss.toFixed(loss < 10 ? 3 : 0)}`;
}

function Bracket({ tournament, top, width, height }: Props): ReactNode {
  const count = Math.max(2, tournament.entrants.length);
  const columns = Math.ceil(Math.log2(count)) + 1;
  const boxWidth = Math.min(110, (width - GAP * (columns - 1)) / columns);
  const rowHeight = Math.min(60, height / count);
  const boxHeight = Math.min(30, rowHeight - 3);
  const size = Math.min(boxWidth < 90 ? 11 : 12, boxHeight - 1);
  const leftOf = ({ round, row }: Pick<Placed, "round" | "row">): Point => ({
    x: 2 + (round * (width - boxWidth)) / (columns - 1),
    y: top + (row + 0.5) * rowHeight,
  });
  return placed(tournament).map((entry) => {
    const { name, loss, next } = entry;
    const { x, y } = leftOf(entry);
    const isWinner = name === tournament.winner;
    const hasLost = next !== undefined && next.name !== name;
    const tone = isWinner ? "second" : hasLost ? "quiet" : "neutral";
    const end = next && leftOf(next);
    const number = labelAgent(name);
    return (
      <g key={`${entry.round} ${name}`}>
        {end && (
          <path
            className="picture-link"
            data-tone={tone}
            strokeWidth={isWinner ? 3 : 1.2}
            d={`M${x + boxWidth} ${y}H${end.x - GAP / 2}V${end.y}H${end.x}`}
          />
        )}
        {next !== undefined && next.round > entry.round + 1 ? (
          <Label
            at={{ x: leftOf({ ...entry, round: entry.round + 1 }).x + boxWidth / 2, y: y - 7 }}
            size={size}
            tone="neutral"
          >
            {boxWidth < 90 ? "bye" : "bye: no opponent"}
          </Label>
        ) : null}
        <Box
          at={{ x, y: y - boxHeight / 2 }}
          width={boxWidth}
          height={boxHeight}
          radius={5}
          tone={tone}
          fill={isWinner ? (next ? "tint" : "solid") : "plain"}
        >
          <Label
            at={{ x: 6, y: boxHeight / 2 }}
            anchor="start"
            size={size}
            isBold={!hasLost}
            tone={hasLost ? "quiet" : undefined}
          >
            {loss === undefined && !isWinner ? name : number}
          </Label>
          <Label
            at={{ x: boxWidth - 6, y: boxHeight / 2 }}
            anchor="end"
            size={size}
            tone={hasLost ? "quiet" : undefined}
          >
            {resultOf(loss, isWinner, boxWidth)}
          </Label>
        </Box>
      </g>
    );
  });
}
