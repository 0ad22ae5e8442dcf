/**
 * The added chapters that are being edited in this tab. A draft stays while the user looks at other pages.
 *
 * Invariant: saving never overwrites what another tab has stored meanwhile.
 */

import { createStore, type StoreApi } from "zustand/vanilla";
import type { ChapterFile } from "#analysis/chapter-file.ts";
import { askBeforeLeaving } from "#dashboard/shell/saved/tab.ts";
import { uiStore } from "#dashboard/shell/state/hooks.ts";
import { openCourse } from "#dashboard/shell/state/open-course.ts";
import { addNotice } from "#dashboard/shell/state/ui-store.ts";
import { mergeEdits } from "../model/edit-chapter.ts";
import { chapterIdOf, readOwnChapter } from "../model/own-course.ts";
import { findAddedChapter, setAddedChapter } from "./chapter-library.ts";
import { dismissChapterNotice, showChapterNotice } from "./chapter-notice.ts";
import { createChapter } from "./my-chapter.ts";

export interface ChapterDraft {
  /** The chapter as it was when the editing began. */
  readonly base: ChapterFile;
  readonly text: string;
}

type Drafts = ReadonlyMap<string, ChapterDraft | undefined>;

/** By the id of the chapter. */
export const draftsStore: StoreApi<Drafts> = createStore((): Drafts => new Map());
askBeforeLeaving(draftsStore, (drafts) =>
  [...drafts.values()].some((draft) => draft && draft.text !== draft.base.text),
);

/** Undefined ends the editing. */
export function setDraft(id: string, draft: ChapterDraft | undefined): void {
  if (draft !== undefined) dismissChapterNotice(id);
  draftsStore.setState((drafts) => new Map(drafts).set(id, draft), true);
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
  setAddedChapter(chapterIdOf(source), source);
  setDraft(id, undefined);
  if (!isMerged)
    addNotice(
      uiStore,
      "problem",
      "This chapter was changed elsewhere meanwhile, so your version was saved as a new chapter.",
    );
  return readOwnChapter(source);
}
