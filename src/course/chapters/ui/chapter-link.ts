/** A teacher's chapter in a link: its file's name and text as JSON, deflated, in base64url. */

import { deflateSync, inflateSync, strFromU8, strToU8 } from "fflate";
import { CHAPTER_BYTES_MAX, type ChapterFile, LIST_FILE } from "#analysis/chapter-file.ts";
import { fromBase64Url, toBase64Url } from "#dashboard/state/base64url.ts";
import { type CoursePlace, staticAddressOf, writeCoursePlace } from "#dashboard/state/course-place.ts";
import { uiStore } from "#dashboard/state/hooks.ts";
import { fieldsOf, isText } from "#dashboard/state/storage/stored-record.ts";
import { migrateSlides } from "../../migrations/ui/migrate-slides.ts";
import { withoutHiddenCode } from "../model/attached-code.ts";
import { readChapterView, writeEmbedSection } from "../model/chapter-views.ts";
import { entryOf } from "../model/contents.ts";
import { readOwnChapter } from "../model/own-course.ts";
import { writePublicText } from "../model/public-text.ts";
import { type CourseChapter, chaptersStore, findChapter } from "./course-chapters.ts";
import { siteFile } from "./site-course.ts";

export function isChapterFile(json: unknown): json is ChapterFile {
  const { file, text, id } = fieldsOf(json);
  return isText(file) && isText(text) && (id === undefined || (isText(id) && /^[a-z0-9-]+$/.test(id)));
}

/** Anyone can unpack a link, so it carries only what students may see. */
export function packChapter(source: ChapterFile): string {
  // A link without `hasFormerSlides` is one of version 0.8.0 or earlier.
  const json = { hasFormerSlides: false, ...source, text: writePublicText(withoutHiddenCode(source).text) };
  return toBase64Url(deflateSync(strToU8(JSON.stringify(json))));
}

/** Undefined for a link that is damaged, cut off or too large. */
export function unpackChapter(packed: string): ChapterFile | undefined {
  const bytes = packed.length > CHAPTER_BYTES_MAX ? undefined : fromBase64Url(packed);
  try {
    const json: unknown =
      bytes && JSON.parse(strFromU8(inflateSync(bytes, { out: new Uint8Array(CHAPTER_BYTES_MAX) })));
    if (!isChapterFile(json)) return undefined;
    const { file, text, id, hasFormerSlides } = json;
    const source = { file, text, ...(id !== undefined && { id }) };
    if (hasFormerSlides === undefined) return migrateSlides(source);
    return hasFormerSlides ? { ...source, hasFormerSlides: true } : source;
  } catch {
    return undefined;
  }
}

/** The chapter of a link, without adding it to the course. Undefined if it cannot be read. */
export function readLinkedChapter(packed: string): CourseChapter | undefined {
  const source = unpackChapter(packed);
  const chapter = source && readOwnChapter(source);
  return source && chapter?.ok
    ? { ...entryOf(chapter.value), source, text: async () => source.text }
    : undefined;
}

/** The address that embeds a figure of the open chapter, with its goal. */
export function linkToEmbeddedGoal(chapter: string, figure: string): string {
  const file = uiStore.getState().course?.file;
  const place = { chapter, section: writeEmbedSection(figure) };
  const hash = writeCoursePlace(file === undefined ? placeToShare(place) : { ...place, file });
  return new URL(`./${hash}`, location.href).href;
}

/** The link to a chapter that only this browser has carries its file. */
export function placeToShare(place: CoursePlace): CoursePlace {
  const chapter = findChapter(chaptersStore.getState().chapters, place.chapter);
  if (!chapter?.isAdded || chapter.source === undefined) return place;
  // A section that is known by its number has another one in the copy if a comment hid an earlier heading.
  const copy = readOwnChapter({ ...chapter.source, text: writePublicText(chapter.source.text) });
  const index = chapter.sections.findIndex(({ id, formerIds = [] }) =>
    [id, ...formerIds].includes(place.section ?? ""),
  );
  const section = (copy.ok && copy.value.sections[index]?.id) || place.section;
  return { file: packChapter(chapter.source), ...place, section };
}

/** A built-in chapter's static page opens sooner and has a preview. Only a build has one, and a teacher's list overrules it. */
export function addressToShare(place: CoursePlace): string {
  const hasPages = document.querySelector("link[rel=contents]") !== null && siteFile(LIST_FILE) === undefined;
  const chapter = findChapter(chaptersStore.getState().chapters, place.chapter);
  const isBuiltIn = place.chapter === undefined || (chapter !== undefined && chapter.source === undefined);
  const isForReading = place.file === undefined && readChapterView(place.section) === undefined;
  return hasPages && isBuiltIn && isForReading ? staticAddressOf(place) : writeCoursePlace(place);
}
