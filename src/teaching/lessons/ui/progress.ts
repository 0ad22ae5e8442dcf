/**
 * The lessons' part of the progress record, kept in this browser.
 *
 * Invariant: rubbish in the storage, or none at all, is an empty progress; nothing here throws.
 */

import { createStore, type StoreApi } from "zustand/vanilla";
import type { Language } from "../../../analysis/narration/language.ts";
import { readKept, writeKept } from "../../../web/state/kept-text.ts";
import type { LessonPlace } from "../../../web/state/lesson-place.ts";

export interface Progress {
  readonly language: Language;
  /** The most recently opened lesson, if unfinished. */
  readonly open: LessonPlace | null;
  /** By lesson: how many predictions were right, of how many, the last time it was taken. */
  readonly taken: Readonly<Record<string, { readonly right: number; readonly of: number }>>;
}

const STORAGE_KEY = "mabeam.lessons";

function emptyProgress(): Progress {
  const isGerman = typeof navigator !== "undefined" && /^de\b/i.test(navigator.language);
  return { language: isGerman ? "de" : "en", open: null, taken: {} };
}

export const progressStore: StoreApi<Progress> = createStore<Progress>(
  () => parseProgress(readKept(STORAGE_KEY)) ?? emptyProgress(),
);

let isTakingOver = false;

progressStore.subscribe((progress) => isTakingOver || writeKept(STORAGE_KEY, JSON.stringify(progress)));

// A chapter and its lesson may be open in two tabs.
globalThis.window?.addEventListener("storage", ({ key, newValue }) => {
  const stored = key === STORAGE_KEY ? parseProgress(newValue) : null;
  if (stored === null) return;
  isTakingOver = true;
  progressStore.setState({ taken: stored.taken });
  isTakingOver = false;
});

/** Keeps every lesson of both, each with its better score. A browser that has progress keeps its language and open lesson. */
export function mergeProgress(own: Progress, loaded: Progress): Progress {
  const share = ({ right, of }: Progress["taken"][string]): number => right / Math.max(1, of);
  const better = Object.entries(loaded.taken).filter(([id, score]) => {
    const known = own.taken[id];
    return known === undefined || share(score) > share(known);
  });
  const isNew = own.open === null && Object.keys(own.taken).length === 0;
  return {
    language: isNew ? loaded.language : own.language,
    open: own.open ?? loaded.open,
    taken: { ...own.taken, ...Object.fromEntries(better) },
  };
}

/** Null where the text holds no progress. */
export function parseProgress(text: string | null): Progress | null {
  try {
    const value = JSON.parse(text ?? "") as Partial<Progress> | null;
    if (typeof value?.taken !== "object" || value.taken === null) return null;
    const taken = Object.entries(value.taken).filter(
      ([, score]) => Number.isInteger(score?.right) && Number.isInteger(score?.of),
    );
    const isPlace =
      typeof value.open?.id === "string" &&
      typeof value.open.guesses === "object" &&
      value.open.guesses !== null;
    return {
      language: value.language === "de" ? "de" : "en",
      open: isPlace ? (value.open as LessonPlace) : null,
      taken: Object.fromEntries(taken),
    };
  } catch {
    return null;
  }
}
