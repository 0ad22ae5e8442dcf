/** The reader's answer beside the right one, with the error in the question's unit. */

import type { ReactNode } from "react";
import type { XyAxis, XySeries } from "#dashboard/parts/charts/chart-types.ts";
import { XyChart } from "#dashboard/parts/charts/xy-chart.tsx";
import { PlainTable } from "#dashboard/parts/plain-table.tsx";
import { formatNumber, unbroken } from "#dashboard/parts/widgets/format.ts";
import { Icon } from "#dashboard/parts/widgets/icon.tsx";
import { gradeAnswer } from "../model/grade.ts";
import {
  type Answer,
  type ChoiceQuestion,
  type CurveQuestion,
  isChoice,
  listOptions,
  type NumberQuestion,
  type Question,
} from "../model/question.ts";
import { CURVE } from "./curve-frame.tsx";
import "./question.css";

interface VerdictProps<Kind extends Question = Question> {
  readonly question: Kind;
  readonly answer: Answer;
  /** The heading of the right answer, such as "Measured". */
  readonly rightLabel: string;
  readonly renderText: (text: string) => ReactNode;
}

export function Verdict({ question, ...props }: VerdictProps): ReactNode {
  const { answer, rightLabel } = props;
  const grade = gradeAnswer(question, answer);
  const state = grade === null ? "none" : grade.isRight ? "right" : "wrong";
  const right = grade?.error === 0 ? "Correct" : "Close enough";
  return (
    <section className="question-verdict" data-state={state} aria-label={unbroken(question.text)}>
      <p className="question-verdict-grade">
        {state !== "none" && <Icon name={state === "right" ? "check" : "alert"} size={18} />}
        <strong>{{ none: "No prediction", right, wrong: "Not quite" }[state]}</strong>
        {grade !== null && grade.error !== 0 && question.kind !== "one" && (
          <span>{describeError(question, grade.error)}</span>
        )}
      </p>
      {question.kind === "number" && (
        <NumberVerdict {...{ question, rightLabel }} guess={answer as number | null} />
      )}
      {question.kind === "curve" && (
        <CurveVerdict {...{ question, rightLabel }} guess={answer as readonly number[] | null} />
      )}
      {isChoice(question) && <OptionsVerdict question={question} {...props} />}
    </section>
  );
}

function describeError(question: Question, error: number): string {
  if (isChoice(question)) return `${error} wrong`;
  // An error between percentages is in points: 50% to 93% is 43 points, not 86%.
  const size = formatNumber(Math.abs(error), question.unit === "%" ? "points" : question.unit);
  return question.kind === "curve"
    ? `off by ${size} on average`
    : `${size} too ${error > 0 ? "high" : "low"}`;
}

/** Two columns of marks: what was guessed, and what is right. */
function OptionsVerdict({
  question,
  answer,
  rightLabel,
  renderText,
}: VerdictProps<ChoiceQuestion>): ReactNode {
  const rows = listOptions(question).map((option) => ({
    ...option,
    isGuessed: [answer].flat().includes(option.index),
    isRight: question.right.includes(option.index),
  }));
  return (
    <PlainTable
      className="ruled question-verdict-options"
      columns={[
        { cell: ({ text }) => renderText(unbroken(text)) },
        { title: "You", cell: ({ isGuessed, isRight }) => (isGuessed ? (isRight ? "✓" : "✗") : "–") },
        { title: rightLabel, cell: ({ isRight }) => (isRight ? "✓" : "–") },
      ]}
      rows={rows}
      rowId={({ index }) => String(index)}
      rowData={({ isGuessed, isRight }) => ({ "data-right": isRight, "data-wrong": isGuessed && !isRight })}
    />
  );
}

// One scale with the right number, and a mark at the reader's.

const WIDTH = 360;
const PAD = 10;
const LINE_Y = 34;

interface NumberVerdictProps {
  readonly question: NumberQuestion;
  readonly rightLabel: string;
  readonly guess: number | null;
}

function NumberVerdict({ question, rightLabel, guess }: NumberVerdictProps): ReactNode {
  const { min, max, unit, right } = question;
  if (right === null) return null;
  const [low, high] = [Math.min(min, right.value), Math.max(max, right.value)];
  const x = (value: number): number => PAD + ((value - low) / (high - low)) * (WIDTH - 2 * PAD);
  return (
    <>
      <svg className="question-scale" viewBox={`0 0 ${WIDTH} 58`} aria-hidden="true">
        <line className="question-scale-axis" x1={PAD} x2={WIDTH - PAD} y1={LINE_Y} y2={LINE_Y} />
        <text x={PAD} y="54">
          {formatNumber(low)}
        </text>
        <text x={WIDTH - PAD} y="54" textAnchor="end">
          {formatNumber(high, unit)}
        </text>
        <line className="question-scale-measured" x1={x(right.value)} x2={x(right.value)} y1="10" y2="40" />
        {guess !== null && <path className="question-scale-you" d={`M${x(guess)} 32l-7 -13h14z`} />}
      </svg>
      <dl className="question-verdict-values">
        {guess !== null && (
          <div>
            <dt data-mark="you">You</dt>
            <dd>{formatNumber(guess, unit)}</dd>
          </div>
        )}
        <div>
          <dt data-mark="measured">{rightLabel}</dt>
          <dd>{formatNumber(right.value, unit)}</dd>
        </div>
      </dl>
    </>
  );
}

// The drawn curve against the measured one, and both as a table.

interface CurveVerdictProps {
  readonly question: CurveQuestion;
  readonly rightLabel: string;
  readonly guess: readonly number[] | null;
}

const STYLES = {
  measured: { colour: "var(--text)" },
  you: { colour: "var(--accent)" },
} as const;

function CurveVerdict({ question, rightLabel, guess }: CurveVerdictProps) {
  const { unit } = question;
  const curves = (
    [
      ["measured", rightLabel, question.right.heights],
      ["you", "You", guess],
    ] as const
  ).flatMap(([mark, name, heights]) => (heights === null ? [] : [{ mark, name, heights }]));
  // The points are evenly spaced whatever their x values, as in the field where the guess was drawn.
  const ticks = question.x.values.map((_, i) => i);
  const xAxis: XyAxis = {
    domain: [0, ticks.length - 1],
    title: question.x.title,
    ticks,
    format: (i) => String(question.x.values[i] ?? ""),
  };
  const yAxis: XyAxis = {
    domain: [question.min, question.max],
    title: unit,
    ticks: [question.min, (question.min + question.max) / 2, question.max],
    format: (value) => formatNumber(value),
  };
  const series = curves.map(({ mark, name, heights }): XySeries => {
    return {
      id: mark,
      label: name,
      kind: "line",
      points: heights.map((y, x) => ({ x, y })),
      ...STYLES[mark],
    };
  });
  return (
    <>
      <XyChart data={{ x: xAxis, y: yAxis, series }} height={CURVE.height} />
      <PlainTable
        className="ruled question-verdict-options"
        columns={[
          { title: question.x.title, cell: String },
          ...curves.map(({ name, heights }) => ({
            title: name,
            cell: (_x: unknown, i: number) => formatNumber(heights[i] ?? null, unit),
          })),
        ]}
        rows={question.x.values}
        rowId={String}
      />
    </>
  );
}
