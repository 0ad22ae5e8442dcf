/**
 * Gathers what a published site has of its author's: the chapters of a list, and the files that they name.
 *
 * Invariant: it reads only the files that the public text of a chapter names, and they lose their comments and metadata.
 */

import { strFromU8 } from "fflate";
import { CHAPTER_ENDING, type ChapterFile, LIST_FILE } from "#analysis/chapter-file.ts";
import { decodeText, err, isHiddenPath, ok, type Result } from "#beam/base/index.ts";
import type { ChapterEntry } from "#catalog/chapter-entry.ts";
import { loadCode } from "#worker/load-code.ts";
import type { Chapter } from "../model/chapter.ts";
import { partsOf } from "../model/contents.ts";
import { hostedPath, isRelative, whyNotFound } from "../model/hosted-files.ts";
import { filesInList, readCourseList, readOwnChapter, writeCourseList } from "../model/own-course.ts";
import { writePublicPicture } from "../model/public-picture.ts";
import { publicText } from "../model/public-text.ts";
import { readChapter } from "../model/read-chapter.ts";
import { withCodeFiles } from "./code-files.ts";
import { writePublicSvg } from "./public-svg.ts";

export interface CourseSource {
  readonly list: ChapterFile;
  readonly builtIn: readonly ChapterEntry[];
  /** It takes a path from the course's folder, and answers undefined if there is no such file. */
  readonly open: (path: string) => Promise<Result<Uint8Array> | undefined>;
  readonly withNotes: boolean;
  /** What the host knows beyond a file's name, such as that Git ignores it. */
  readonly isPrivate?: (path: string) => boolean;
  /** Publishes private files, and linked files that can hide notes. */
  readonly includesPrivate?: boolean | undefined;
  /** The command that takes `--include-private`, if it is not `mabeam chapter publish`. */
  readonly command?: string;
  /** The mistakes of a chapter's figures that show without a run, such as an unknown scenario. */
  readonly review: (chapter: Chapter) => Promise<readonly string[]>;
}

export interface CourseFile {
  readonly bytes: Uint8Array;
  /** False for a file that is only linked to, which may be as large as a video. */
  readonly isShown: boolean;
}

export interface PublicCourse {
  readonly chapters: readonly Chapter[];
  /** The published texts of the author's own chapters. */
  readonly texts: readonly string[];
  /** By their paths from the course's folder. */
  readonly files: ReadonlyMap<string, CourseFile>;
  /** Both as `FILE:LINE: cause`. A course with a mistake must not be published. */
  readonly mistakes: readonly string[];
  readonly warnings: readonly string[];
}

interface Collection extends CourseSource {
  readonly files: Map<string, CourseFile>;
  readonly mistakes: string[];
  readonly warnings: string[];
  /** The chapters that lack a code file, whose figures would name it again. */
  readonly lackingCode: Set<string>;
}

/**
 * The files that a chapter may link to besides Markdown and SVG: pictures, recordings, PDF, plain text, tables and code. Any other kind, such as HTML, a notebook or an Office file, can hide notes.
 */
const LINKABLE =
  /\.(a?png|jpe?g|gif|webp|avif|bmp|ico|mp[34]|m4[av]|mov|webm|og[agv]|opus|wav|pdf|txt|log|[ct]sv|json|journal|plan|ya?ml|toml|exs?|[eh]rl|m?[jt]s|py|r|go|rs|java|c|cpp|h|sh|sql)$/i;

/** The cause, if a file stays private unless its author asks. */
function whyPrivate(source: CourseSource, path: string): string | undefined {
  return !source.includesPrivate && (isHiddenPath(path) || source.isPrivate?.(path))
    ? `a hidden or git-ignored file is published only by ${quoteRequest(source)}`
    : undefined;
}

const quoteRequest = ({ command = "mabeam chapter publish" }: CourseSource): string =>
  `“${command} --include-private”`;

const encode = (text: string): Uint8Array => new TextEncoder().encode(text);

