/**
 * Text in local storage. Use it directly only where any text is valid, such as a draft; JSON goes through `storedRecord`.
 *
 * Invariants
 * - No function throws, whatever the browser refuses.
 * - A text that the storage refuses stays in memory, is what `readText` returns, and is listed as unsaved.
 */

import { createStore, type StoreApi } from "zustand/vanilla";

interface Write {
  readonly text: string;
  /** Runs before each attempt, and prevents it by throwing. */
  readonly prepare?: (() => void) | undefined;
}

/** The newest text of each key that the storage has refused. */
export const unsavedStore: StoreApi<Readonly<Record<string, Write>>> = createStore(() => ({}));

/** What the storage held under each key when this tab last wrote it or took it over. */
const seen = new Map<string, string | null>();

let freeSpace: (() => Promise<unknown>) | undefined;

/** Sets how to make room when the quota is used up. Refused texts are then tried again. */
export function freeSpaceWith(free: (() => Promise<unknown>) | undefined): void {
  freeSpace = free;
}

/** What the storage itself holds, or null. */
export function readStoredText(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

/** Returns null if there is none. */
export function readText(key: string): string | null {
  return unsavedStore.getState()[key]?.text ?? readStoredText(key);
}

/** Records that this tab now works with the stored text. A tab with an unsaved text goes on with that one. */
export function markSeen(key: string): void {
  if (!(key in unsavedStore.getState())) seen.set(key, readStoredText(key));
}

/** The text that a write would erase unseen, because another tab has stored it meanwhile. Null if there is none. */
export function readUnseenText(key: string): string | null {
  const text = readStoredText(key);
  return text === seen.get(key) ? null : text;
}

/** Calls `takeOver` whenever another tab may have written a key that begins with the prefix. */
export function followOtherTabs(prefix: string, takeOver: () => void): void {
  if (typeof addEventListener === "undefined") return;
  addEventListener(
    "storage",
    ({ key }: Event & { key?: string | null }) => (key ?? prefix).startsWith(prefix) && takeOver(),
  );
  // A page gets no storage events while it is in the back/forward cache.
  addEventListener("pageshow", ({ persisted }: Event & { persisted?: boolean }) => persisted && takeOver());
}

/** The sorted keys that begin with the prefix, unsaved ones included. */
export function keysWith(prefix: string): readonly string[] {
  const keys = new Set(Object.keys(unsavedStore.getState()));
  try {
    for (const key of Object.keys(localStorage)) keys.add(key);
  } catch {
    // Without storage there are only the unsaved ones.
  }
  return [...keys].filter((key) => key.startsWith(prefix)).sort();
}

function forgetUnsaved(key: string): void {
  const { [key]: unsaved, ...others } = unsavedStore.getState();
  if (unsaved !== undefined) unsavedStore.setState(others, true);
}

function attempt(key: string, write: Write): "saved" | "full" | "refused" {
  try {
    write.prepare?.();
    localStorage.setItem(key, write.text);
  } catch (error) {
    unsavedStore.setState({ [key]: write });
    return (error as Error).name === "QuotaExceededError" ? "full" : "refused";
  }
  seen.set(key, write.text);
  forgetUnsaved(key);
  return "saved";
}

export function writeText(key: string, text: string, prepare?: () => void): void {
  if (attempt(key, { text, prepare }) === "full") freeSpace?.().then(retryUnsaved, () => undefined);
}

export function retryUnsaved(): void {
  for (const [key, write] of Object.entries(unsavedStore.getState())) attempt(key, write);
}

export function removeText(key: string, prepare?: () => void): void {
  forgetUnsaved(key);
  try {
    prepare?.();
    localStorage.removeItem(key);
  } catch {
    // Without storage it was never saved, and a text that could not be copied stays.
  }
}
