/** `mabeam chapter`: lists and prints the built-in chapters, and checks or publishes a teacher's chapters or course list. */

import { existsSync } from "node:fs";
import { availableParallelism } from "node:os";
import { dirname, join, relative } from "node:path";
import { CHAPTER_BYTES_MAX, CHAPTER_ENDING, type ChapterFile } from "#analysis/chapter-file.ts";
import { userPath } from "#api/node/files.ts";
import { type CommandBody, fail, parseOptions } from "#api/node/subcommand.ts";
import { decodeText, ok, pluralize, type Result } from "#beam/base/index.ts";
import { CHAPTERS } from "#catalog/chapters.ts";
import { withCodeFiles } from "#course/chapters/host/code-files.ts";
import type { Chapter } from "#course/chapters/model/chapter.ts";
import { partsOf } from "#course/chapters/model/contents.ts";
import { hostedPath, isRelative, whyNotFound } from "#course/chapters/model/hosted-files.ts";
import { chapterIdOf, readCourseList } from "#course/chapters/model/own-course.ts";
import { publicText } from "#course/chapters/model/public-text.ts";
import { hasComments, readDraft } from "#course/chapters/model/read-chapter.ts";
import { startRemote } from "../thread.ts";
import { print, readInFolder, readLimited } from "./course-folder.ts";

const USAGE = `usage: mabeam chapter list
       mabeam chapter show ID
       mabeam chapter check FILE... [--facts] [--allow-code]
       mabeam chapter publish FILE... --out FOLDER [--with-notes] [--include-private]

  list     the built-in chapters
  show     the Markdown file of one, to edit; ID is its id or number
  check    checks chapters (.md), or a course list (.txt) and the files that it names.
           It runs every figure and compares the claims with it, and runs the Elixir
           blocks as "mabeam elixir" does, on all processor cores
  publish  writes chapters, or those of a course list, as a static site with their
           code and images, and without their comments. It runs no figure

  --facts       check: also print what each figure says and shows, to write claims from,
                and what a goal measures with each value of its controls
  --allow-code  check: run the figures that are written in TypeScript, with your rights
  --out FOLDER  publish: a new or empty folder, or one that was published to before
  --with-notes  publish: keep the speaker notes, which are the blocks "::: notes"
  --include-private
                publish: allow the hidden and git-ignored files that the chapters name,
                and linked files that can hide notes, such as HTML or PowerPoint

A mistake is printed as FILE:LINE: cause, and the exit code is then 1. A warning names
what the page will not render, or a check that may pass by accident, and a note is advice;
neither changes the exit code. A wrong command exits with 2.
See docs/writing-chapters.md and docs/publishing.md.`;

const OPTIONS = {
  check: { values: [], flags: ["facts", "allow-code"] },
  publish: { values: ["out"], flags: ["with-notes", "include-private"] },
} as const;

function open(file: string): Result<ChapterFile> {
  const bytes = readLimited(file, CHAPTER_BYTES_MAX);
  const text = bytes.ok ? decodeText(bytes.value) : bytes;
  return text.ok ? ok({ file, text: text.value }) : text;
}

/** The chapter with the code files that it names. `site` is the folder of the course list, or else that of the chapter. */
async function readWithCode(
  given: ChapterFile,
  site = dirname(given.file),
): Promise<ReturnType<typeof readDraft>> {
  const openCode = async (path: string | undefined): Promise<Result<string> | undefined> => {
    const bytes = path === undefined ? undefined : readInFolder(site, path, CHAPTER_BYTES_MAX);
    return bytes?.ok ? decodeText(bytes.value) : bytes;
  };
  const { source, mistakes } = await withCodeFiles(given, openCode, relative(site, given.file));
  const draft = readDraft(source.file, source.text, { id: chapterIdOf(source), number: 1 });
  const published = publicText(given);
  const refusals = published.ok ? [] : published.error.split("\n");
  return { ...draft, mistakes: [...new Set([...refusals, ...draft.mistakes, ...mistakes])] };
}

function printChapters(chapters: readonly { readonly id: string; readonly title: string }[]): void {
  const width = Math.max(...chapters.map(({ id }) => id.length));
  for (const [index, { id, title }] of chapters.entries())
    print(`${String(index + 1).padStart(2)}  ${id.padEnd(width)}  ${title}`);
}

/** `site` is the folder of the course list, or else that of the chapter. */
function fileProblem(file: string, href: string, site = dirname(file)): string | undefined {
  const path = hostedPath(relative(site, file), href);
  return path !== undefined && existsSync(userPath(join(site, path))) ? undefined : whyNotFound(path);
}

function listImages(chapter: Chapter): readonly { readonly href: string; readonly line: number }[] {
  return partsOf(chapter).flatMap((part) => (part.kind === "image" && isRelative(part.href) ? part : []));
}

