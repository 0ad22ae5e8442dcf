/**
 * The added chapters that are being edited. Each tab stores its drafts in records of their own, so they outlast a reload
 * or a crash.
 *
 * Invariant: saving never overwrites what another tab has stored meanwhile.
 */

import { createStore, type StoreApi } from "zustand/vanilla";
import type { ChapterFile } from "#analysis/chapter-file.ts";
import { uiStore } from "#dashboard/state/hooks.ts";
import { openCourse } from "#dashboard/state/open-course.ts";
import { askBeforeLeaving, tabId } from "#dashboard/state/saved/tab.ts";
import { fieldsOf, isText, type StoredRecord, storedRecord } from "#dashboard/state/storage/stored-record.ts";
import { followOtherTabs, keysWith } from "#dashboard/state/storage/stored-text.ts";
import { addNotice } from "#dashboard/state/ui-store.ts";
import { mergeEdits } from "../model/edit-chapter.ts";
import { chapterIdOf, readOwnChapter } from "../model/own-course.ts";
import { findAddedChapter, setAddedChapter } from "./chapter-library.ts";
import { isChapterFile } from "./chapter-link.ts";
import { dismissChapterNotice, showChapterNotice } from "./chapter-notice.ts";
import { STORAGE_KEYS } from "./course-chapters.ts";
import { createChapter } from "./my-chapter.ts";

export interface ChapterDraft {
  /** The chapter as it was when the editing began. */
  readonly base: ChapterFile;
  readonly text: string;
}

type Drafts = ReadonlyMap<string, ChapterDraft | undefined>;

interface StoredDraft {
  readonly key: string;
  /** That of the chapter. */
  readonly id: string;
  readonly draft: ChapterDraft;
}

const ownKeyOf = (id: string): string => `${STORAGE_KEYS.draft}${id}.${tabId()}`;

function recordAt(key: string): StoredRecord<ChapterDraft> {
  return storedRecord(key, (json) => {
    const { base, text } = fieldsOf(json);
    return isChapterFile(base) && isText(text) ? { base, text } : undefined;
  });
}

function listStoredDrafts(): readonly StoredDraft[] {
  return keysWith(STORAGE_KEYS.draft).flatMap((key) => {
    const id = /^([^./]+)\.\w+$/.exec(key.slice(STORAGE_KEYS.draft.length))?.[1];
    const draft = id && recordAt(key).read();
    return draft ? { key, id, draft } : [];
  });
}

const isOwn = ({ key, id }: StoredDraft): boolean => key === ownKeyOf(id);
const listOtherDrafts = (): readonly StoredDraft[] => listStoredDrafts().filter((one) => !isOwn(one));

/** This tab's drafts, by the id of the chapter. */
export const draftsStore: StoreApi<Drafts> = createStore((): Drafts => new Map());
askBeforeLeaving(draftsStore, (drafts) =>
  [...drafts.values()].some((draft) => draft && draft.text !== draft.base.text),
);
for (const { id, draft } of listStoredDrafts().filter(isOwn)) setDraft(id, draft);

/** The drafts of other tabs, which may have been closed or have crashed. */
export const otherDraftsStore: StoreApi<readonly StoredDraft[]> = createStore(listOtherDrafts);
followOtherTabs(STORAGE_KEYS.draft, () => otherDraftsStore.setState(listOtherDrafts(), true));

/** Undefined ends the editing. */
export function setDraft(id: string, draft: ChapterDraft | undefined): void {
  const record = recordAt(ownKeyOf(id));
  if (draft === undefined || draft.text === draft.base.text) record.remove();
  else record.write(draft);
  if (draft !== undefined) dismissChapterNotice(id);
  draftsStore.setState((drafts) => new Map(drafts).set(id, draft), true);
}

/** Moves another tab's draft to this one, and opens it. Its record goes first, which makes room for the new one. */
export function takeOverDraft({ key, id, draft }: StoredDraft): void {
  recordAt(key).remove();
  setDraft(id, draft);
  otherDraftsStore.setState(listOtherDrafts(), true);
  openCourse({ chapter: id });
}

/** Changes can be brought back until the chapter is edited again. */
export function discardDraft(id: string, draft: ChapterDraft): void {
  setDraft(id, undefined);
  if (draft.text === draft.base.text) return;
  const press = (): void => {
    setDraft(id, draft);
    openCourse({ chapter: id });
  };
  showChapterNotice(id, "Your changes were discarded.", { label: "Undo", press });
}

/** Returns the chapter that is now stored, or the draft's mistakes. Figures that were added meanwhile stay at its end. */
export function saveDraft(id: string, { base, text }: ChapterDraft): ReturnType<typeof readOwnChapter> {
  const own = readOwnChapter({ ...base, text });
  if (!own.ok) return own;
  const stored = findAddedChapter(id) ?? base;
  const merged = text === base.text ? stored.text : mergeEdits(base.text, text, stored.text);
  const isMerged = merged !== undefined && readOwnChapter({ ...stored, text: merged }).ok;
  const source = isMerged ? { ...stored, text: merged } : createChapter(text);
  // The draft's record makes room for the chapter.
  setDraft(id, undefined);
  setAddedChapter(chapterIdOf(source), source);
  if (!isMerged)
    addNotice(
      uiStore,
      "problem",
      "This chapter was changed elsewhere meanwhile, so your version was saved as a new chapter.",
    );
  return readOwnChapter(source);
}
