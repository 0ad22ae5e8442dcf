/**
 * A class's answers to one question as a journal input. It holds counts only, so it names nobody, and is as long for 300 students
 * as for three. `counts` has a line for each answer: `12 n1`, or `40* n2` for a correct one.
 */

import type { ActionOf } from "#beam/world/faults/action.ts";
import type { Answer } from "../../../questions/model/question.ts";
import { type Bar, barsOf } from "../../results/class-list.ts";
import type { SheetQuestion } from "../../results/sheet.ts";

export type Tally = ActionOf<"class_tally">;

/** Links may come from anywhere. */
const BARS_MAX = 30;

export function labelledBars(question: SheetQuestion, answers: readonly Answer[]): readonly Bar[] {
  const unit =
    question.kind === "number" && question.unit !== "" ? ` ${question.unit}`.replace(" %", "%") : "";
  return barsOf(question, answers).map((bar) => ({ ...bar, label: bar.label + unit }));
}

export function tallyOf(round: number, question: SheetQuestion, answers: readonly Answer[]): Tally {
  const lines = labelledBars(question, answers).map(
    ({ count, isRight, label }) => `${count}${isRight ? "*" : ""} ${label}`,
  );
  return {
    kind: "class_tally",
    target: "network",
    round,
    // A link cannot hold half a surrogate pair.
    question: question.text.toWellFormed(),
    students: answers.length,
    counts: lines.join("\n").toWellFormed(),
  };
}

export function barsOfTally({ counts }: Tally): readonly Bar[] {
  const lines = String(counts).split("\n", BARS_MAX);
  return lines.flatMap((line) => {
    const [, count, star, label] = /^(\d{1,7})(\*?) (.*)$/s.exec(line) ?? [];
    return label === undefined ? [] : { label, count: Number(count), isRight: star === "*" };
  });
}

/** For a spreadsheet: a heading, and a row for each answer. */
export function rowsOfTallies(tallies: readonly Tally[]): readonly (readonly string[])[] {
  const rows = tallies.flatMap((tally, i) =>
    barsOfTally(tally).map(({ label, count, isRight }) =>
      [i + 1, tally.question, label, isRight ? "yes" : "", count, tally.students].map(String),
    ),
  );
  return [
    ["Number", "Question", "Answer", "Correct", "Students with this answer", "Students in all"],
    ...rows,
  ];
}
