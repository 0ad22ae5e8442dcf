/** What can be told about a chapter without running anything. */

import { LABS } from "#catalog/labs.ts";
import type { Chapter } from "../model/chapter.ts";
import { blocksOf, figuresOf, idsOf, partsOf } from "../model/contents.ts";
import { createReport } from "../model/read-chapter.ts";
import { unknownName } from "../ui/figure-options.ts";

const COURSE_LINK = /^#\/course\/([^/]+)(?:\/(.+))?$/;

/** The labs, chapters and sections that a chapter names, and that do not exist. */
export function unknownNames(chapter: Chapter, course: readonly Chapter[]): readonly string[] {
  const { report, list } = createReport(chapter.file);
  const blocks = blocksOf(chapter);
  const expectKnown = (line: number, what: string, name: string, known: readonly string[]): void => {
    if (!known.includes(name)) report(line, unknownName(what, name, known));
  };
  const labs = LABS.map(({ id }) => id);
  for (const block of blocks) {
    if (block.kind === "mistake") report(block.line, block.cause);
    if (block.kind === "lab") expectKnown(block.line, "lab", block.id, labs);
  }
  for (const part of partsOf(chapter)) {
    const [, id, section] = (part.kind === "link" && COURSE_LINK.exec(part.href)) || [];
    if (part.kind !== "link" || id === undefined) continue;
    const target = course.find((one) => one.id === id);
    const sections = target && [...target.sections.map((one) => one.id), ...target.moved.keys()];
    if (sections === undefined) report(part.line, `there is no chapter “${id}”`);
    else if (section !== undefined) expectKnown(part.line, "section", section, sections);
  }
  return list();
}

/** What every built-in chapter has, and this one lacks. */
export function missingParts(chapter: Chapter): readonly string[] {
  const has = (kind: "predict" | "lab" | "exercise"): boolean => idsOf(blocksOf(chapter), kind).length > 0;
  return [
    ...(figuresOf(chapter).length >= 3 ? [] : ["at least three figures"]),
    ...(has("predict") ? [] : ["a prediction"]),
    ...(has("lab") || has("exercise") ? [] : ["a lab or an exercise"]),
  ];
}