/** A missing image or table is a mistake, as in publishing. A link that leads nowhere gets a warning. */
async function reviewFiles(chapter: Chapter, site: string | undefined) {
  const { renderingWarnings } = await import("#course/chapters/checker/rendering.ts");
  const { listMissingFiles } = await import("#course/chapters/checker/check-chapters.ts");
  const images = listImages(chapter);
  const mistakes = images.flatMap(({ href, line }) => {
    const problem = fileProblem(chapter.file, href, site);
    return problem === undefined ? [] : `${chapter.file}:${line}: “${href}” ${problem}`;
  });
  const warnings = renderingWarnings(chapter, (file, href) =>
    images.some((image) => image.href === href) ? undefined : fileProblem(file, href, site),
  );
  return { mistakes: [...mistakes, ...listMissingFiles(chapter)], warnings };
}

async function check(files: readonly string[], flags: ReadonlySet<string>): Promise<number> {
  const sources: ChapterFile[] = [];
  const mistakes: string[] = [];
  const sites = new Map<string, string>();
  let listedIds = CHAPTERS.map(({ id }) => id);
  for (const file of files) {
    const isChapter = CHAPTER_ENDING.test(file);
    if (!isChapter && !/\.txt$/i.test(file))
      return fail(`${file}: name a chapter (.md) or a course list (.txt)`);
    const source = open(file);
    if (!source.ok) return fail(`${file}: ${source.error}`);
    if (isChapter) sources.push(source.value);
    else {
      const list = readCourseList(source.value, CHAPTERS, (path) => open(join(dirname(file), path)));
      printChapters(list.chapters);
      for (const chapter of list.chapters) sites.set(chapter.file, dirname(file));
      listedIds = list.chapters.map(({ id }) => id);
      sources.push(...list.chapters.flatMap((chapter) => chapter.source ?? []));
      mistakes.push(...list.mistakes);
    }
  }
  const drafts = await Promise.all(sources.map((source) => readWithCode(source, sites.get(source.file))));
  const reviews = await Promise.all(
    drafts.flatMap(({ chapter }) => (chapter ? reviewFiles(chapter, sites.get(chapter.file)) : [])),
  );
  mistakes.push(...[...drafts, ...reviews].flatMap((one) => one.mistakes));
  for (const line of [...mistakes, ...reviews.flatMap(({ warnings }) => warnings)]) print(line);
  for (const { file, text } of sources)
    if (hasComments(text))
      print(
        `${file}:1: note: anyone who gets a copy of this file can read its comments; “mabeam chapter publish” leaves them out`,
      );
  const chapters = drafts.flatMap((draft) => (draft.mistakes.length === 0 ? (draft.chapter ?? []) : []));
  const order = [...new Set([...listedIds, ...chapters.map(({ id }) => id)])];
  let count = mistakes.length;
  if (chapters.length > 0)
    count += await (await import("#course/chapters/checker/check-chapters.ts")).checkChapters(chapters, {
      order,
      showsFacts: flags.has("facts"),
      allowsCode: flags.has("allow-code"),
      print,
      threads: { size: availableParallelism(), start: () => startRemote("chapter.node-worker.js") },
    });
  print(count === 0 ? "no mistakes" : pluralize(count, "mistake"));
  return count === 0 ? 0 : 1;
}

async function show(name: string): Promise<number> {
  const chapter = CHAPTERS.find(({ id }) => id === name) ?? CHAPTERS[Number(name) - 1];
  if (chapter === undefined)
    return fail(`there is no chapter "${name}"; there are ${CHAPTERS.map(({ id }) => id).join(", ")}`);
  process.stdout.write(await chapter.text());
  return 0;
}

export const chapterCommand: CommandBody = {
  usage: USAGE,
  async run(args) {
    const named = args.find((word) => word === "check" || word === "publish");
    const known = named === undefined ? { values: [], flags: [] } : OPTIONS[named];
    const options = parseOptions(args, { ...known, takesScenario: true, takesSeveral: () => true });
    if (!options.ok) return fail(options.error);
    const [verb, ...words] = options.value.positional;
    if (verb === undefined) return fail(USAGE);
    if (verb === "check")
      return words.length > 0
        ? check(words, options.value.flags)
        : fail("FILE is missing; usage: mabeam chapter check FILE");
    if (verb === "publish") {
      const out = options.value.values.get("out");
      if (words.length === 0 || out === undefined)
        return fail(
          `${words.length === 0 ? "FILE" : "--out"} is missing; usage: mabeam chapter publish FILE... --out FOLDER`,
        );
      const { publishChapters } = await import("./publish-chapters.ts");
      const { flags } = options.value;
      return publishChapters(words, out, {
        withNotes: flags.has("with-notes"),
        includesPrivate: flags.has("include-private"),
      });
    }
    if (verb !== "show" && verb !== "list")
      return fail(`unexpected argument "${verb}"; begin with list, show, check or publish`);
    const extra = words[verb === "show" ? 1 : 0];
    if (extra !== undefined) return fail(`unexpected argument "${extra}"`);
    if (verb === "show")
      return words[0] ? show(words[0]) : fail("ID is missing; usage: mabeam chapter show ID");
    printChapters(CHAPTERS);
    return 0;
  },
};
