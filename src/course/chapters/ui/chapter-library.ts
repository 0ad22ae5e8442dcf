/** Makes the course of the built-in chapters, the site's list, and the chapters that the user has added to this browser. */

import { type ChapterFile, LIST_FILE } from "#analysis/chapter-file.ts";
import { ensure, err, ok, type Result } from "#beam/base/index.ts";
import { CHAPTERS } from "#catalog/chapters.ts";
import { noteDeliberateSave } from "#dashboard/state/storage/persistence.ts";
import { followOtherTabs, retryUnsaved } from "#dashboard/state/storage/stored-text.ts";
import { detachCode } from "../model/attached-code.ts";
import { entryOf } from "../model/contents.ts";
import { splitHeader } from "../model/header.ts";
import {
  baseNameOf,
  chapterIdOf,
  type ListedChapter,
  readCourseList,
  readOwnChapter,
  withFreeId,
} from "../model/own-course.ts";
import { writePublicText } from "../model/public-text.ts";
import { dismissChapterNotice } from "./chapter-notice.ts";
import { findNextPosition, type StoredChapter } from "./chapter-records.ts";
import { type CourseChapter, chaptersStore, SITE_FOLDER, STORAGE_KEYS } from "./course-chapters.ts";
import { followRepublishing } from "./published-course.ts";
import { hasSiteCopy, refreshSiteFiles, siteFile } from "./site-course.ts";
import { listStoredChapters, removeStoredChapter, storeChapter } from "./stored-chapters.ts";

/** How long a cached course waits for the site, so that a reader on a good network never sees it change. */
const REFRESH_WAIT_MS = 500;

function addedChapters(): readonly (Required<ListedChapter> & { readonly isAdded: true })[] {
  return listStoredChapters().flatMap(({ source }) => {
    const chapter = readOwnChapter(source);
    return chapter.ok ? { ...entryOf(chapter.value), source, isAdded: true } : [];
  });
}

function openSiteFile(file: string): Result<ChapterFile> {
  const text = siteFile(file);
  return text === undefined ? err("the site has no such file, or cannot be reached") : ok({ file, text });
}

/** An unchanged text keeps its loader, so that the open chapter is not drawn anew. */
function loaderOf({ id, source }: ListedChapter): CourseChapter["text"] {
  const known: readonly CourseChapter[] = [...chaptersStore.getState().chapters, ...CHAPTERS];
  const same = known.find((chapter) => chapter.id === id && chapter.source?.text === source?.text);
  return same?.text ?? (async () => ensure(source, "a built-in chapter has a loader").text);
}

/** An added chapter takes the place of the one with its id, or else comes last. */
export function assembleCourse(): void {
  const listed = readCourseList({ file: LIST_FILE, text: siteFile(LIST_FILE) ?? "" }, CHAPTERS, openSiteFile);
  const byId = new Map([...listed.chapters, ...addedChapters()].map((chapter) => [chapter.id, chapter]));
  // Without a list, the chapters of the build keep the numbers of their files.
  const fixed = listed.chapters === CHAPTERS ? CHAPTERS : [];
  let number = 0;
  const chapters = [...byId.values()].map((chapter, index) => {
    number = fixed[index]?.number ?? number + 1;
    return { ...chapter, number, text: loaderOf(chapter) };
  });
  chaptersStore.setState({ chapters, mistakes: listed.mistakes });
}

// Without the other tab's chapters, this tab could give one of their ids to a new chapter.
followOtherTabs(STORAGE_KEYS.chapter, assembleCourse);

async function refreshCourse(): Promise<void> {
  chaptersStore.setState({ isRefreshing: true });
  await refreshSiteFiles();
  assembleCourse();
  chaptersStore.setState({ isRefreshing: false });
}

/** For `useCode`, which calls it once in a visit. A cached course opens without a slow site's answer, and takes it over later. */
export async function loadCourse(): Promise<true> {
  void followRepublishing();
  const refreshed = refreshCourse();
  const isCached = hasSiteCopy() || Boolean(globalThis.navigator?.serviceWorker?.controller);
  await (isCached
    ? Promise.race([refreshed, new Promise((resolve) => setTimeout(resolve, REFRESH_WAIT_MS))])
    : refreshed);
  if (chaptersStore.getState().isRefreshing) assembleCourse();
  return true;
}

/** Headers, headings and fences do not count, since a template gives all of a teacher's notes the same ones. */
function shareLine(first: string, second: string): boolean {
  const linesOf = (text: string): readonly string[] =>
    splitHeader(detachCode(writePublicText(text)).text).body.match(/^(?!#|```|~~~).*\p{L}.*/gmu) ?? [];
  const known = new Set(linesOf(first));
  return first === second || linesOf(second).some((line) => known.has(line));
}

/**
 * The file with the id under which it joins the course. It replaces a teacher's chapter only as a new version of that,
 * which has the same name and title. A title that only repeats the name proves nothing, so the texts must then share a line.
 */
export function placeInCourse(
  source: ChapterFile,
  title: string,
  course: readonly CourseChapter[],
): ChapterFile {
  const name = baseNameOf(source.file);
  const earlier = course.find(
    (one) =>
      one.source !== undefined &&
      one.title === title &&
      baseNameOf(one.file) === name &&
      (title.normalize() !== name || shareLine(one.source.text, source.text)),
  );
  if (earlier === undefined) return withFreeId(source, course);
  return earlier.id === chapterIdOf(source) ? source : { ...source, id: earlier.id };
}

function findStored(id: string, chapters = listStoredChapters()): StoredChapter | undefined {
  return chapters.find(({ source }) => chapterIdOf(source) === id);
}

/** As it is stored now, also if another tab has just changed it. */
export function findAddedChapter(id: string): ChapterFile | undefined {
  return findStored(id)?.source;
}

/** Exchanges the places of two added chapters in the course. */
export function swapAddedChapters(...ids: readonly [string, string]): void {
  const chapters = listStoredChapters();
  const [one, other] = ids.map((id) => findStored(id, chapters));
  if (one === undefined || other === undefined) return;
  // Two tabs may have given their chapters the same position, so all are numbered anew.
  for (const [index, listed] of chapters.entries()) {
    const chapter = listed === one ? other : listed === other ? one : listed;
    if (chapter.position !== index + 1) storeChapter({ ...chapter, position: index + 1 });
  }
  assembleCourse();
}

/** Adds or replaces the user's chapter with this id, or removes it if there is no `source`. */
export function setAddedChapter(id: string, source: ChapterFile | undefined): void {
  const chapters = listStoredChapters();
  const earlier = findStored(id, chapters);
  if (source) storeChapter({ folder: SITE_FOLDER, position: findNextPosition(chapters), ...earlier, source });
  else if (earlier) removeStoredChapter(earlier);
  dismissChapterNotice(id);
  noteDeliberateSave();
  saveWaitingChapters();
}

/** Stores what the storage has refused, if it has room by now. */
export function saveWaitingChapters(): void {
  retryUnsaved();
  assembleCourse();
}
