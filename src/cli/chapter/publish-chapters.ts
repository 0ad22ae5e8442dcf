/** `mabeam chapter publish`: writes chapters or a course list as a static site. */

import { readFile } from "node:fs/promises";
import { dirname, join, relative, sep } from "node:path";
import { CHAPTER_BYTES_MAX, CHAPTER_ENDING, type ChapterFile, LIST_FILE } from "#analysis/chapter-file.ts";
import { claimFilesIn, outputFolder, userPath } from "#api/node/files.ts";
import { fail, messageOf, note, shellWord } from "#api/node/subcommand.ts";
import { ATTACHMENT_BYTES_MAX, decodeText, err, ok, pluralize, type Result } from "#beam/base/index.ts";
import { CHAPTERS } from "#catalog/chapters.ts";
import { assembleSite } from "#course/chapters/host/assemble-site.ts";
import { type CourseSource, collectCourse } from "#course/chapters/host/collect-course.ts";
import { writeCourseList } from "#course/chapters/model/own-course.ts";
import { loadTool } from "../browser/load-tool.ts";
import { isCheckout } from "../checkout.ts";
import { createPrivateFileTest, isWithin } from "../private-paths.ts";
import { print, readInFolder, readLimited } from "./course-folder.ts";
import { planFolderChange, writeSiteFolder } from "./site-folder.ts";

const KEPT_SHOWN_MAX = 5;

/** The course's folder is that of the list, or else the nearest one that holds all the chapters. */
function findCourse(
  files: readonly string[],
): Result<{ readonly folder: string; readonly list: ChapterFile }> {
  let folder = dirname(userPath(files[0] ?? ""));
  for (const file of files) {
    const isList = !CHAPTER_ENDING.test(file);
    if (isList && (files.length > 1 || !/\.txt$/i.test(file)))
      return err(`${file}: name chapters (.md), or one course list (.txt)`);
    const bytes = readLimited(file, CHAPTER_BYTES_MAX);
    const text = bytes.ok ? decodeText(bytes.value) : bytes;
    if (!text.ok) return err(`${file}: ${text.error}`);
    if (isList) return ok({ folder, list: { file, text: text.value } });
    while (!isWithin(userPath(file), folder) && folder !== dirname(folder)) folder = dirname(folder);
  }
  const paths = files.map((file) => relative(folder, userPath(file)).replaceAll(sep, "/"));
  const unfit = paths.find((path) => /\s#|[:\\\n]/.test(path));
  if (unfit !== undefined) return err(`${unfit}: a chapter's name cannot have “:” or “ #”; rename the file`);
  return ok({ folder, list: { file: LIST_FILE, text: writeCourseList([...new Set(paths)]) } });
}

export async function publishChapters(
  files: readonly string[],
  out: string,
  { withNotes, includesPrivate }: Pick<CourseSource, "withNotes" | "includesPrivate">,
): Promise<number> {
  const target = outputFolder("out", out);
  if (!target.ok) return fail(target.error);
  const found = findCourse(files);
  if (!found.ok) return fail(found.error);
  const { folder, list } = found.value;
  const open = async (path: string) => readInFolder(folder, path, ATTACHMENT_BYTES_MAX);
  const { listFigureMistakes: review } = await import("#course/chapters/checker/check-chapters.ts");
  const isPrivate = createPrivateFileTest(folder);
  const course = await collectCourse({
    list,
    builtIn: CHAPTERS,
    open,
    withNotes,
    isPrivate,
    includesPrivate,
    review,
  });
  for (const line of new Set([...course.warnings, ...course.mistakes])) print(line);
  if (course.mistakes.length > 0) {
    print("nothing was published");
    return 1;
  }
  if (isCheckout())
    await (await loadTool<{ ensureBuilt(): Promise<void> }>("tools/build/build.mjs")).ensureBuilt();
  const site = await assembleSite(course, (path) => readFile(join("dist", path)));
  const change = planFolderChange(target.value, site);
  if (!change.ok) return fail(`--out ${out}: ${change.error}`);
  const { replaced, kept } = change.value;
  claimFilesIn("out", target.value, replaced);
  try {
    writeSiteFolder(target.value, site, change.value);
  } catch (error) {
    process.stderr.write(`--out ${out}: the site is incomplete: ${messageOf(error)}\n`);
    return 1;
  }
  if (kept.length > 0)
    note(
      `${out} keeps ${pluralize(kept.length, "file")} of yours, such as ${kept.slice(0, KEPT_SHOWN_MAX).join(", ")}`,
    );
  const megabytes = [...site.values()].reduce((sum, { length }) => sum + length, 0) / 1e6;
  const ofChapters = withNotes ? "with speaker notes, without comments" : "without comments or speaker notes";
  const notes = includesPrivate ? `${ofChapters}, and with the private files that it names` : ofChapters;
  print(
    `published ${pluralize(course.chapters.length, "chapter")} to ${out}, ${notes}: ${site.size} files, ${megabytes.toFixed(1)} MB`,
  );
  print(`Copy the folder to any web server, or try it with: npx serve ${shellWord(out)}`);
  return 0;
}
