/** Warns of everything in a chapter that the page will not show as its author meant it. */

import type { Chapter } from "../model/chapter.ts";
import { formulasOf, partsOf } from "../model/contents.ts";
import { isRelative } from "../model/hosted-files.ts";
import { createReport } from "../model/read-chapter.ts";
import { createTypesetter } from "../model/typeset.ts";

/** Why the page could not load what `href` names in a chapter's file, or undefined if it could. */
type FileProblem = (file: string, href: string) => string | undefined;

export function renderingWarnings(chapter: Chapter, problemOf: FileProblem): readonly string[] {
  const { report, list } = createReport(chapter.file);
  const warn = (line: number, cause: string): void => report(line, `warning: ${cause}`);
  for (const { line, cause } of chapter.warnings) warn(line, cause);
  const formulas = formulasOf(chapter);
  const typeset = createTypesetter(formulas);
  for (const { tex, isDisplay, line } of formulas) {
    const html = typeset(tex, isDisplay);
    if (!html.ok) warn(line, `this formula is shown as TeX: ${html.error}`);
  }
  for (const part of partsOf(chapter)) {
    if ((part.kind !== "image" && part.kind !== "file") || !isRelative(part.href)) continue;
    const problem = problemOf(chapter.file, part.href);
    if (problem !== undefined) warn(part.line, `“${part.href}” ${problem}`);
  }
  return list();
}
