/** Stored drafts and answers that cannot be read. They are copied to another key, because the next change overwrites their own. */

import { createStore, type StoreApi } from "zustand/vanilla";
import { readKept, writeKept } from "../../../../web/state/kept-text.ts";

const STORAGE_KEY = "mabeam.teach.unreadable";

/** A line for each text: its key, a space, and the text as a JSON string. */
export const unreadableStore: StoreApi<string> = createStore(() => readKept(STORAGE_KEY) ?? "");

export function setAside(key: string, text: string): void {
  const kept = readKept(STORAGE_KEY) ?? "";
  const line = `${key} ${JSON.stringify(text)}\n`;
  if (!kept.includes(line)) write(kept + line);
}

export function discardUnreadable(): void {
  write("");
}

function write(text: string): void {
  writeKept(STORAGE_KEY, text);
  unreadableStore.setState(text, true);
}
