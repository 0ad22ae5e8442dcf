/** The course's chapters for tests, and what a chapter must contain. */

import { CHAPTERS } from "#catalog/chapters.ts";
import { GLOSSARY } from "#catalog/glossary.ts";
import { missingParts, unknownNames } from "../checker/review-chapter.ts";
import { earlyUses } from "../checker/terms.ts";
import type { Chapter } from "../model/chapter.ts";
import { readChapter } from "../model/read-chapter.ts";

export function chapterOf(text: string, file = "01-example.md"): Chapter {
  const chapter = readChapter(file, text);
  if (!chapter.ok) throw new Error(chapter.error);
  return chapter.value;
}

const COURSE: readonly Chapter[] = await Promise.all(
  CHAPTERS.map(async ({ file, text }) => chapterOf(await text(), file)),
);

/** All chapters, or the one that the environment variable CHAPTER names. */
export const CHOSEN: readonly Chapter[] = COURSE.filter(({ id }) => id === (process.env["CHAPTER"] || id));

const BUILT_IN_IDS =
  "processes supervision overload time replication raft agents tuning training finding-bugs".split(" ");

/** The course without the chapters that a teacher has added. */
export const BUILT_IN: readonly Chapter[] = COURSE.filter(({ id }) => BUILT_IN_IDS.includes(id));

/** A released course explained these terms, so a teacher's chapter may take them as known. */
const RELEASED_TERMS = ["registry", "batch size", "VCG", "quorum", "study", "learning rate"];

/** The glossary terms that neither this chapter nor an earlier one has explained where it uses them. */
export function unexplainedTerms(chapter: Chapter): readonly string[] {
  const known = BUILT_IN.includes(chapter) ? [] : RELEASED_TERMS;
  const checked = { ...chapter, everyday: [...chapter.everyday, ...known] };
  return earlyUses([...COURSE.filter(({ number }) => number < chapter.number), checked], GLOSSARY)
    .filter((use) => use.chapter === checked)
    .map(({ line, word }) => `${chapter.file}:${line}: “${word}” has not been explained yet`);
}

/** What can be told without running anything. */
export function reviewChapter(chapter: Chapter): readonly string[] {
  const lacks = missingParts(chapter).map((part) => `${chapter.file}:1: a chapter needs ${part}`);
  return [...lacks, ...unknownNames(chapter, COURSE)];
}
