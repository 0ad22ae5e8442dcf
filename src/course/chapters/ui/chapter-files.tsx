/** A chapter as a file: opening one, downloading one, and removing one that was added. */

import { type ReactNode, useMemo, useRef } from "react";
import { useStore } from "zustand";
import { CHAPTER_BYTES_MAX, CHAPTER_ENDING, type ChapterFile, LIST_FILE } from "#analysis/chapter-file.ts";
import { decodeText, err, normaliseText, ok, pluralize, type Result } from "#beam/base/index.ts";
import { CHAPTERS } from "#catalog/chapters.ts";
import { saveFile } from "#dashboard/parts/save-file.ts";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { uiStore } from "#dashboard/state/hooks.ts";
import { openCourse } from "#dashboard/state/open-course.ts";
import { unsavedStore } from "#dashboard/state/storage/stored-text.ts";
import { addNotice } from "#dashboard/state/ui-store.ts";
import { listCodeFiles, withCodeFiles } from "../host/code-files.ts";
import { detachCode, withoutHiddenCode } from "../model/attached-code.ts";
import type { Warning } from "../model/chapter.ts";
import { CODE_ENDING } from "../model/figure-code.ts";
import { listByName, sharesName } from "../model/hosted-files.ts";
import { chapterIdOf, readOwnChapter, withUnusedId } from "../model/own-course.ts";
import { publicText } from "../model/public-text.ts";
import { whyUnreadable } from "../model/read-chapter.ts";
import { otherDraftsStore, setDraft, takeOverDraft } from "./chapter-drafts.ts";
import {
  assembleCourse,
  findAddedChapter,
  placeInCourse,
  saveWaitingChapters,
  setAddedChapter,
} from "./chapter-library.ts";
import { packChapter } from "./chapter-link.ts";
import { showChapterNotice } from "./chapter-notice.ts";
import { type ChapterSource, type CourseChapter, chaptersStore } from "./course-chapters.ts";
import { PublishButton } from "./publish-button.tsx";
import { isChapterUnsaved } from "./stored-chapters.ts";

async function readFile(file: File): Promise<Result<string>> {
  if (file.size > CHAPTER_BYTES_MAX) return err(`it is larger than ${CHAPTER_BYTES_MAX / 1e6} MB`);
  const bytes = await file.arrayBuffer().catch(() => undefined);
  return bytes === undefined ? err("it cannot be read") : decodeText(new Uint8Array(bytes));
}

const listCodeNames = (source: ChapterFile): readonly string[] => [...listCodeFiles(source).keys()];

function namesAny(source: ChapterFile, files: readonly File[]): boolean {
  return listCodeNames(source).some((name) => listByName(files, name).length > 0);
}

/** A chapter that is opened without one of its code files keeps the copy that its earlier version had. */
async function addWithCode(source: ChapterFile, files: ReadonlyMap<string, File>): Promise<void> {
  const earlier = chaptersStore.getState().chapters.find(({ id }) => id === chapterIdOf(source))?.source;
  const copies = new Map(
    [earlier?.text ?? "", source.text].flatMap((text) => [...detachCode(normaliseText(text)).code]),
  );
  const whole = await withCodeFiles(source, async (_path, name) => {
    const [file, copy] = [files.get(name), copies.get(name)];
    return file ? readFile(file) : copy === undefined ? undefined : ok(copy);
  });
  addChapter(whole.source);
  // A figure whose file was not given says so itself.
  for (const mistake of whole.mistakes)
    if ([...files.keys()].some((name) => mistake.includes(name))) addNotice(uiStore, "problem", mistake);
}

/** Asks for one path of a chapter's code, whose file's name alone does not tell it from another. */
function askForCode(id: string, path: string): void {
  const text = `Several code files have the name of ${path} in chapter “${id}”, so choose that one by itself.`;
  const press = (): void => {
    const input = Object.assign(document.createElement("input"), { type: "file" });
    input.addEventListener("change", () => {
      const [source, file] = [findAddedChapter(id), input.files?.[0]];
      if (source === undefined || file === undefined) return;
      uiStore.setState(({ notices }) => ({ notices: notices.filter((notice) => notice.text !== text) }));
      void addWithCode(source, new Map([[path, file]]));
    });
    input.click();
  };
  addNotice(uiStore, "problem", text, { label: `Choose ${path}`, press });
}

