/** A chapter's prediction as a quiz: its question on the run of its figure. */

import { err, ok, type Result } from "#beam/base/index.ts";
import { dashboardLink } from "#dashboard/parts/figures/links.ts";
import { figureSpec } from "#dashboard/parts/figures/spec.ts";
import type { DraftQuestion } from "../../class/ui/teach/bench-store.ts";
import { draftOfPrediction } from "../../class/ui/teach/draft.ts";
import { canBeQuiz, passagesOf } from "../model/contents.ts";
import { wordsOf } from "../model/prose.ts";
import { readChapter } from "../model/read-chapter.ts";
import type { CourseChapter } from "./course-chapters.ts";
import { figureOptions } from "./figure-options.ts";

interface ChapterQuiz {
  /** The link to the run, paused at the question. */
  readonly hash: string;
  readonly intro: string;
  readonly question: DraftQuestion;
}

export async function readQuiz(entry: CourseChapter, prediction: string): Promise<Result<ChapterQuiz>> {
  const chapter = readChapter(entry.file, await entry.text(), { id: entry.id, number: entry.number });
  if (!chapter.ok) return chapter;
  const blocks = chapter.value.sections.flatMap((section) => section.blocks);
  const block = blocks.filter(canBeQuiz).find(({ id }) => id === prediction);
  if (block === undefined) return err(`the chapter has no prediction “${prediction}”.`);
  // The dashboard asks before it runs a console line.
  const options = await figureOptions(block.figure, true);
  if (!options.ok) return err(options.error.cause);
  const spec = figureSpec(options.value);
  const before = blocks[blocks.indexOf(block) - 1];
  const intro = before?.kind === "paragraph" ? passagesOf(before).map(wordsOf).join(" ") : block.experiment;
  const moment = { atUs: spec.startUs, explanation: wordsOf(block.because), explainAtUs: spec.endUs };
  return ok({
    hash: new URL(dashboardLink({ spec, nowUs: spec.startUs })).hash,
    intro: intro?.replaceAll("\n", " ") ?? "",
    question: draftOfPrediction(block.question, moment),
  });
}
