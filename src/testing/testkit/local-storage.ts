/** A stand-in for local storage that a test can fill, damage and break. */

import { onTestFinished, vi } from "vitest";
import { unreadableStore } from "#dashboard/state/storage/stored-record.ts";
import { unsavedStore } from "#dashboard/state/storage/stored-text.ts";

export interface FakeStorage {
  readonly texts: Record<string, string>;
  /** The characters of all texts together, beyond which a write throws. */
  quota: number;
}

/** Forgets what the page holds in memory about the storage, as a reload does. */
export function forgetStorageState(): void {
  unsavedStore.setState({}, true);
  unreadableStore.setState([], true);
}

/** It lasts until the test ends. */
export function fakeStorage(initial: Readonly<Record<string, string>> = {}): FakeStorage {
  const texts: Record<string, string> = Object.create({
    getItem: (key: string) => texts[key] ?? null,
    removeItem: (key: string) => delete texts[key],
    setItem(key: string, text: string) {
      if (Object.values({ ...texts, [key]: text }).join("").length > storage.quota)
        throw new DOMException("", "QuotaExceededError");
      texts[key] = text;
    },
  });
  const storage = { texts: Object.assign(texts, initial), quota: Number.POSITIVE_INFINITY };
  vi.stubGlobal("localStorage", texts);
  forgetStorageState();
  onTestFinished(() => {
    vi.unstubAllGlobals();
    forgetStorageState();
  });
  return storage;
}

export const unreadableTexts = (): readonly string[] => unreadableStore.getState().map(({ text }) => text);