/** `together` are all the chapters that these files may be meant for. */
async function addWithNamedCode(
  source: ChapterFile,
  files: readonly File[],
  together: readonly ChapterFile[],
): Promise<void> {
  const paths = together.flatMap(listCodeNames);
  const chosen = new Map<string, File>();
  for (const path of listCodeNames(source)) {
    const [file, ...others] = listByName(files, path);
    if (file === undefined) continue;
    if (others.length > 0 || sharesName(path, paths)) askForCode(chapterIdOf(source), path);
    else chosen.set(path, file);
  }
  await addWithCode(source, chosen);
}

async function readChapterFiles(files: readonly File[]): Promise<readonly ChapterFile[]> {
  const texts = await Promise.all(files.map(readFile));
  return files.flatMap(({ name }, index) => {
    const text = texts[index];
    return text?.ok ? { file: name, text: text.value } : [];
  });
}

/** The added chapters that name one of these files. */
function chaptersNaming(files: readonly File[]): readonly ChapterFile[] {
  assembleCourse();
  const { chapters } = chaptersStore.getState();
  return chapters.flatMap(({ isAdded, source }) =>
    isAdded && source && namesAny(source, files) ? source : [],
  );
}

/** Takes dropped files if a chapter names one of them as its code: one among them, or one that was added before. */
export async function takeCodeOfChapters(files: readonly File[]): Promise<boolean> {
  const chapters = files.filter(({ name }) => CHAPTER_ENDING.test(name));
  const sources = chapters.length === 0 ? chaptersNaming(files) : await readChapterFiles(chapters);
  const isNamed = sources.some((source) => namesAny(source, files));
  if (isNamed) await takeChapterFiles([...chapters, ...files.filter(({ name }) => CODE_ENDING.test(name))]);
  return isNamed;
}

/** Adds the chapters in the order of their names, and opens the last. It stops at a file with mistakes, and shows those. */
export async function takeChapterFiles(given: readonly File[]): Promise<void> {
  // The course may not have been opened yet in this visit.
  assembleCourse();
  const code = given.filter(({ name }) => CODE_ENDING.test(name));
  const files = given.filter((file) => !code.includes(file));
  if (files.length === 0 && code.length > 0) {
    const chapters = chaptersNaming(code);
    for (const source of chapters) await addWithNamedCode(source, code, chapters);
    if (chapters.length === 0)
      addNotice(uiStore, "problem", `${code[0]?.name} was not opened: no chapter of yours names it.`);
  }
  const together = code.length > 0 ? await readChapterFiles(files) : [];
  for (const file of files.toSorted((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }))) {
    const refuse = (cause: string): void =>
      addNotice(uiStore, "problem", `${file.name} was not opened: ${cause}`);
    if (file.name === LIST_FILE) {
      refuse("a course list takes effect beside the index.html of a hosted page.");
      continue;
    }
    const text = await readFile(file);
    if (!text.ok) return refuse(`${text.error}.`);
    const source = { file: file.name, text: text.value };
    const obstacle = whyUnreadable(source.text);
    if (obstacle !== undefined) return refuse(`${obstacle}.`);
    const chapter = readOwnChapter(source);
    if (!chapter.ok) return openCourse({ file: packChapter(source) });
    const placed = placeInCourse(source, chapter.value.title, chaptersStore.getState().chapters);
    await addWithNamedCode(placed, code, together);
    // Only the last chapter is opened, where its note says the same.
    const hidden = files.length > 1 && CHAPTERS.find(({ id }) => id === chapterIdOf(placed));
    if (hidden)
      addNotice(uiStore, "info", `${file.name} takes the place of the built-in chapter “${hidden.title}”.`);
  }
}

