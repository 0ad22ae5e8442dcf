/** Reads the code files that a chapter's figures name, wherever the chapter comes from. */

import type { ChapterFile } from "#analysis/chapter-file.ts";
import { normaliseText, type Result } from "#beam/base/index.ts";
import { attachCode, detachCode } from "../model/attached-code.ts";
import { codeFilesOf } from "../model/contents.ts";
import { hostedPath, whyNotFound } from "../model/hosted-files.ts";
import { createReport, readDraft, whyUnreadable } from "../model/read-chapter.ts";

/**
 * `path` leads from the course's folder, and is undefined outside it. `name` is as the figure writes it. The answer is
 * undefined if there is no such file.
 */
export type OpenCode = (path: string | undefined, name: string) => Promise<Result<string> | undefined>;

/** By each file's name, the line that first names it. */
export function listCodeFiles({ file, text }: ChapterFile): ReadonlyMap<string, number> {
  const chapter = /^\s*code:/m.test(text) ? readDraft(file, text, { id: "", number: 1 }).chapter : undefined;
  return chapter === undefined ? new Map() : codeFilesOf(chapter);
}

/** A file that is found replaces the copy that the chapter has. `pathInCourse` is that of the chapter. */
export async function withCodeFiles(
  source: ChapterFile,
  open: OpenCode,
  pathInCourse: string = source.file,
): Promise<{ readonly source: ChapterFile; readonly mistakes: readonly string[] }> {
  const named = listCodeFiles(source);
  if (named.size === 0) return { source, mistakes: [] };
  const { report, list } = createReport(source.file);
  const { text, code: earlier } = detachCode(normaliseText(source.text));
  const code = new Map<string, string>();
  for (const [name, line] of named) {
    const path = hostedPath(pathInCourse, name);
    const found = await open(path, name);
    const content = found?.ok ? normaliseText(found.value) : earlier.get(name);
    if (found?.ok === false) report(line, `${name}: ${found.error}`);
    else if (content === undefined) report(line, `“${name}” ${whyNotFound(path)}`);
    else if (content.trim() === "") report(line, `“${name}” is empty`);
    else {
      const obstacle = whyUnreadable(attachCode({ text, code: new Map(code).set(name, content) }));
      if (obstacle === undefined) code.set(name, content);
      else report(line, `“${name}” cannot be added to the chapter: ${obstacle}`);
    }
  }
  return { source: { ...source, text: attachCode({ text, code }) }, mistakes: list() };
}