/** A list may write `./week//notes.md`. */
const plainPath = (path: string): string => path.replace(/(?<=^|\/)\.?\//g, "");

/** Every file of the author's is read through here. */
async function openBytes(source: CourseSource, path: string): Promise<Result<Uint8Array> | undefined> {
  const cause = whyPrivate(source, path);
  return cause === undefined ? source.open(path) : err(cause);
}

async function openText(source: CourseSource, path: string): Promise<Result<string> | undefined> {
  const bytes = await openBytes(source, path);
  return bytes?.ok ? decodeText(bytes.value) : bytes;
}

async function openSvg(source: CourseSource, path: string): Promise<Result<Uint8Array> | undefined> {
  const text = await openText(source, path);
  const published = text?.ok ? writePublicSvg(text.value) : text;
  return published?.ok ? ok(encode(published.value)) : published;
}

async function removeMetadata(path: string, bytes: Uint8Array): Promise<Result<Uint8Array>> {
  if (!LINKABLE.test(path)) return err("such a file can hide notes or comments; link to a PDF of it");
  if (/\.pdf$/i.test(path)) return (await loadCode(() => import("./public-pdf.ts"))).writePublicPdf(bytes);
  if (/\.(mp[34]|m4[av]|mov|webm|og[agv]|opus|wav)$/i.test(path))
    return (await loadCode(() => import("./public-recording.ts"))).writePublicRecording(bytes);
  const picture = writePublicPicture(bytes);
  if (picture) return ok(picture);
  const file = strFromU8(bytes, true);
  // An AVIF picture can have parts besides its pixels, such as EXIF, and a title among its names. An animated one is a movie.
  if (/^.{4}ftyp.{0,200}meta.{8}hdlr.{8}pict/s.test(file))
    return /infe.{8}(?!(av01|grid|tmap)(Color|Alpha|Image)?\0)|hdlr.{8}pict.{12}(?!(PictureHandler|libavif)?\0)|moov.{4}mvhd/s.test(
      file,
    )
      ? err("this picture has metadata, which may tell where it was taken; save it as JPEG or PNG")
      : ok(bytes);
  // Only UTF-16 text and BMP pictures have NUL bytes and no tags. A camcorder names its movies `.mts`, as TypeScript does.
  return !file.includes("\0") || /^(\xff\xfe|\xfe\xff|BM)/.test(file)
    ? ok(bytes)
    : err(
        "this file has NUL bytes, and is no picture whose metadata can be removed; save it as text, PNG, JPEG or MP4",
      );
}

async function openFile(source: Collection, path: string): Promise<Result<Uint8Array> | undefined> {
  if (/\.svg$/i.test(path)) return openSvg(source, path);
  if (!CHAPTER_ENDING.test(path)) {
    const bytes = await openBytes(source, path);
    if (!bytes?.ok) return bytes;
    const cleaned = await removeMetadata(path, bytes.value);
    if (cleaned.ok) return cleaned;
    return source.includesPrivate
      ? bytes
      : err(`${cleaned.error}, or publish it whole with ${quoteRequest(source)}`);
  }
  const text = await openText(source, path);
  if (!text?.ok) return text;
  const published = publicText({ file: path, text: text.value }, source.withNotes);
  if (published.ok) return ok(encode(published.value));
  source.mistakes.push(...published.error.split("\n"));
  // These mistakes stop the publication, and the link needs none of its own.
  return ok(encode(""));
}

async function openChapter(collection: Collection, file: string): Promise<Result<ChapterFile>> {
  const text = await openText(collection, file);
  if (!text?.ok) return text ?? err("there is no such file");
  const { source, mistakes } = await withCodeFiles({ file, text: text.value }, async (path, name) => {
    if (path !== undefined) return openText(collection, path);
    // The chapter may carry a copy of a file outside the folder.
    const cause = whyPrivate(collection, name);
    return cause === undefined ? undefined : err(cause);
  });
  if (mistakes.length > 0) collection.lackingCode.add(file);
  const published = publicText(source, collection.withNotes);
  collection.mistakes.push(...(published.ok ? [] : published.error.split("\n")), ...mistakes);
  // A chapter with mistakes stays as it is, so that the reader of the list names them.
  return ok(published.ok && readOwnChapter(source).ok ? { file, text: published.value } : source);
}

/** A missing image and a file that is refused are mistakes. A link that leads nowhere only gets a warning. */
async function addNamedFiles(
  collection: Collection,
  chapter: Chapter,
  chapterFiles: readonly string[],
): Promise<void> {
  const { files, mistakes, warnings } = collection;
  for (const part of partsOf(chapter)) {
    if ((part.kind !== "image" && part.kind !== "file") || !isRelative(part.href)) continue;
    const isShown = part.kind === "image";
    const path = hostedPath(chapter.file, part.href);
    // The page opens a link to another chapter as that chapter.
    if (path !== undefined && chapterFiles.includes(path)) continue;
    const known = files.get(path ?? "");
    const found = known ? ok(known.bytes) : path ? await openFile(collection, path) : undefined;
    const place = `${chapter.file}:${part.line}:`;
    const cause =
      found?.ok === false ? `${part.href}: ${found.error}` : `“${part.href}” ${whyNotFound(path)}`;
    if (path && found?.ok) files.set(path, { bytes: found.value, isShown: isShown || !!known?.isShown });
    else if (isShown || found !== undefined) mistakes.push(`${place} ${cause}`);
    else warnings.push(`${place} warning: ${cause}`);
  }
}

export async function collectCourse(source: CourseSource): Promise<PublicCourse> {
  const collection: Collection = {
    ...source,
    files: new Map(),
    mistakes: [],
    warnings: [],
    lackingCode: new Set(),
  };
  const { files, mistakes, warnings } = collection;
  const opened = new Map<string, Result<ChapterFile>>();
  for (const path of new Set(filesInList(source.list.text)))
    opened.set(path, await openChapter(collection, path));
  const list = readCourseList(
    source.list,
    source.builtIn,
    (path) => opened.get(path) ?? err("it was not read"),
  );
  mistakes.push(...list.mistakes);
  const listed = list.chapters === source.builtIn ? [] : list.chapters;
  if (listed.length + mistakes.length === 0)
    mistakes.push(`${source.list.file}:1: the list names no chapter`);
  const names = listed.map(({ id, source: own }) => (own ? plainPath(own.file) : id));
  files.set(LIST_FILE, { bytes: encode(writeCourseList(names)), isShown: true });
  for (const [index, { source: own }] of listed.entries())
    if (own) files.set(names[index] ?? "", { bytes: encode(own.text), isShown: true });
  const chapterFiles = listed.flatMap(({ source: own }) => (own ? plainPath(own.file) : []));
  const chapters: Chapter[] = [];
  for (const { id, file, source: own } of listed) {
    const text = own?.text ?? (await source.builtIn.find((one) => one.id === id)?.text()) ?? "";
    const chapter = readChapter(file, text, { id, number: chapters.length + 1 });
    if (!chapter.ok) throw new Error(chapter.error);
    chapters.push(chapter.value);
    if (own === undefined) continue;
    await addNamedFiles(collection, chapter.value, chapterFiles);
    if (!collection.lackingCode.has(own.file)) mistakes.push(...(await source.review(chapter.value)));
  }
  return { chapters, texts: listed.flatMap(({ source: own }) => own?.text ?? []), files, mistakes, warnings };
}
