/**
 * The scores and guesses that the lessons of releases up to 0.7.0 left in this browser, or in a progress file.
 *
 * Invariant: what cannot be read of the stored record is left out and set aside; nothing here throws.
 */

import type { StoreApi } from "zustand/vanilla";
import { changedFields, createSharedStore } from "#dashboard/state/storage/shared-store.ts";
import { fieldsOf, isObject, isText, validEntries } from "#dashboard/state/storage/stored-record.ts";

interface LessonRecord {
  /** By lesson, and then by question. */
  readonly guesses: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** By lesson: how many predictions were right, of how many, the last time it was taken. */
  readonly taken: Readonly<Record<string, { readonly right: number; readonly of: number }>>;
}

export const lessonStore: StoreApi<LessonRecord> = createSharedStore<LessonRecord>("mabeam.lessons", {
  initial: { guesses: {}, taken: {} },
  salvage: (json) => (isObject(json) ? salvageLessons(json) : undefined),
  upgrade: withoutPlayerState,
  perTab: [],
  merge({ base, own, stored }) {
    const join = (field: keyof LessonRecord): Partial<LessonRecord> => {
      if (own[field] === base[field]) return {};
      const changes = [stored, own].map((one) => changedFields(base[field], one[field]));
      return { [field]: Object.assign({}, own[field], ...changes) };
    };
    return { ...join("guesses"), ...join("taken") };
  },
});

/** The lessons' player stored its language, and the step and guesses of the one lesson that was `open`. */
function withoutPlayerState(json: unknown): unknown {
  if (!isObject(json)) return json;
  const { language: _language, open, ...record } = json;
  const { id, guesses = {} } = fieldsOf(open);
  if (isText(id)) return { guesses: { [id]: guesses }, ...record };
  // A damaged `open` stays, so that the record is set aside.
  return open === null || id === null ? record : { ...record, open };
}

/** Keeps every lesson of both, each with its better score. Where both have guessed at a question, this browser's guess stays. */
export function mergeLessons(own: LessonRecord, loaded: LessonRecord): LessonRecord {
  const share = ({ right, of }: LessonRecord["taken"][string]): number => right / Math.max(1, of);
  const better = Object.entries(loaded.taken).filter(([id, score]) => {
    const known = own.taken[id];
    return known === undefined || share(score) > share(known);
  });
  const guessed = Object.entries(loaded.guesses).map(([id, other]) => [id, { ...other, ...own.guesses[id] }]);
  return {
    guesses: { ...own.guesses, ...Object.fromEntries(guessed) },
    taken: { ...own.taken, ...Object.fromEntries(better) },
  };
}

function isScore(json: unknown): boolean {
  const { right, of } = fieldsOf(json);
  return Number.isInteger(right) && Number.isInteger(of);
}

/** The valid parts of a stored record or a progress file, of any release. */
export function salvageLessons(json: unknown): LessonRecord {
  const { guesses, taken } = fieldsOf(withoutPlayerState(json));
  const lessons = Object.entries(validEntries(guesses, isObject));
  return {
    guesses: Object.fromEntries(lessons.map(([id, given]) => [id, validEntries<string>(given, isText)])),
    taken: validEntries(taken, isScore),
  };
}
