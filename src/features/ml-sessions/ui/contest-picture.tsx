/** Two ways to use many models, side by side: a tournament picks one, and an ensemble asks all. Their scores stand below. */

import type { ReactNode } from "react";
import { formatSeconds } from "../../../analysis/figures/numbers.ts";
import { type Bar, Bars } from "../../../web/picture/bars.tsx";
import { Picture, type PictureProps } from "../../../web/picture/picture.tsx";
import { scoreText } from "../../../web/picture/score.ts";
import { Label } from "../../../web/picture/shapes.tsx";
import { ENTRANTS_MAX } from "../model/names.ts";
import type { ContestData } from "../view/sessions-view.ts";
import { Bracket } from "./bracket.tsx";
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
