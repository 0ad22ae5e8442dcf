/**
 * Stored drafts and answers that cannot be read. They are copied to another key, because the next change overwrites their own.
 *
 * Invariant: while the storage refuses the copy, nothing is overwritten.
 */

import { createStore, type StoreApi } from "zustand/vanilla";
import { readKept, writeKept } from "../../../../web/state/kept-text.ts";

const STORAGE_KEY = "mabeam.teach.unreadable";

/** A line for each text: its key, a space, and the text as a JSON string. */
export const unreadableStore: StoreApi<readonly string[]> = createStore(storedLines);

let unsaved: readonly string[] = [];

function storedLines(): readonly string[] {
  return (readKept(STORAGE_KEY) ?? "").split("\n").filter(Boolean);
}

export function setAside(key: string, text: string): void {
  unsaved = [...unsaved, `${key} ${JSON.stringify(text)}`];
  saveCopies();
}

function saveCopies(): void {
  const lines = [...new Set([...storedLines(), ...unsaved])];
  const text = lines.join("\n");
  writeKept(STORAGE_KEY, text);
  if (readKept(STORAGE_KEY) === text) unsaved = [];
  unreadableStore.setState(lines, true);
}

export function writeAfterCopies(key: string, text: string): void {
  if (unsaved.length > 0) saveCopies();
  if (unsaved.length === 0) writeKept(key, text);
}

export function discardUnreadable(): void {
  unsaved = [];
  writeKept(STORAGE_KEY, "");
  unreadableStore.setState([], true);
}
