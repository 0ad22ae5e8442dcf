/** Keeps the slides of a chapter that version 0.8.0 or an earlier one stored or put into a link, and so their addresses. */

import type { ChapterFile } from "#analysis/chapter-file.ts";
import { readOwnChapter } from "../../chapters/model/own-course.ts";
import { cutSlides } from "../../chapters/ui/slides/cut-slides.ts";

function describeSlides(source: ChapterFile): string {
  const chapter = readOwnChapter(source);
  return chapter.ok ? JSON.stringify(cutSlides(chapter.value)) : "";
}

/** Only a chapter whose slides would change gets the mark. It loses it when its file is opened again. */
export function migrateSlides<T extends ChapterFile>(source: T): T {
  const marked = { ...source, hasFormerSlides: true } as const;
  return describeSlides(marked) === describeSlides(source) ? source : marked;
}
