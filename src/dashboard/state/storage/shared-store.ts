/**
 * A store that is kept in one record of local storage, which several tabs write.
 *
 * Invariants
 * - A tab writes only the fields that it has changed, and adopts the stored values of the others.
 * - Adopting another tab's values writes nothing, so two tabs never trigger each other's writes in a loop.
 */

import { createStore, type StoreApi } from "zustand/vanilla";
import { storedRecord } from "./stored-record.ts";
import { followOtherTabs } from "./stored-text.ts";

export interface Versions<T> {
  /** This tab's state before its change. */
  readonly base: T;
  readonly own: T;
  /** The state in local storage. It differs from `base` if another tab has written, and this tab has not been notified yet. */
  readonly stored: T;
}

interface SharedStoreOptions<T> {
  readonly initial: T;
  readonly salvage: (json: unknown) => T | undefined;
  /** Converts an earlier release's shape, as for `storedRecord`. */
  readonly upgrade?: (json: unknown) => unknown;
  /** Fields that are stored for the next visit, but that an open tab does not adopt from other tabs. */
  readonly perTab: readonly (keyof T)[];
  /** Combines the fields that both tabs have changed. For any that it leaves out, this tab's change wins. */
  readonly merge: (versions: Versions<T>) => Partial<T>;
}

/** The fields of `next` whose JSON differs from that in `base`. */
export function changedFields<T extends object>(base: T, next: T): Partial<T> {
  return Object.fromEntries(
    Object.entries(next).filter(
      ([name, value]) => JSON.stringify(value) !== JSON.stringify(base[name as keyof T]),
    ),
  ) as Partial<T>;
}

export function createSharedStore<T extends object>(
  key: string,
  { initial, salvage, upgrade, perTab, merge }: SharedStoreOptions<T>,
): StoreApi<T> {
  const record = storedRecord(key, salvage, upgrade);
  const store = createStore<T>(() => record.read() ?? initial);
  let base = store.getState();
  const takeOver = (stored: T): void => {
    const changes = changedFields(base, stored);
    for (const name of perTab) delete changes[name];
    if (Object.keys(changes).length === 0) return;
    base = { ...base, ...changes };
    store.setState(base, true);
  };
  store.subscribe((own) => {
    if (own === base) return;
    const stored = record.read() ?? base;
    const merged = { ...stored, ...changedFields(base, own), ...merge({ base, own, stored }) };
    base = own;
    record.write(merged);
    takeOver(merged);
  });
  followOtherTabs(key, () => takeOver(record.read() ?? base));
  return store;
}
