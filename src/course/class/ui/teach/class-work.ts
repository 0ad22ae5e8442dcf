/**
 * A student's answers by sheet, stored in this browser so that closing the tab loses nothing.
 *
 * Invariant: what cannot be read of the stored record is left out and set aside; nothing here throws.
 */

import { createStore, type StoreApi } from "zustand/vanilla";
import { changedFields } from "#dashboard/state/storage/shared-store.ts";
import {
  fieldsOf,
  isObject,
  isText,
  storedRecord,
  validEntries,
  validItems,
} from "#dashboard/state/storage/stored-record.ts";
import { followOtherTabs } from "#dashboard/state/storage/stored-text.ts";

export interface Work {
  readonly name: string;
  /** What the fields hold, by `guessKey`. */
  readonly guesses: Readonly<Record<string, string>>;
  /** Questions that are answered or passed over. */
  readonly done: number;
  /** Indices of the questions whose explanation has been read. */
  readonly explained?: readonly number[];
}

type Works = Readonly<Record<string, Work>>;

export const NO_WORK: Work = { name: "", guesses: {}, done: 0, explained: [] };

/** The number of sheets stored; the oldest are dropped first. */
const KEPT = 20;

const STORAGE_KEY = "mabeam.class";

const record = storedRecord<Works>(STORAGE_KEY, (json) =>
  Object.fromEntries(
    Object.entries(validEntries(json, isObject)).map(([sheet, work]) => [sheet, salvageWork(work)]),
  ),
);

export const workStore: StoreApi<Works> = createStore<Works>(() => record.read() ?? {});

followOtherTabs(STORAGE_KEY, () => workStore.setState(record.read() ?? {}));

export function guessKey(place: number): string {
  return `question ${place + 1}`;
}

export function changeWork(sheet: string, change: Partial<Work>): void {
  // Another tab may have stored answers that this one has not heard of yet.
  const { [sheet]: stored = NO_WORK, ...others } = { ...workStore.getState(), ...record.read() };
  const known = (workStore.getState()[sheet] ?? NO_WORK).guesses;
  const own = change.guesses ?? known;
  const guesses = Object.assign({}, own, changedFields(known, stored.guesses), changedFields(known, own));
  const kept = [...Object.entries(others), [sheet, { ...stored, ...change, guesses }] as const].slice(-KEPT);
  workStore.setState(Object.fromEntries(kept), true);
  record.write(workStore.getState());
}

function salvageWork(json: unknown): Work {
  const { name, guesses, done, explained } = fieldsOf(json);
  const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;
  return {
    name: isText(name) ? name : "",
    guesses: validEntries(guesses, isText),
    done: isCount(done) ? done : 0,
    ...(explained !== undefined && { explained: validItems<number>(explained, isCount) }),
  };
}
