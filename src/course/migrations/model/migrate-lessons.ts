/** Turns what a stored chapter or link says about a lesson into today's blocks and places. */

import { nearestName } from "#beam/base/index.ts";
import type { Block, Inline, MistakeBlock, PredictionBlock, Program } from "../../chapters/model/chapter.ts";
import { FORMER_LESSONS, type FormerLesson } from "./former-lessons.ts";

export function findLesson(id: string): FormerLesson | undefined {
  return FORMER_LESSONS.find((lesson) => lesson.id === id);
}

function unknown(
  line: number,
  what: string,
  name: string,
  known: readonly { readonly id: string }[],
): MistakeBlock {
  const nearest = nearestName(
    name,
    known.map(({ id }) => id),
  );
  return { kind: "mistake", line, cause: `there is no ${what} “${name}”; did you mean “${nearest}”?` };
}

/** The link names the lesson and not its section, because a teacher's version of that chapter may lack the section. */
export function migrateLessonCard(id: string, line: number, text: readonly Inline[]): Block {
  const lesson = findLesson(id);
  if (lesson === undefined) return unknown(line, "lesson", id, FORMER_LESSONS);
  const { title, summary } = lesson;
  return { kind: "reading", id, line, title, summary, text, href: `#/course?lesson=${id}` };
}

export function migrateLessonCode(program: Program, id: string): Block {
  const code = findLesson(id)?.code;
  return code === undefined
    ? unknown(program.line, "lesson", id, FORMER_LESSONS)
    : { kind: "elixir", ...program, code };
}

export function migrateLessonQuestion(
  block: Omit<PredictionBlock, "question">,
  id: string,
  gate: string,
): Block {
  const { line, figure } = block;
  const lesson = findLesson(id);
  if (lesson === undefined) return { ...unknown(line, "lesson", id, FORMER_LESSONS), figure };
  const borrowed = lesson.questions.find((one) => one.id === gate);
  if (borrowed === undefined) return { ...unknown(line, "gate", gate, lesson.questions), figure };
  const { id: _gate, over, ...question } = borrowed;
  const note = over && ` The answer is ${over}, so one run can differ from it.`;
  return { ...block, question, experiment: lesson.experiment + (note ?? "") };
}
