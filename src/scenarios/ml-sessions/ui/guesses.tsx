/** One row of the data, each agent's guess and the ensemble's answer, above the other rows that can be chosen. */

import { type ReactNode, useState } from "react";
import { labelAgent, percentText } from "#beam/base/index.ts";
import { Control } from "#dashboard/parts/picture/control.tsx";
import { type Point, translate } from "#dashboard/parts/picture/geometry.ts";
import { Link } from "#dashboard/parts/picture/links.tsx";
import { Badge, Box, Label } from "#dashboard/parts/picture/shapes.tsx";
import type { Tone } from "#dashboard/parts/picture/tone.ts";
import { shortened } from "#dashboard/parts/widgets/words.ts";
import type { ExampleReading, Guess } from "../view/contest.ts";
import type { ContestData } from "../view/sessions-view.ts";

interface Props {
  readonly data: ContestData;
  readonly at: Point;
  readonly width: number;
  readonly height: number;
}

const STRIP_HEIGHT = 62;

function toneOf({ isRight }: Guess): Tone {
  return isRight === null ? "accent" : isRight ? "good" : "bad";
}

/** It opens on a row that shows the effect, if there is one. The strip has the ensemble's failures too. */
function firstShown({ examples, scores, tournament }: ContestData): ExampleReading | undefined {
  const winner = scores?.members.findIndex(({ name }) => name === tournament?.winner) ?? -1;
  const right = examples.filter(({ answer }) => answer.isRight);
  return right.find(({ guesses }) => guesses[winner]?.isRight === false) ?? right[0] ?? examples[0];
}

export function Guesses({ data, at, width, height }: Props): ReactNode {
  const { examples, isDigits } = data;
  const [chosen, setChosen] = useState<number>();
  const shown = examples.find(({ row }) => row === chosen) ?? firstShown(data);
  const noun = isDigits ? "digit" : "row";
  if (shown === undefined)
    return (
      <Box {...{ at, width }} height={height - 8} fill="dashed" tone="quiet">
        <Label at={{ x: width / 2, y: height / 2 }} tone="quiet">
          No ensemble has answered yet
        </Label>
      </Box>
    );
  // These rows are no random sample, so the caption names them.
  const isDisputed = new Set(shown.guesses.map(({ text }) => text)).size > 1;
  const top = height - STRIP_HEIGHT;
  const side = Math.min(104, top - 30, width / 4.6);
  return (
    <g transform={translate(at)}>
      <Sample example={shown} at={{ x: 0, y: (top - side) / 2 - 10 }} {...{ side, isDigits }} />
      <Label at={{ x: side / 2, y: (top + side) / 2 + 3 }} size={12} isBold>
        true: {shortened(shown.truth, Math.floor(side / 7) - 3)}
      </Label>
      <Votes {...{ data, shown, width }} left={side + 14} height={top - 4} />
      <Label at={{ x: 0, y: top + 6 }} anchor="start" size={width > 400 ? 12 : 11} tone="neutral">
        {data.isRegression
          ? "Click another row"
          : `Click another ${isDisputed ? "disputed " : ""}${noun}; the mark is the ensemble's`}
      </Label>
      {examples.map((example, i) => (
        <Control key={example.row} label={`Show ${noun} ${i + 1}`} onPress={() => setChosen(example.row)}>
          <Sample
            example={example}
            at={{ x: (i * (width - 42)) / 7, y: top + 19 }}
            side={36}
            isDigits={isDigits}
            isChosen={example === shown}
          />
          {example.answer.isRight === null ? null : (
            <Badge
              at={{ x: (i * (width - 42)) / 7 + 34, y: top + 53 }}
              sign={example.answer.isRight ? "tick" : "cross"}
              radius={7}
            />
          )}
        </Control>
      ))}
    </g>
  );
}

interface VotesProps extends Omit<Props, "at"> {
  readonly shown: ExampleReading;
  readonly left: number;
}