/** It opens the chapter. An earlier version may have notes and edits that exist nowhere else, so it can be brought back. */
export function addChapter(source: ChapterFile, section?: string): void {
  const id = chapterIdOf(source);
  const earlier = chaptersStore.getState().chapters.find((one) => one.id === id && one.isAdded)?.source;
  setAddedChapter(id, source);
  openCourse({ chapter: id, section });
  if (earlier !== undefined && earlier.text !== source.text)
    showChapterNotice(id, `${source.file} has replaced its earlier version.`, {
      label: "Undo",
      press: () => setAddedChapter(id, earlier),
    });
}

export function OpenChapterButton(): ReactNode {
  const picker = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button onPress={() => picker.current?.click()}>Open a chapter file</Button>
      <input
        ref={picker}
        type="file"
        accept=".md,.markdown,.qmd,.rmd,.txt,.ex,.exs,.ts"
        multiple
        hidden
        aria-label="Chapter file"
        onChange={({ currentTarget: input }) => {
          void takeChapterFiles([...(input.files ?? [])]);
          // Otherwise choosing the same file again would do nothing.
          input.value = "";
        }}
      />
    </>
  );
}

export async function downloadChapter({ file, text, source, isAdded }: CourseChapter): Promise<void> {
  const content = source ? publicText(withoutHiddenCode(source)) : ok(await text());
  if (content.ok) {
    saveFile(file.replace(/.*\//, ""), new Blob([content.value], { type: "text/markdown" }));
    return;
  }
  const advice = isAdded ? " For your own copy, press Edit and then Download with notes." : "";
  addNotice(uiStore, "problem", `The chapter was not downloaded. ${content.error.split("\n")[0]}.${advice}`);
}

export function AddedNote({
  id,
  source,
}: {
  readonly id: string;
  readonly source: ChapterSource;
}): ReactNode {
  const remove = (): void => {
    openCourse();
    setAddedChapter(id, undefined);
    const text = source.isAuthored
      ? "Your chapter was removed."
      : `${source.file} was removed. Your progress in it is kept.`;
    showChapterNotice(id, text, { label: "Undo", press: () => setAddedChapter(id, source) });
  };
  const hidden = CHAPTERS.find((chapter) => chapter.id === id);
  const keepBoth = (): void => {
    addChapter(withUnusedId(source, [...chaptersStore.getState().chapters, ...CHAPTERS]));
    setAddedChapter(id, undefined);
  };
  const sources = useMemo(() => [source], [source]);
  const place = hidden ? `, in place of the built-in chapter “${hidden.title}”` : "";
  const origin = source.isAuthored
    ? "Saved in this browser."
    : `Added to this browser from ${source.file}${place}.`;
  const isUnsaved = useStore(unsavedStore, (unsaved) => isChapterUnsaved(unsaved, id));
  const draft = useStore(otherDraftsStore).find((one) => one.id === id);
  return (
    <div className="control-row course-actions">
      {isUnsaved ? (
        <span className="chapter-mistake" role="alert">
          Not saved: the browser’s storage is full or switched off.
        </span>
      ) : (
        <span className="hint">{draft ? "Changes from another tab are not saved." : origin}</span>
      )}
      <div className="control-row course-actions">
        {isUnsaved && <Button onPress={saveWaitingChapters}>Save again</Button>}
        {hidden && <Button onPress={keepBoth}>Keep both</Button>}
        {draft && <Button onPress={() => takeOverDraft(draft)}>Continue editing</Button>}
        <Button onPress={() => setDraft(id, { base: source, text: source.text })}>Edit</Button>
        <Button onPress={remove}>Remove</Button>
        <PublishButton sources={sources} label="Publish" />
      </div>
    </div>
  );
}

export function Warnings({ warnings }: { readonly warnings: readonly Warning[] }): ReactNode {
  const rows = new Set(
    warnings.toSorted((a, b) => a.line - b.line).map(({ line, cause }) => `Line ${line}: ${cause}.`),
  );
  if (rows.size === 0) return null;
  return (
    <details className="chapter-warnings hint">
      <summary>{`${pluralize(rows.size, "warning")} about this file`}</summary>
      {[...rows].map((row) => (
        <p key={row}>{row}</p>
      ))}
    </details>
  );
}
