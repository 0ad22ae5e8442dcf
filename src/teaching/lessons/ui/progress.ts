/**
 * The lessons' part of the progress record, kept in this browser.
 *
 * Invariant: what cannot be read of the stored record is left out and set aside; nothing here throws.
 */

import type { StoreApi } from "zustand/vanilla";
import type { Language } from "../../../analysis/narration/language.ts";
import { LESSON_STEPS, type LessonPlace } from "../../../web/state/lesson-place.ts";
import { changedFields, createSharedStore } from "../../../web/storage/shared-store.ts";
import { fieldsOf, isObject, isText, validEntries } from "../../../web/storage/stored-record.ts";

export interface Progress {
  readonly language: Language;
  /** The most recently opened lesson, if unfinished. */
  readonly open: LessonPlace | null;
  /** By lesson: how many predictions were right, of how many, the last time it was taken. */
  readonly taken: Readonly<Record<string, { readonly right: number; readonly of: number }>>;
}

function emptyProgress(): Progress {
  const isGerman = typeof navigator !== "undefined" && /^de\b/i.test(navigator.language);
  return { language: isGerman ? "de" : "en", open: null, taken: {} };
}

export const progressStore: StoreApi<Progress> = createSharedStore<Progress>("mabeam.lessons", {
  initial: emptyProgress(),
  salvage: (json) => (isObject(json) ? salvageProgress(json) : undefined),
  perTab: ["language"],
  merge({ base, own, stored }) {
    if (own.taken === base.taken) return {};
    const changes = [stored, own].map(({ taken }) => changedFields(base.taken, taken));
    return { taken: Object.assign({}, own.taken, ...changes) };
  },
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

function isScore(json: unknown): boolean {
  const { right, of } = fieldsOf(json);
  return Number.isInteger(right) && Number.isInteger(of);
}

function salvagePlace(json: unknown): LessonPlace | null {
  const { id, step, guesses } = fieldsOf(json);
  if (id !== null && !isText(id)) return null;
  return {
    id,
    step: LESSON_STEPS.find((known) => known === step) ?? null,
    guesses: validEntries(guesses, isText),
  };
}

/** The valid parts of a stored record or a progress file. */
export function salvageProgress(json: unknown): Progress {
  const { language, open, taken } = fieldsOf(json);
  return {
    language: language === "de" ? "de" : "en",
    open: salvagePlace(open),
    taken: validEntries(taken, isScore),
  };
}
