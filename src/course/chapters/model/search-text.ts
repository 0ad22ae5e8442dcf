/** The plain text of a chapter's sections, for the search. */

import type { Block, ChapterOutline } from "./chapter.ts";
import { passagesOf } from "./contents.ts";
import { wordsOf } from "./prose.ts";
import { readChapter } from "./read-chapter.ts";

export interface SectionText {
  readonly id: string;
  readonly title: string;
  readonly text: string;
}

function textOf(block: Block): readonly string[] {
  if (block.kind === "heading") return [wordsOf(block.parts)];
  // A search result must not give a prediction's answer away.
  if (block.kind === "predict") return [block.question.text];
  if (block.kind === "exercise") return [block.title, wordsOf(block.task)];
  return block.kind === "figure" ? [block.title] : passagesOf(block).map(wordsOf);
}

/** A title would otherwise run into the next sentence. */
function asSentence(text: string): string {
  return text.replace(/(?<=[\p{L}\p{N}])$/u, ".");
}

/** What comes before the first section counts as part of it. */
export function sectionTextsOf({ file }: Pick<ChapterOutline, "file">, text: string): readonly SectionText[] {
  const chapter = readChapter(file, text);
  if (!chapter.ok) return [];
  const { lead, sections } = chapter.value;
  return sections.map(({ id, title, blocks }, i) => ({
    id,
    title,
    text: [...(i === 0 ? lead : []), ...blocks]
      .flatMap(textOf)
      .map(asSentence)
      .join(" ")
      .replace(/\s+/g, " ")
      .trim(),
  }));
}
