/** The prediction beside the measurement: your line against the measured line, and the error in the figure's unit. */

import { PlainTable } from "../../../web/parts/plain-table.tsx";
import { Icon } from "../../../web/widgets/icon.tsx";
import type { Stated } from "../model/figures.ts";
import type { Figure, Gate } from "../model/lesson.ts";
import { CurveVerdict } from "./curve-verdict.tsx";
import { readGuess } from "./guess.ts";
import { useLesson, useQuantity, useRenderedText, useText } from "./lesson-context.ts";
import { NumberVerdict } from "./number-verdict.tsx";
import type { GradeOf } from "./use-measured.ts";

export interface VerdictProps {
  readonly gate: Gate;
  readonly figure: Figure;
  readonly stated: Stated;
  readonly gradeOf: GradeOf;
}

export function Verdict({ gate, figure, stated, gradeOf }: VerdictProps) {
  const { place, messages } = useLesson();
  const text = useText();
  const guess = readGuess(gate, place.guesses[gate.figure]);
  const grade = guess === undefined ? null : gradeOf(gate, guess, stated.value);
  const state = grade === null ? "none" : grade.isRight ? "right" : "wrong";
  const right = grade?.error === 0 ? messages.right : messages.near;
  return (
    <section className="lesson-verdict" data-state={state} aria-label={text(gate.question)}>
      <h4>{text(gate.question)}</h4>
      <p className="lesson-verdict-grade">
        {state === "none" ? null : <Icon name={state === "right" ? "check" : "alert"} size={18} />}
        <strong>{{ none: messages.noGuess, right, wrong: messages.wrong }[state]}</strong>
        {grade === null ? null : <ErrorText gate={gate} unit={figure.unit} error={grade.error} />}
      </p>
      {gate.kind === "number" ? (
        <NumberVerdict gate={gate} figure={figure} stated={stated} guess={guess as number | undefined} />
      ) : null}
      {gate.kind === "curve" ? (
        <CurveVerdict
          gate={gate}
          figure={figure}
          stated={stated}
          guess={guess as readonly number[] | undefined}
        />
      ) : null}
      {gate.kind === "choice" || gate.kind === "pick" ? (
        <OptionsVerdict gate={gate} guess={guess} measured={stated.value} />
      ) : null}
    </section>
  );
}

function ErrorText({
  gate,
  unit,
  error,
}: {
  readonly gate: Gate;
  readonly unit: string;
  readonly error: number;
}) {
  const { messages } = useLesson();
  const { write } = useQuantity();
  if (error === 0 || gate.kind === "choice") return null;
  // An error between percentages is in points: 50% to 93% is 43 points, not 86%.
  const size = write(Math.abs(error), unit === "%" ? "points" : unit);
  if (gate.kind === "number")
    return <span>{`${size} ${error > 0 ? messages.tooMuch : messages.tooLittle}`}</span>;
  if (gate.kind === "curve") return <span>{`${messages.offBy} ${size} ${messages.onAverage}`}</span>;
  return <span>{`${error} ${messages.wrongPicks}`}</span>;
}

interface OptionsVerdictProps {
  readonly gate: Extract<Gate, { readonly kind: "choice" | "pick" }>;
  readonly guess: Stated["value"] | undefined;
  readonly measured: Stated["value"];
}

/** Two columns of marks: what was guessed, and what was measured. */
function OptionsVerdict({ gate, guess, measured }: OptionsVerdictProps) {
  const { messages } = useLesson();
  const text = useRenderedText();
  const isIn = (value: Stated["value"] | undefined, id: string): boolean =>
    Array.isArray(value) ? (value as readonly unknown[]).includes(id) : value === id;
  return (
    <PlainTable
      className="ruled lesson-verdict-options"
      columns={[
        { cell: (option) => text(option.text) },
        { title: messages.you, cell: ({ id }) => (isIn(guess, id) ? (isIn(measured, id) ? "✓" : "✗") : "–") },
        { title: messages.measured, cell: ({ id }) => (isIn(measured, id) ? "✓" : "–") },
      ]}
      rows={gate.options}
      rowId={({ id }) => id}
      rowData={({ id }) => ({
        "data-right": isIn(measured, id),
        "data-wrong": isIn(guess, id) && !isIn(measured, id),
      })}
    />
  );
}