function Votes({ data, shown: { guesses, answer }, left, width, height }: VotesProps): ReactNode {
  const rowHeight = Math.min(34, height / guesses.length);
  const size = Math.min(12, rowHeight - 3);
  const [answerWidth, isWide] = width > 400 ? [92, true] : [72, false];
  const boxWidth = width - left - answerWidth - (isWide ? 50 : 20);
  const end = { x: width - answerWidth, y: height / 2 };
  return (
    <>
      {guesses.map((guess, i) => {
        const y = height / 2 + (i - (guesses.length - 1) / 2) * rowHeight;
        const name = data.scores?.members[i]?.name ?? "";
        const middle = (rowHeight - 3) / 2;
        return (
          <g key={name}>
            <Link
              from={{ x: left + boxWidth, y }}
              to={end}
              tone={toneOf(guess)}
              width={0.5 + 3 * (guess.confidence ?? 0.3)}
            />
            <Box
              at={{ x: left, y: y - middle }}
              width={boxWidth}
              height={2 * middle}
              radius={5}
              tone={toneOf(guess)}
              fill={guess.isRight === false ? "tint" : "plain"}
            >
              {guess.isRight === null ? null : (
                <Badge
                  at={{ x: 12, y: middle }}
                  sign={guess.isRight ? "tick" : "cross"}
                  radius={Math.min(7, middle - 1)}
                />
              )}
              <Label at={{ x: 24, y: middle }} anchor="start" size={size}>
                {labelAgent(name, data.isDigits && isWide ? "words" : "number")} says{" "}
                <tspan fontWeight={700}>{shortened(guess.text, isWide ? 12 : 9)}</tspan>
              </Label>
              {guess.confidence === null ? null : (
                <Label at={{ x: boxWidth - 6, y: middle }} anchor="end" size={size} tone="neutral">
                  {percentText(guess.confidence)}
                  {data.isDigits ? " sure" : ""}
                </Label>
              )}
            </Box>
          </g>
        );
      })}
      <Box
        at={{ x: end.x, y: end.y - 36 }}
        width={answerWidth}
        height={72}
        tone={toneOf(answer)}
        fill="solid"
      >
        <Label at={{ x: answerWidth / 2, y: 14 }} size={12} isBold>
          Ensemble
        </Label>
        <Label at={{ x: answerWidth / 2, y: 38 }} size={answer.text.length > 2 ? 12 : 26} isBold>
          {shortened(answer.text, isWide ? 11 : 9)}
        </Label>
        <Label at={{ x: answerWidth / 2, y: 61 }} size={12}>
          {answer.isRight === null ? "the mean" : answer.isRight ? "right" : "wrong"}
        </Label>
      </Box>
    </>
  );
}

interface SampleProps {
  readonly example: ExampleReading;
  readonly at: Point;
  readonly side: number;
  readonly isDigits: boolean;
  readonly isChosen?: boolean;
}

const SHADES = [0.125, 0.375, 0.625, 0.875] as const;

/** A digit's 8 × 8 pixels in four shades, or a bar for each scaled feature of a table's row. */
function Sample({ example: { features }, at, side, isDigits, isChosen = false }: SampleProps): ReactNode {
  const cell = (side - 6) / (isDigits ? 8 : features.length);
  const pixels = (least: number): string =>
    features
      .map((value, i) =>
        value < least
          ? ""
          : `M${3 + (i % 8) * cell} ${3 + Math.floor(i / 8) * cell}h${cell}v${cell}h${-cell}z`,
      )
      .join("");
  const bars = (): string =>
    features
      .map(
        (value, i) =>
          `M${3 + i * cell} ${side / 2}v${(-Math.tanh(value / 2) * side) / 2.3 || -0.5}h${0.8 * cell}V${side / 2}z`,
      )
      .join("");
  return (
    <Box
      at={at}
      width={side}
      height={side}
      radius={5}
      tone={isChosen ? "accent" : "neutral"}
      fill={isChosen ? "tint" : "plain"}
    >
      {isDigits ? (
        SHADES.map((least) => (
          <path key={least} d={pixels(least)} fill="var(--text)" opacity={0.1 + least / 2} />
        ))
      ) : (
        <path d={bars()} fill="var(--text-secondary)" />
      )}
    </Box>
  );
}
